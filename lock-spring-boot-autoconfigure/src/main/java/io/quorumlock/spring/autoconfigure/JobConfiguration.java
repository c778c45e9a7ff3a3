package io.quorumlock.spring.autoconfigure;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.event.StartupEventPublisher;
import io.quorumlock.spring.lock.advice.LockTimes;
import io.quorumlock.spring.method.job.JobRunLocks;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.schedule.item.CoordinatedJobs;
import io.quorumlock.spring.schedule.item.ItemJobDetector;
import io.quorumlock.spring.schedule.item.ItemQueue;
import io.quorumlock.spring.schedule.item.ItemShutdown;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobFactory;
import io.quorumlock.spring.schedule.polling.JobRegistry;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.run.CoordinatedJobSupport;
import io.quorumlock.spring.schedule.run.DynamicJob;
import io.quorumlock.spring.schedule.run.DynamicJobScheduler;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.run.UncoordinatedDynamicJob;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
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

	private final ConfigurableApplicationContext context;

	private final TimeSource time;

	private final Supplier<JobStore> store;

	private final Function<LockName, LeaseRequest> requests;

	private final JobCoordinator coordinator;

	private final ItemJobDetector items;

	private final DynamicJobScheduler dynamicJobs;

	/**
	 * Creates the plain objects that the beans share. A parameter that is named like its
	 * bean saves Spring a search by type.
	 */
	JobConfiguration(ConfigurableApplicationContext context, TimeSource lockTimeSource, TaskOwners lockTaskOwners,
			ObjectProvider<QuorumLockManager> manager, ObjectProvider<LeaderElection> election,
			ObjectProvider<LockSettings> settings) {
		this.context = context;
		this.time = lockTimeSource;
		this.store = SingletonSupplier.of(() -> storeOf(manager.getIfUnique(), context));
		this.requests = itemRequests(SingletonSupplier.of(settings::getObject));
		ConfigurableListableBeanFactory beans = context.getBeanFactory();
		Supplier<LeaderElection> roles = SingletonSupplier.of(election::getObject);
		ApplicationState application = new ApplicationState(context::isClosed);
		TaskSchedulerDecorator decorator = new TaskSchedulerDecorator(beans, lockTaskOwners);
		JobRegistry registry = new JobRegistry(new JobFactory(beans, decorator, this.store, this.time, application,
				(role) -> roles.get().leadership(role)), beans, decorator);
		JobDefinitionReader reader = schedules(beans);
		this.coordinator = new JobCoordinator(registry, reader, decorator, beans, this.store, this.time, application);
		this.items = new ItemJobDetector(registry, reader, decorator, beans, this.store, (job) -> new ItemQueue(job,
				this.store, this.time, application, () -> beans.getBean(LockManager.class), this.requests));
		this.dynamicJobs = dynamicJobs(context, this.coordinator, SingletonSupplier
			.of(() -> AnnotatedMethodConfiguration.template(settings.getObject(), context.getEnvironment(), beans)));
		decorator.onScheduler(this.dynamicJobs::start);
	}

	@Bean("io.quorumlock.lockTaskOwners")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static TaskOwners lockTaskOwners(ConfigurableListableBeanFactory beanFactory) {
		return new TaskOwners(beanFactory);
	}

	@Bean(JobCoordinator.BEAN_NAME)
	JobCoordinator lockScheduledRuns() {
		ItemShutdown shutdown = new ItemShutdown(this.items, this.context);
		this.context.addApplicationListener(shutdown);
		this.context.addApplicationListener(this.dynamicJobs);
		this.coordinator.onStartup(this.items::findJobs);
		this.coordinator.delayStopUntil(shutdown::handedOver);
		return this.coordinator;
	}

	/**
	 * Depends on the coordinator's bean, so that Spring destroys the beans that use jobs
	 * before the coordinator, and thus before the lock manager.
	 */
	@Bean(JobCoordinator.JOBS_BEAN_NAME)
	CoordinatedJobs lockJobs(JobCoordinator lockScheduledRuns, ObjectProvider<LeaseNodes> nodes) {
		return new CoordinatedJobs(lockScheduledRuns.registry(), this.dynamicJobs, this.items, this.requests,
				this.store, this.time, this.context, new StartupEventPublisher(this.context),
				() -> nodes.stream().flatMap((each) -> each.pauseWarnings().stream()).toList());
	}

	/**
	 * The application may have replaced the bean of the template, so jobs have their own.
	 */
	private static DynamicJobScheduler dynamicJobs(ConfigurableApplicationContext context, JobCoordinator coordinator,
			Supplier<JobRunLocks> locks) {
		DynamicJob.Factory factory = !AnnotatedMethodConfiguration.isObserving(context.getEnvironment())
				? coordinator.dynamicJobs(locks) : (name, trigger, work) -> new UncoordinatedDynamicJob(name,
						() -> locks.get().runJob(name.lock(), (unscheduled, scheduled) -> unscheduled, work));
		Consumer<LockName> check = (lock) -> locks.get().check(lock);
		return new DynamicJobScheduler(context, factory, check.andThen(SchedulingCheck.ofDynamicJobs(context)));
	}

	private static JobStore storeOf(@Nullable QuorumLockManager manager, BeanFactory beans) {
		return (manager == null || beans.containsBean(ReplacedLockManager.WITHOUT_STORE)) ? JobStore.none()
				: JobStore.of(manager.engine().coordination());
	}

	private static Function<LockName, LeaseRequest> itemRequests(Supplier<LockSettings> settings) {
		return (item) -> {
			LockTimes times = settings.get().timesOfLock(item.name());
			// An item needs no minimum hold time, because its saved run already keeps it
			// from being repeated.
			return new LeaseRequest(item, times.leaseTime(), times.waitTime(), times.maxHold(), null, null);
		};
	}

	static JobSupport support(ConfigurableBeanFactory beanFactory, Supplier<JobCoordinator> coordinator) {
		return new CoordinatedJobSupport(schedules(beanFactory), coordinator);
	}

	static JobDefinitionReader schedules(ConfigurableBeanFactory beanFactory) {
		return new JobDefinitionReader(new EmbeddedValueResolver(beanFactory));
	}

}
