package io.quorumlock.spring.autoconfigure;

import java.util.Optional;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.lock.advice.LockTimes;
import io.quorumlock.spring.method.DeclaredNames;
import io.quorumlock.spring.schedule.item.CoordinatedJobs;
import io.quorumlock.spring.schedule.item.ItemJobs;
import io.quorumlock.spring.schedule.item.ItemShutdown;
import io.quorumlock.spring.schedule.polling.JobHost;
import io.quorumlock.spring.schedule.polling.JobWaits;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.spring.waits.LongWaits;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.util.function.SingletonSupplier;

/**
 * Configures jobs, which are scheduled methods that run once for all instances, and
 * connects them to Spring's scheduler.
 */
@Configuration(proxyBeanMethods = false)
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
class JobConfiguration {

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static TaskOwners lockTaskOwners(ConfigurableListableBeanFactory beanFactory) {
		return new TaskOwners(beanFactory);
	}

	@Bean
	TaskSchedulerDecorator lockTaskSchedulerDecorator(ConfigurableListableBeanFactory beanFactory, TaskOwners owners) {
		return new TaskSchedulerDecorator(beanFactory, owners);
	}

	@Bean
	JobCoordinator lockScheduledRuns(ObjectProvider<QuorumLockManager> manager, ObjectProvider<LeaderElection> election,
			TaskSchedulerDecorator decorator, TimeSource time, ConfigurableApplicationContext context) {
		Supplier<JobStore> store = () -> Optional.ofNullable(manager.getIfUnique())
			.filter((found) -> !context.containsBean(ReplacedLockManager.WITHOUT_STORE))
			.map((found) -> JobStore.of(found.engine()))
			.orElseGet(JobStore::none);
		Supplier<LeaderElection> roles = SingletonSupplier.of(election::getObject);
		JobHost host = new JobHost(context.getBeanFactory(), store, time, decorator, context::isClosed,
				(role) -> roles.get().leadership(role));
		return new JobCoordinator(host, schedules(context.getBeanFactory()));
	}

	@Bean
	ItemJobs lockItemJobs(JobCoordinator coordinator, ObjectProvider<LockSettings> settings,
			ObjectProvider<DeclaredNames> names, ConfigurableListableBeanFactory beanFactory) {
		Supplier<LockSettings> configured = SingletonSupplier.of(settings::getObject);
		Supplier<DeclaredNames> declared = SingletonSupplier.of(names::getObject);
		return new ItemJobs(coordinator, beanFactory, schedules(beanFactory), (item) -> {
			LockTimes times = configured.get().times(declared.get().keyOf(item.name()));
			// An item needs no minimum hold time, because its saved run already keeps it
			// from being repeated.
			return new LeaseRequest(item, times.leaseTime(), times.waitTime(), times.maxHold(), null, null);
		});
	}

	@Bean(LongWaits.OF_JOBS)
	LongWaits lockJobWaits(JobCoordinator coordinator, TimeSource time) {
		return new LongWaits(time, new JobWaits(coordinator.host(), coordinator.registry())::find);
	}

	@Bean
	ItemShutdown lockItemShutdown(ItemJobs items, ApplicationContext context) {
		return new ItemShutdown(items, context);
	}

	@Bean
	CoordinatedJobs lockJobs(JobCoordinator coordinator, ItemJobs items, ObjectProvider<LeaseNodes> nodes,
			ApplicationContext context) {
		return new CoordinatedJobs(coordinator, items, context,
				() -> nodes.stream().flatMap((each) -> each.pauseWarnings().stream()).toList());
	}

	static JobDefinitionReader schedules(ConfigurableBeanFactory beanFactory) {
		return new JobDefinitionReader(new EmbeddedValueResolver(beanFactory));
	}

}
