package io.quorumlock.spring.leader;

import java.lang.annotation.Annotation;
import java.util.function.Supplier;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.LeaseSourceResolver;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.method.job.MethodJob;

import org.springframework.util.function.SingletonSupplier;

/**
 * Chooses the source of the lease for each call of a {@code @LeaderOnly} method: a
 * {@link LeaderWorkSource}, which a {@link MethodJob} wraps if the method is a job.
 */
public record LeaderWorkSourceResolver(Supplier<LeaderElection> election, Supplier<SkipListener> skips, JobSupport jobs,
		Supplier<ListenerGate> listeners, CallerCheck callers) implements LeaseSourceResolver<LeaderDefinition> {

	/**
	 * Wraps the suppliers, so that each bean is looked up once, when it is first needed.
	 */
	public LeaderWorkSourceResolver {
		election = SingletonSupplier.of(election);
		skips = SingletonSupplier.of(skips);
		listeners = SingletonSupplier.of(listeners);
	}

	@Override
	public CallLeaseSource source(LeaderDefinition definition, MethodCall call) {
		this.callers.beforeCall(definition);
		LeaderWorkSource work = new LeaderWorkSource(this.election.get(), definition, this.skips.get(), this.listeners,
				this.jobs, this.callers);
		MethodJob job = definition.job();
		return (job != null) ? job.source(call, work, (waitTime) -> work) : work;
	}

	@Override
	public Class<? extends Annotation> annotationType() {
		return LeaderOnly.class;
	}

}
