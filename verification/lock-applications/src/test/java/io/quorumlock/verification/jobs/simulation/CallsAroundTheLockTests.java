package io.quorumlock.verification.jobs.simulation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import io.quorumlock.annotation.DistributedLock;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the reference says about code that lies between the scheduler and the lock.
 */
class CallsAroundTheLockTests extends AbstractScenarioTests {

	/** The endpoint {@code scheduledtasks} shows this outcome. */
	@Test
	void springCountsASkippedCallAsASuccessWhereasTheJobHasNoRun() {
		Instance instance = this.deployment.start(Reports.class, "cron=0 * * * * *");
		instance.pause("report");
		this.deployment.runTo("08:01:01");
		assertThat(instance.bean(ScheduledTaskHolder.class).getScheduledTasks())
			.extracting((task) -> task.getTask().getLastExecutionOutcome().status())
			.containsExactly(TaskExecutionOutcome.Status.SUCCESS);
		assertThat(instance.outcomes("report")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "inside, true, 1", "outside, false, 1", "outside, true, 2" })
	void aspectForTenantsRunsEverywhereOnlyIfItChangesThreadsOutsideTheLock(String place, boolean isParallel,
			int runsOfEachTenant) {
		for (int i = 0; i < 2; i++) {
			start((instance) -> new ForEachTenant(instance, isParallel),
					place.equals("inside") ? Ordered.LOWEST_PRECEDENCE : 1);
		}
		this.deployment.runTo("08:01:30");
		assertThat(this.deployment.executions()).hasSize(ForEachTenant.TENANTS * runsOfEachTenant);
		assertThat(this.deployment.instances().get(0).status("report").overdue() != null).as("is overdue")
			.isEqualTo(runsOfEachTenant > 1);
	}

	@Test
	void runIsCaughtUpIfAnAspectHasFailedBeforeTheLock() {
		AtomicBoolean failed = new AtomicBoolean();
		start((instance) -> (call) -> {
			Assert.state(failed.getAndSet(true), "The tenants are not available");
			return call.proceed();
		}, 1);
		this.deployment.runTo("08:01:05");
		assertThat(this.deployment.dueTimes("report")).containsExactly(Deployment.at("08:01"));
	}

	private void start(Function<Instance, MethodInterceptor> advice, int order) {
		Instance instance = this.deployment.create(List.of(Reports.class), "cron=0 * * * * *");
		DefaultPointcutAdvisor aspect = new DefaultPointcutAdvisor(
				AnnotationMatchingPointcut.forMethodAnnotation(DistributedLock.class), advice.apply(instance));
		aspect.setOrder(order);
		((GenericApplicationContext) instance.context()).registerBean(DefaultPointcutAdvisor.class, () -> aspect,
				(definition) -> definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
		instance.call(instance::boot);
	}

	private record ForEachTenant(Instance instance, boolean isParallel) implements MethodInterceptor {

		static final int TENANTS = 3;

		@Override
		public Object invoke(MethodInvocation invocation) {
			CompletableFuture<?>[] calls = new CompletableFuture<?>[TENANTS];
			for (int i = 0; i < TENANTS; i++) {
				MethodInvocation call = ((ProxyMethodInvocation) invocation).invocableClone();
				calls[i] = this.isParallel ? this.instance.submit(() -> proceed(call))
						: CompletableFuture.completedFuture(proceed(call));
			}
			return CompletableFuture.allOf(calls).join();
		}

		private static Object proceed(MethodInvocation call) {
			try {
				return call.proceed();
			}
			catch (Throwable ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

}
