package io.quorumlock.spring.schedule.scheduler;

import java.lang.reflect.Method;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Tells the tasks of an annotation from tasks in code that have the same description. */
class TaskOwnerHeuristicsTests {

	private static final Method REPORT = ReflectionUtils.findMethod(Reports.class, "report");

	@Test
	void onlyTasksFromAnnotationsBelongToTheMethod() {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.register(TaskOwners.class, TaskSchedulerDecorator.class);
			context.registerBean(SmartInitializingSingleton.class,
					() -> context.getBean(TaskSchedulerDecorator.class)::install);
			context.registerBean("reports", Reports.class);
			context.refresh();
			TaskSchedulerDecorator decorator = context.getBean(TaskSchedulerDecorator.class);
			Reports reports = context.getBean(Reports.class);
			assertThat(decorator.handles("reports", REPORT)).as("after the start").hasSize(1);
			reports.registrar.scheduleCronTask(reports.taskInCode());
			assertThat(decorator.handles("reports", REPORT)).as("after a later task in code").hasSize(1);
			context.getBean(ScheduledAnnotationBeanPostProcessor.class).postProcessAfterInitialization(reports, "any");
			assertThat(decorator.handles("reports", REPORT)).as("after reading the annotation again").hasSize(2);
		}
	}

	@EnableScheduling
	static class Reports implements SchedulingConfigurer {

		private ScheduledTaskRegistrar registrar;

		@Override
		public void configureTasks(ScheduledTaskRegistrar given) {
			this.registrar = given;
			given.addCronTask(taskInCode());
		}

		CronTask taskInCode() {
			return new CronTask(new ScheduledMethodRunnable(this, REPORT), "@monthly");
		}

		@Scheduled(cron = "@yearly")
		void report() {
		}

	}

}
