package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.micrometer.observation.ObservationRegistry;
import io.quorumlock.LockAccess;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.LockUsage;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.boot.BootVersion;
import io.quorumlock.spring.boot.OptionalLibrary;
import io.quorumlock.spring.boot.RedisCacheWriters;
import io.quorumlock.spring.leader.CallerCheck;
import io.quorumlock.spring.leader.LeaderDefinitionReader;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.leader.LeaderWorkSourceResolver;
import io.quorumlock.spring.leader.ListenerGate;
import io.quorumlock.spring.leader.RunOnGrantListener;
import io.quorumlock.spring.leader.SkipListener;
import io.quorumlock.spring.lock.advice.AsyncCacheWriteWarning;
import io.quorumlock.spring.lock.advice.DefaultLockTemplate;
import io.quorumlock.spring.lock.advice.LockDefinitionReader;
import io.quorumlock.spring.lock.advice.LockInspection;
import io.quorumlock.spring.lock.advice.LockInspection.Manager;
import io.quorumlock.spring.lock.advice.LockLeaseSourceResolver;
import io.quorumlock.spring.lock.advice.LockMode;
import io.quorumlock.spring.lock.advice.WouldHaveBlockedReporter;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.method.AnnotationReader;
import io.quorumlock.spring.method.EarlyBeanDetector;
import io.quorumlock.spring.method.ProxyInterceptionCheck;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.method.call.LeaseSourceResolver;
import io.quorumlock.spring.method.call.LeasedMethodAdvisor;
import io.quorumlock.spring.method.call.LockAspect;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.observation.LockObservationConvention;
import io.quorumlock.spring.observation.call.CallObservations;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.template.LockTemplate;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.Advisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.config.CacheManagementConfigUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * Configures the advice for annotated methods, and the beans that inspect these methods
 * at startup. The advice exists even if there is no lock manager, because a method must
 * never run unlocked just because a bean is missing.
 * <p>
 * Spring creates advisors before most other beans. Their factory methods are therefore
 * static, and inject other beans only through providers, so that those beans are not
 * created too early.
 */
@Configuration(proxyBeanMethods = false)
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
@Import({ AutoProxyRegistrar.class, JobConfiguration.class })
class AnnotatedMethodConfiguration {

	static {
		ModuleAccess.install();
	}

	@Bean("io.quorumlock.distributedLockAdvisor")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static LeasedMethodAdvisor distributedLockAdvisor(ObjectProvider<LockManager> locks,
			ObjectProvider<AmbientTransaction> transaction, ObjectProvider<CallObservations> observations,
			ObjectProvider<LockSettings> settings, ObjectProvider<WouldHaveBlockedReporter> reports,
			ObjectProvider<JobCoordinator> coordinator, Environment environment,
			ConfigurableListableBeanFactory beanFactory) {
		JobSupport jobs = JobConfiguration.support(beanFactory, coordinator::getObject);
		LockLeaseSourceResolver sources = lockSources(locks, reports, jobs, environment);
		return new LeasedMethodAdvisor(DistributedLock.class, ProxyMode.of(beanFactory), order(environment),
				aspect(reader(settings, environment, jobs), sources, transaction, observations));
	}

	// Lock4j has a bean named "lockTemplate"
	@Bean("io.quorumlock.quorumLockTemplate")
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	static LockTemplate quorumLockTemplate(LockSettings lockSettings, Environment environment,
			ConfigurableListableBeanFactory beanFactory) {
		return template(lockSettings, environment, beanFactory);
	}

	/** Creates a template, which looks up the other beans when it is first used. */
	static DefaultLockTemplate template(LockSettings settings, Environment environment,
			ConfigurableListableBeanFactory beans) {
		JobSupport jobs = JobConfiguration.support(beans, beans.getBeanProvider(JobCoordinator.class)::getObject);
		return new DefaultLockTemplate(
				lockSources(beans.getBeanProvider(LockManager.class),
						beans.getBeanProvider(WouldHaveBlockedReporter.class), jobs, environment),
				settings::timesOfLock,
				// In observe mode, the refusal of the lock manager is reported instead
				isObserving(environment) ? LockPolicy.NONE : settings.policy(),
				() -> beans.getBeanProvider(AmbientTransaction.class).getIfAvailable(() -> AmbientTransaction.NONE),
				beans.getBeanProvider(CallObservations.class)::getObject);
	}

