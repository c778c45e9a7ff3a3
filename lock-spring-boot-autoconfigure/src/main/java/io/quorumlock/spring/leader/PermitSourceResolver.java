package io.quorumlock.spring.leader;

import java.util.function.Supplier;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.method.call.LeaseSource;
import io.quorumlock.spring.method.call.LeaseSourceResolver;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.schedule.ScheduledCall;
import io.quorumlock.spring.schedule.ScheduledJob;
import io.quorumlock.spring.schedule.ScheduledRuns;
import io.quorumlock.spring.schedule.ScheduledSource;
import io.quorumlock.spring.schedule.Trigger;

import org.springframework.util.function.SingletonSupplier;

/** Takes the permits of annotated methods from the leader election. */
public final class PermitSourceResolver implements LeaseSourceResolver<LeaderDefinition> {

	private final Supplier<LeaderElection> election;

	private final Supplier<SkipListener> skips;

	private final Supplier<ScheduledRuns> runs;

	/**
	 * New sources.
	 * @param election the election, asked for at the first call
	 * @param skips takes the role of each call that is skipped, asked for at the first
	 * call
	 * @param runs the runs of scheduled methods, asked for at the first one
	 */
	public PermitSourceResolver(Supplier<LeaderElection> election, Supplier<SkipListener> skips,
			Supplier<ScheduledRuns> runs) {
		this.election = SingletonSupplier.of(election);
		this.skips = SingletonSupplier.of(skips);
		this.runs = SingletonSupplier.of(runs);
	}

	@Override
	public LeaseSource source(LeaderDefinition definition, MethodCall call) {
		PermitSource permits = new PermitSource(this.election.get(), definition, this.skips.get());
		ScheduledJob job = definition.job();
		Trigger trigger = (job != null) ? Trigger.ofCall() : null;
		return (trigger != null)
				? new ScheduledSource(permits, permits, () -> ScheduledCall.of(this.runs.get(), job, trigger))
				: permits;
	}

}
