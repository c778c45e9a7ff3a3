package io.quorumlock.spring.leader;

import io.micrometer.observation.ObservationRegistry;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.method.call.LeasedMethodAdvisor;
import io.quorumlock.spring.method.call.LockAspect;
import io.quorumlock.spring.method.job.NoJobs;
import io.quorumlock.spring.observation.call.CallObservations;
import io.quorumlock.time.Ticker;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;

/**
 * Beans with methods for the leader, without a container.
 */
final class LeaderProxies {

	private static final CallObservations UNOBSERVED = new CallObservations(ObservationRegistry.NOOP, null,
			Ticker.system());

	private LeaderProxies() {
	}

	static <T> T of(LeaderElection election, T target) {
		return of(election, SkipListener.NONE, target, true);
	}

	static <T> T of(LeaderElection election, SkipListener skips, T target, boolean classProxy) {
		return of(election, skips, target, classProxy, UNOBSERVED);
	}

	@SuppressWarnings("unchecked")
	static <T> T of(LeaderElection election, SkipListener skips, T target, boolean classProxy,
			CallObservations observations) {
		MockEnvironment environment = new MockEnvironment().withProperty("team", "blue");
		ProxyFactory factory = new ProxyFactory(target);
		factory.setProxyTargetClass(classProxy);
		factory.addAdvisor(new LeasedMethodAdvisor(LeaderOnly.class, classProxy, 0,
				new LockAspect<>(new LeaderDefinitionReader(environment::resolveRequiredPlaceholders, new NoJobs()),
						new LeaderWorkSourceResolver(() -> election, () -> skips, new NoJobs(), () -> ListenerGate.NONE,
								new CallerCheck(new DefaultListableBeanFactory())),
						() -> AmbientTransaction.NONE, () -> observations)));
		return (T) factory.getProxy();
	}

}