	private static LockLeaseSourceResolver lockSources(ObjectProvider<LockManager> locks,
			ObjectProvider<WouldHaveBlockedReporter> reports, JobSupport jobs, Environment environment) {
		return new LockLeaseSourceResolver(locks::getObject, isObserving(environment) ? reports::getObject : null, jobs,
				Binder.get(environment).bind("lock.former-array-keys", Boolean.class).orElse(null));
	}

	// This advice runs inside the lock's advice, to see the method's own lock
	@Bean("io.quorumlock.lockLateCacheWritesAdvisor")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	@ConditionalOnClass(name = RedisCacheWriters.CONFIGURER)
	@ConditionalOnBean(name = CacheManagementConfigUtils.CACHE_ADVISOR_BEAN_NAME, search = SearchStrategy.CURRENT)
	@ConditionalOnSetting(value = "lock.mode", having = "enforce", missing = true)
	static Advisor lockLateCacheWritesAdvisor(Environment environment, BeanFactory beanFactory) {
		return AsyncCacheWriteWarning.advisor(beanFactory,
				Math.min(order(environment), Ordered.LOWEST_PRECEDENCE - 1) + 1);
	}

	// This advice runs just before the lock's advice, so that followers do not compete
	// for the lock.
	@Bean("io.quorumlock.leaderOnlyAdvisor")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static LeasedMethodAdvisor leaderOnlyAdvisor(ObjectProvider<LeaderElection> election,
			ObjectProvider<SkipListener> skips, ObjectProvider<AmbientTransaction> transaction,
			ObjectProvider<CallObservations> observations, ObjectProvider<JobCoordinator> coordinator,
			Environment environment, ConfigurableListableBeanFactory beanFactory) {
		int order = order(environment);
		JobSupport jobs = JobConfiguration.support(beanFactory, coordinator::getObject);
		LeaderWorkSourceResolver sources = new LeaderWorkSourceResolver(election::getObject,
				() -> skips.getIfAvailable(() -> skipCounter(beanFactory)), jobs,
				() -> beanFactory.getBeanProvider(ListenerGate.class).getIfAvailable(() -> ListenerGate.NONE),
				new CallerCheck(beanFactory));
		return new LeasedMethodAdvisor(LeaderOnly.class, ProxyMode.of(beanFactory),
				(order > Integer.MIN_VALUE) ? order - 1 : order,
				aspect(leaderReader(environment, jobs), sources, transaction, observations));
	}

	@Bean("io.quorumlock.lockCallObservations")
	@ConditionalOnMissingBean
	CallObservations lockCallObservations(ObjectProvider<ObservationRegistry> registry,
			ObjectProvider<LockObservationConvention> convention, TimeSource time) {
		return new CallObservations(registry.getIfUnique(() -> ObservationRegistry.NOOP), convention.getIfUnique(),
				time);
	}

	@Bean("io.quorumlock.lockGrantedRuns")
	RunOnGrantListener lockGrantedRuns(ObjectProvider<LeaderElection> election,
			ObjectProvider<AnnotatedMethodScanner> scanner, ObjectProvider<JobCoordinator> coordinator,
			ConfigurableListableBeanFactory beanFactory, TimeSource time) {
		return new RunOnGrantListener(election::getObject, () -> scanner.getObject().inspection(LeaderInspection.class),
				JobConfiguration.support(beanFactory, coordinator::getObject), beanFactory, time);
	}

	@Bean("io.quorumlock.lockTimeSource")
	@ConditionalOnMissingBean
	TimeSource lockTimeSource(Environment environment) {
		return new SystemTimeSource(BootVersion.hasVirtualThreads(environment));
	}

	@Bean("io.quorumlock.lockEarlyBeans")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static EarlyBeanDetector lockEarlyBeans() {
		return new EarlyBeanDetector();
	}

	// Comes before the scanner, because its first check does
	@Bean(StartupChecks.NAME)
	StartupChecks lockStartupChecks(AnnotatedMethodScanner lockAnnotatedMethodScanner, LockProperties properties,
			ConfigurableApplicationContext context) {
		return new StartupChecks(lockAnnotatedMethodScanner, properties, context);
	}

