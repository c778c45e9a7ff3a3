package io.quorumlock.verification.jobs.simulation;

import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LocksDisabledAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.properties.NodeTimings;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.time.CallbackThreads;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Timers;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.TaskSchedulerRouter;

/**
 * The configuration of an instance: Spring's scheduling and the library's
 * auto-configuration, with simulated threads and nodes.
 */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class,
		LocksDisabledAutoConfiguration.class })
class SimulatedApplication {

	static final String SCHEDULER = "scheduling";

	/** Reading the configuration classes would take most of the time of a start. */
	private static final Map<Boolean, Map<String, AbstractBeanDefinition>> DEFINITIONS = new ConcurrentHashMap<>();

	private static final Map<Map<String, Object>, LockProperties> BOUND = new ConcurrentHashMap<>();

	/** Returns a context with this configuration that has not been refreshed. */
	static AnnotationConfigApplicationContext create(Map<String, Object> properties) {
		AnnotationConfigApplicationContext context = emptyContext(properties);
		DEFINITIONS.computeIfAbsent(!"false".equals(properties.get("lock.enabled")), SimulatedApplication::read)
			.forEach((name, definition) -> context.registerBeanDefinition(name, definition.cloneBeanDefinition()));
		// Its supplier would read the environment of the first context
		for (String name : context.getBeanDefinitionNames()) {
			if (name.endsWith(LockProperties.class.getName())) {
				((AbstractBeanDefinition) context.getBeanDefinition(name)).setInstanceSupplier(() -> bind(properties));
			}
		}
		return context;
	}

	private static LockProperties bind(Map<String, Object> properties) {
		Map<String, Object> own = new HashMap<>(properties);
		own.keySet().removeIf((name) -> !name.startsWith("lock."));
		return BOUND.computeIfAbsent(own, (first) -> new Binder(new MapConfigurationPropertySource(own))
			.bindOrCreate("lock", LockProperties.class));
	}

	private static Map<String, AbstractBeanDefinition> read(boolean locks) {
		AnnotationConfigApplicationContext context = emptyContext(Map.of("lock.enabled", Boolean.toString(locks)));
		Set<String> omitted = new HashSet<>(List.of(context.getBeanDefinitionNames()));
		// These have real threads
		omitted.addAll(List.of("io.quorumlock.lockEventPublisher", "io.quorumlock.lockCallbacks"));
		context.register(SimulatedApplication.class);
		ConfigurationClassPostProcessor reader = new ConfigurationClassPostProcessor();
		reader.setEnvironment(context.getEnvironment());
		reader.processConfigBeanDefinitions(context.getDefaultListableBeanFactory());
		Map<String, AbstractBeanDefinition> definitions = new LinkedHashMap<>();
		Stream.of(context.getBeanDefinitionNames())
			.filter((name) -> !omitted.contains(name))
			.forEach((name) -> definitions.put(name, (AbstractBeanDefinition) context.getBeanDefinition(name)));
		return definitions;
	}

	private static AnnotationConfigApplicationContext emptyContext(Map<String, Object> properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext() {

			@Override
			protected void resetCommonCaches() {
				// The next instance has the same classes
			}

		};
		context.setEnvironment(new AbstractEnvironment() {
		});
		context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
		return context;
	}

	@Bean
	TimeSource simulatedTime(Instance instance) {
		return instance.process();
	}

	@Bean
	TaskDecorator taskDecorator() {
		return Work::decorate;
	}

	@Bean
	SimulatedScheduler taskScheduler(Instance instance, TaskDecorator decorator, Environment environment) {
		SimulatedScheduler scheduler = new SimulatedScheduler(instance.process(), SCHEDULER);
		scheduler.setPoolSize(environment.getProperty("pool-size", Integer.class, 1));
		Clock clock = scheduler.getClock().withZone(ZoneId.of(environment.getProperty("clock-zone", "Z")));
		scheduler.setClock(Clock.offset(clock, Duration.parse(environment.getProperty("clock-offset", "PT0S"))));
		scheduler.setTaskDecorator(decorator);
		scheduler.setErrorHandler(instance.errors()::add);
		int seconds = environment.getProperty("await-termination-seconds", Integer.class, 0);
		scheduler.setWaitForTasksToCompleteOnShutdown(seconds > 0);
		scheduler.setAwaitTerminationSeconds(seconds);
		return scheduler;
	}

	/** Spring's own router would add initial delays to the time of the real clock. */
	@Bean
	SchedulingConfigurer routerWithSimulatedClock(SimulatedScheduler scheduler, BeanFactory beans) {
		TaskSchedulerRouter router = new TaskSchedulerRouter() {

			@Override
			public Clock getClock() {
				return scheduler.getClock();
			}

		};
		router.setBeanFactory(beans);
		return (registrar) -> registrar.setTaskScheduler(router);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty(name = "lock.enabled", matchIfMissing = true)
	static class Locks {

		@Bean
		LockSettings lockSettings(LockProperties properties, Environment environment) {
			return new LockSettings(properties, environment, NodeTimings.MEMORY);
		}

		@Bean
		LeaseNodes simulatedNodes(Instance instance, SimulatedStore store, LockSettings settings) {
			List<LeaseNode> nodes = store.connect(instance.process());
			return new Nodes(nodes, settings.quorum(nodes.size()), instance.process().engineThread());
		}

		@Bean
		CallbackThreads simulatedCallbacks(Instance instance) {
			return new CallbackThreads((task) -> instance.process().start("lock-callback-", task), () -> {
			});
		}

		@Bean
		QuorumLeaderElection lockLeaderElection(Instance instance, QuorumLockManager manager, LockSettings settings,
				ApplicationEventPublisher publisher, AnnotatedMethodScanner scanner) {
			LeaderInspection inspection = scanner.inspection(LeaderInspection.class);
			return new QuorumLeaderElection(manager, settings.roles(inspection::roles), publisher::publishEvent,
					new SimulatedExecutor(instance.process(), "lock-leadership-", 1));
		}

	}

	private record Nodes(List<LeaseNode> nodes, QuorumSettings settings, Timers timers) implements LeaseNodes {

	}

}
