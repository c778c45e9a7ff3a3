package io.quorumlock.verification.jobs.scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LocksDisabledAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.RedisServer;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/**
 * Instances of small applications with Spring Boot's own schedulers. They share one Redis
 * server, and those with the same namespace share their jobs.
 */
final class Deployment implements AutoCloseable {

	/** The property with which an instance shows what Spring does without the lock. */
	static final String WITHOUT_LOCK = "lock.enabled=false";

	private final RedisServer redis = RedisServer.shared();

	private final List<Instance> instances = new ArrayList<>();

	Instance start(Class<?> jobs, Probe probe, String... properties) {
		return start(Setup.BOOT, (context) -> context.register(jobs), probe, properties);
	}

	Instance start(Setup setup, Consumer<AnnotationConfigApplicationContext> jobs, Probe probe, String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("lock.nodes=" + this.redis.uri(), "lock.namespace=shop",
					"lock.instance-id=pod-" + this.instances.size())
			.and(setup.properties())
			.and(properties)
			.applyTo(context);
		new Unhurried().initialize(context);
		context.getBeanFactory().registerSingleton("probe", probe);
		// Spring Boot does the same, in a class whose name differs between its versions
		context.registerBean("observations", SchedulingConfigurer.class,
				() -> (registrar) -> registrar.setObservationRegistry(probe.observations()));
		context.register(Scheduling.class);
		jobs.accept(context);
		setup.addBeans(context, probe);
		context.register(Configurations.getClasses(AutoConfigurations.of(AopAutoConfiguration.class,
				LockAutoConfiguration.class, LocksDisabledAutoConfiguration.class, RedisLockAutoConfiguration.class,
				LockMetricsAutoConfiguration.class)));
		if (setup != Setup.NO_SCHEDULER_BEAN) {
			context.register(TaskSchedulingAutoConfiguration.class);
		}
		if (setup == Setup.LATER_CONFIGURER) {
			context.register(Setup.LaterConfigurer.class);
		}
		Instance instance = new Instance(context, probe);
		this.instances.add(instance);
		instance.start();
		return instance;
	}

	@Override
	public void close() {
		this.instances.forEach((instance) -> instance.probe().unblock());
		this.instances.forEach(Instance::close);
		this.redis.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Scheduling {

	}

}