	@Bean("io.quorumlock.lockAnnotatedMethodScanner")
	AnnotatedMethodScanner lockAnnotatedMethodScanner(ObjectProvider<LockSettings> settings,
			JobCoordinator lockScheduledRuns, EarlyBeanDetector lockEarlyBeans, Environment environment,
			ConfigurableListableBeanFactory beanFactory) {
		JobSupport jobs = JobConfiguration.support(beanFactory, () -> lockScheduledRuns);
		LeaderInspection leaders = new LeaderInspection(leaderReader(environment, jobs),
				new ProxyInterceptionCheck(ProxyMode.of(beanFactory)),
				() -> BeanNames.has(beanFactory, LeaderElection.class));
		return new AnnotatedMethodScanner(beanFactory,
				List.of(lockInspection(settings, environment, beanFactory, jobs), leaders), lockEarlyBeans);
	}

	private static LockInspection lockInspection(ObjectProvider<LockSettings> settings, Environment environment,
			ConfigurableListableBeanFactory beanFactory, JobSupport jobs) {
		ObjectProvider<QuorumLockManager> manager = beanFactory.getBeanProvider(QuorumLockManager.class);
		return new LockInspection(reader(settings, environment, jobs),
				new ProxyInterceptionCheck(ProxyMode.of(beanFactory)), new Manager() {

					@Override
					public boolean exists() {
						return BeanNames.has(beanFactory, LockManager.class);
					}

					@Override
					public boolean fencesTransactions() {
						return beanFactory.containsBean("io.quorumlock.lockTransactionFence")
								|| beanFactory.containsBean("io.quorumlock.lockMongoTransactionFence");
					}

					@Override
					public boolean isUsedInCode() {
						return LockUsage.mayNameLocksInCode(beanFactory);
					}

					@Override
					public void declare(String name, LockAccess access) {
						// A plain lock is no reason to create a lazy lock manager now
						if (access != LockAccess.PLAIN || hasLockManagerYet(beanFactory)) {
							// A mock has no engine
							Optional.ofNullable(manager.getIfUnique())
								.map(QuorumLockManager::engine)
								.ifPresent((engine) -> engine.readWrite().kinds().declare(name, access));
						}
					}

					@Override
					public void require(Duration leaseTime) {
						manager.ifAvailable((each) -> each.engine().settings().requireLeaseTime(leaseTime));
					}

				}, settings.getObject().policy(), !isObserving(environment));
	}

	private static boolean hasLockManagerYet(ConfigurableListableBeanFactory beanFactory) {
		return Stream.of(beanFactory.getBeanNamesForType(QuorumLockManager.class, false, false))
			.anyMatch(beanFactory::containsSingleton);
	}

	private static SkipListener skipCounter(ConfigurableListableBeanFactory beanFactory) {
		return OptionalLibrary.MICROMETER.isPresent(beanFactory.getBeanClassLoader()) ? new SkipCounter(beanFactory)
				: SkipListener.NONE;
	}

	private static LockDefinitionReader reader(ObjectProvider<LockSettings> settings, Environment environment,
			JobSupport jobs) {
		return new LockDefinitionReader(environment::resolveRequiredPlaceholders, jobs,
				() -> settings.getObject()::times, () -> settings.getObject().names());
	}

	static LeaderDefinitionReader leaderReader(Environment environment, JobSupport jobs) {
		return new LeaderDefinitionReader(environment::resolveRequiredPlaceholders, jobs);
	}

	private static <D> MethodInterceptor aspect(AnnotationReader<D> reader, LeaseSourceResolver<D> sources,
			ObjectProvider<AmbientTransaction> transaction, ObjectProvider<CallObservations> observations) {
		return new LockAspect<>(reader, sources, () -> transaction.getIfAvailable(() -> AmbientTransaction.NONE),
				observations::getObject);
	}

	private static int order(Environment environment) {
		Integer order = Binder.get(environment).bind("lock.advisor-order", Integer.class).orElse(null);
		return (order != null) ? order : LockProperties.DEFAULT_ADVISOR_ORDER;
	}

	// Reads the environment, because the advisor is created before LockProperties can be
	// bound.
	static boolean isObserving(Environment environment) {
		return Binder.get(environment).bind("lock.mode", LockMode.class).orElse(null) == LockMode.OBSERVE;
	}

}
