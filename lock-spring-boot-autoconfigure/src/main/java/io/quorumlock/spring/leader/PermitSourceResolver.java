package io.quorumlock.spring.leader;

import java.util.function.Supplier;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.method.call.LeaseSource;
import io.quorumlock.spring.method.call.LeaseSourceResolver;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.schedule.ScheduledJob;
import io.quorumlock.spring.schedule.ScheduledRuns;
import io.quorumlock.spring.schedule.ScheduledSource;

import org.springframework.util.function.SingletonSupplier;

/** Takes the permits of annotated methods from the leader election. */
public record PermitSourceResolver(Supplier<LeaderElection> election, Supplier<SkipListener> skips,
		Supplier<ScheduledRuns> runs,
		Supplier<ListenerGate> listeners) implements LeaseSourceResolver<LeaderDefinition> {

	/** Asks each supplier once, at the first call that needs it. */
	public PermitSourceResolver {
		election = SingletonSupplier.of(election);
		skips = SingletonSupplier.of(skips);
		runs = SingletonSupplier.of(runs);
		listeners = SingletonSupplier.of(listeners);
	}

	@Override
	public LeaseSource source(LeaderDefinition definition, MethodCall call) {
		PermitSource permits = new PermitSource(this.election.get(), definition, this.skips.get(), this.listeners);
		ScheduledJob job = definition.job();
		return (job != null) ? ScheduledSource.of(job, call, this.runs, permits, (scheduled) -> permits) : permits;
	}

}
