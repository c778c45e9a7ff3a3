package io.quorumlock.spring.lock.advice;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.LockAccess;
import io.quorumlock.LockPolicyException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.annotation.OnUnavailable;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.spring.method.BeanFactoryMethodCheck;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.method.ListenerKind;
import io.quorumlock.spring.method.MethodInspection;
import io.quorumlock.spring.method.ProxyInterceptionCheck;
import io.quorumlock.spring.method.call.BeanMethod;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Checks the {@code @DistributedLock} methods at startup, and registers the scheduled
 * ones as jobs. It also warns of properties under {@code lock.locks} that match no
 * method.
 */
public final class LockInspection extends MethodInspection<LockDefinition> {

	private static final Logger logger = Loggers.get(LockInspection.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final Manager manager;

	private final LockPolicy policy;

	private final LockDefinitionReader reader;

	private final boolean coordinatesJobs;

	/**
	 * The durations of each method, by lock name and method. They are read again on each
	 * request, because a lock name that is found later can make an environment variable
	 * ambiguous (see {@link io.quorumlock.spring.method.DeclaredNames}).
	 */
	private final Map<String, Map<String, Supplier<LockTimes>>> used = new TreeMap<>();

	private final AccessCheck access = new AccessCheck();

	private final Set<String> skippingListeners = new TreeSet<>();

	/**
	 * Creates the inspection.
	 * @param coordinatesJobs {@code false} in observe mode, where scheduled methods run
	 * on every instance
	 */
	public LockInspection(LockDefinitionReader reader, ProxyInterceptionCheck proxies, Manager manager,
			LockPolicy policy, boolean coordinatesJobs) {
		super(DistributedLock.class, reader, proxies);
		this.manager = manager;
		this.policy = policy;
		this.reader = reader;
		this.coordinatesJobs = coordinatesJobs;
	}

	@Override
	protected void check(LockDefinition definition, Class<?> type, Method method,
			Consumer<InvalidAnnotation> mistakes) {
		this.used.computeIfAbsent(definition.name(), (name) -> new TreeMap<>())
			.put(InvalidAnnotation.describe(type, method), () -> this.reader.read(type, method, (reported) -> {
			}).times());
		Duration leaseTime = definition.times().leaseTime();
		if (!this.manager.exists()) {
			mistakes.accept(InvalidAnnotation.of(type, method, "there is no LockManager bean",
					InvalidAnnotation.ADD_STORE + ", define a LockManager bean, or set lock.enabled=false to run "
							+ "without locks. If you have set lock.nodes, begin each address with its scheme"));
		}
		else if (leaseTime != null) {
			checkLeaseTime(leaseTime, definition.name(), type, method, mistakes);
		}
		BiConsumer<String, String> here = (problem, remedy) -> mistakes
			.accept(InvalidAnnotation.of(type, method, problem, remedy));
		checkPolicy(definition, here);
		this.access.check(definition, InvalidAnnotation.describe(type, method), here);
		this.manager.declare(definition.name(), definition.access());
		if ((definition.onContention() == OnContention.SKIP || definition.onUnavailable() == OnUnavailable.SKIP)
				&& ListenerKind.of(type, method) != ListenerKind.NONE) {
			this.skippingListeners.add(InvalidAnnotation.describe(type, method));
		}
		if (definition.permits() > 1) {
			checkPermits(definition, type, method, here);
		}
	}

	private void checkPermits(LockDefinition definition, Class<?> type, Method method,
			BiConsumer<String, String> mistakes) {
		if (definition.job() != null && definition.job().isEnabled()) {
			mistakes.accept("it is @Scheduled, so it runs once for all instances and has no use for permits",
					"Remove permits, or put them on a method of another bean that this one calls");
		}
		if (this.manager.fencesTransactions() && (isTransactional(method) || isTransactional(type))) {
			mistakes.accept(
					"its transaction cannot be fenced, because fencing needs a single holder and the lock has "
							+ definition.permits() + " permits",
					"Remove permits, or move @Transactional to a method of another bean, where it is not fenced");
		}
	}

	private static boolean isTransactional(AnnotatedElement element) {
		MergedAnnotations found = MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
		return found.isPresent("org.springframework.transaction.annotation.Transactional")
				|| found.isPresent("jakarta.transaction.Transactional");
	}

	private void checkLeaseTime(Duration leaseTime, String name, Class<?> type, Method method,
			Consumer<InvalidAnnotation> mistakes) {
		try {
			this.manager.require(leaseTime);
		}
		catch (IllegalArgumentException ex) {
			mistakes.accept(InvalidAnnotation.of(type, method, "its lease time cannot be used: " + ex.getMessage(),
					"Remove or change leaseTime, or lock.locks." + name + ".lease-time"));
		}
	}

	private void checkPolicy(LockDefinition definition, BiConsumer<String, String> mistakes) {
		if (definition.name().isEmpty()) {
			// The reader has already reported the missing or illegal name
			return;
		}
		report(definition.name(), this.policy::requireName, mistakes);
		report(definition.times().leaseTime(), this.policy::requireLeaseTime, mistakes);
		report(definition.times().waitTime(), this.policy::requireWaitTime, mistakes);
	}

	private static <T> void report(@Nullable T value, Consumer<T> rule, BiConsumer<String, String> mistakes) {
		if (value == null) {
			return;
		}
		try {
			rule.accept(value);
		}
		catch (LockPolicyException ex) {
			mistakes.accept(ex.getProblem(), ex.getRemedy());
		}
	}

	@Override
	protected void found(LockDefinition definition, String bean, Class<?> type, Method method) {
		// Any lock is accepted beside a disabled cron, but switching it on makes no job
		if (definition.job() != null && this.coordinatesJobs && definition.suitsJob() && !definition.name().isEmpty()) {
			definition.job().register(definition.jobLock(), new BeanMethod(bean, method));
		}
		for (String warning : definition.style().warnings(new LeasedMethod(DistributedLock.class, type, method))) {
			this.warnOnce.about(warning).addKeyValue("bean", bean).log("Bean '{}': {}", bean, warning);
		}
		if (BeanFactoryMethodCheck.createsFunction(method)) {
			logger.atWarn()
				.addKeyValue("bean", bean)
				.log("{} is a @Bean method, so its @DistributedLock protects only the creation of the {}, which then "
						+ "runs without the lock. Move the work into a method of another bean, put @DistributedLock "
						+ "on that method, and call it from the function, as in '(input) -> service.work(input)'. "
						+ "If only the creation needs the lock, call that method from the @Bean method",
						InvalidAnnotation.describe(type, method), method.getReturnType().getSimpleName());
		}
		if (this.reader.jobs().isScheduledAndAsync(type, method)) {
			logger.atWarn()
				.addKeyValue("bean", bean)
				.log("Bean '{}': {} is @Scheduled and @Async, so it runs on every instance, one after the other. "
						+ "To run it on one instance only, remove @Async", bean,
						InvalidAnnotation.describe(type, method));
		}
	}

	@Override
	protected void end() {
		this.skippingListeners.forEach((listener) -> logger.warn(
				"{} is a message listener whose @DistributedLock skips calls, so a message that does not get the lock "
						+ "counts as handled and is lost. Remove SKIP unless that is intended",
				listener));
		this.reader.names().unused().forEach((key, fitting) -> {
			if (!fitting.isEmpty()) {
				logger.atWarn()
					.addKeyValue("lock", key)
					.log("lock.locks.{} has no effect, because it matches several locks: {}. Set the property in a "
							+ "configuration file, with the exact name of the lock", key, fitting);
			}
			// The properties may be meant for the template, a dynamic job or the items of
			// a job.
			// If the policy requires declared names, they may also declare a name for
			// calls of the lock manager
			else if (this.policy.declared() == null && !(this.coordinatesJobs && this.reader.jobs().mayHaveItems())
					&& !this.manager.isUsedInCode()) {
				logger.atWarn()
					.addKeyValue("lock", key)
					.log("lock.locks.{} is configured, but no @DistributedLock has that name. Known names: {}. Use "
							+ "one of them, and put a name that contains dots into square brackets", key,
							this.used.keySet());
			}
		});
	}

	/** Returns the names of the locks of all annotated methods. */
	public Set<String> names() {
		return Set.copyOf(this.used.keySet());
	}

	/**
	 * Returns the effective durations of all annotated methods, by lock name and method.
	 */
	public Map<String, Map<String, LockTimes>> times() {
		Map<String, Map<String, LockTimes>> times = new TreeMap<>();
		this.used.forEach((name, methods) -> methods.forEach(
				(method, read) -> times.computeIfAbsent(name, (first) -> new TreeMap<>()).put(method, read.get())));
		return times;
	}

	/** What the inspection needs to know about the lock manager. */
	public interface Manager {

		/** Returns whether the application has a {@code LockManager} bean. */
		boolean exists();

		boolean fencesTransactions();

		/**
		 * Returns whether the application may name locks through the template or the
		 * jobs.
		 */
		boolean isUsedInCode();

		/** Makes the lock manager refuse requests of the other kind for a name. */
		void declare(String name, LockAccess access);

		/**
		 * Checks that a lease time is long enough to be renewed in time, and no longer
		 * than the restart guard.
		 * @throws IllegalArgumentException if the lease time cannot be used
		 */
		void require(Duration leaseTime);

	}

}
