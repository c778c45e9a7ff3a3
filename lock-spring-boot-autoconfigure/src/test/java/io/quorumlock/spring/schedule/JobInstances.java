package io.quorumlock.spring.schedule;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.RedisServer;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * Several instances of an application with jobs, on one real Redis.
 */
final class JobInstances implements AutoCloseable {

	private final RedisServer redis = RedisServer.shared();

	private final List<JobInstance> started = new ArrayList<>();

	private final JobLog log;

	JobInstances(JobLog log) {
		this.log = log;
	}

	/**
	 * Starts an instance, which is named {@code pod-0}, {@code pod-1} and so on. It calls
	 * no job in the background until it is {@linkplain JobInstance#ready() ready}.
	 */
	JobInstance start(Class<?> jobs, String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("lock.nodes=" + this.redis.uri(), "lock.namespace=shop", "lock.instance-id=pod-" + this.started.size(),
					"lock.leader.retry-interval=100ms")
			.and(properties)
			.applyTo(context);
		new Unhurried().initialize(context);
		context.getBeanFactory().registerSingleton("log", this.log);
		context.register(Application.class, JobLog.Recorder.class, jobs);
		context.refresh();
		JobInstance instance = new JobInstance(context);
		this.started.add(instance);
		return instance;
	}

	@Override
	public void close() {
		this.log.unblock();
		this.started.forEach(JobInstance::stop);
		this.redis.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class,
			RedisLockAutoConfiguration.class })
	static class Application {

	}

}
