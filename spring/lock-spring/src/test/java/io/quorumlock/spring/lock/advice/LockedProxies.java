package io.quorumlock.spring.lock.advice;

import java.util.Set;
import java.util.function.Supplier;

import io.micrometer.observation.ObservationRegistry;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.method.DeclaredNames;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.method.call.LeasedMethodAdvisor;
import io.quorumlock.spring.method.call.LockAspect;
import io.quorumlock.spring.method.job.NoJobs;
import io.quorumlock.spring.observation.call.CallObservations;
import io.quorumlock.time.Ticker;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.mock.env.MockEnvironment;

/**
 * Beans whose annotated methods are locked, without a container.
 */
public final class LockedProxies {

	private static final CallObservations UNOBSERVED = new CallObservations(ObservationRegistry.NOOP, null,
			Ticker.system());

	private LockedProxies() {
	}

	public static <T> T of(LockManager locks, T target) {
		return of(locks, target, true);
	}

	public static <T> T of(Supplier<LockManager> locks, T target) {
		return proxy(target, true, new LockLeaseSourceResolver(locks, null, new NoJobs(), true),
				AmbientTransaction.NONE, UNOBSERVED);
	}

	public static <T> T of(LockManager locks, T target, boolean classProxy) {
		return proxy(target, classProxy, new LockLeaseSourceResolver(() -> locks, null, new NoJobs(), true),
				AmbientTransaction.NONE, UNOBSERVED);
	}

	static <T> T observed(LockManager locks, T target, AmbientTransaction transaction, CallObservations observations) {
		return proxy(target, true, new LockLeaseSourceResolver(() -> locks, null, new NoJobs(), true), transaction,
				observations);
	}

	static <T> T observeMode(LockManager locks, T target, WouldHaveBlockedReporter reports) {
		return observeMode(locks, target, reports, AmbientTransaction.NONE);
	}

	static <T> T observeMode(LockManager locks, T target, WouldHaveBlockedReporter reports,
			AmbientTransaction transaction) {
		return observeMode(locks, target, reports, transaction, UNOBSERVED);
	}

	static <T> T observeMode(LockManager locks, T target, WouldHaveBlockedReporter reports,
			AmbientTransaction transaction, CallObservations observations) {
		return proxy(target, true, new LockLeaseSourceResolver(() -> locks, () -> reports, new NoJobs(), true),
				transaction, observations);
	}

	private static LockDefinitionReader reader() {
		MockEnvironment environment = new MockEnvironment().withProperty("shop", "shop").withProperty("lease", "7s");
		return new LockDefinitionReader(environment::resolveRequiredPlaceholders, new NoJobs(),
				() -> (name) -> LockTimes.UNSET, () -> new DeclaredNames(Set.of()));
	}

	@SuppressWarnings("unchecked")
	private static <T> T proxy(T target, boolean classProxy, LockLeaseSourceResolver sources,
			AmbientTransaction transaction, CallObservations observations) {
		ProxyFactory factory = new ProxyFactory(target);
		factory.setProxyTargetClass(classProxy);
		factory.addAdvisor(new LeasedMethodAdvisor(DistributedLock.class, classProxy, 0,
				new LockAspect<>(reader(), sources, () -> transaction, () -> observations)));
		return (T) factory.getProxy();
	}

}
