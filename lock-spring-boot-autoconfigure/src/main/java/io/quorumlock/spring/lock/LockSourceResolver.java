package io.quorumlock.spring.lock;

import java.time.Duration;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.spring.method.call.LeaseSource;
import io.quorumlock.spring.method.call.LeaseSourceResolver;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.schedule.ScheduledCall;
import io.quorumlock.spring.schedule.ScheduledJob;
import io.quorumlock.spring.schedule.ScheduledRuns;
import io.quorumlock.spring.schedule.ScheduledSource;
import io.quorumlock.spring.schedule.Trigger;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/** Takes the locks of annotated methods from the lock manager. */
public final class LockSourceResolver implements LeaseSourceResolver<LockDefinition> {

	private final Supplier<LockManager> locks;

	private final @Nullable Supplier<BlockReports> observed;

	private final Supplier<ScheduledRuns> runs;

	/**
	 * New sources.
	 * @param locks the lock manager, asked for at the first call
	 * @param observed in observe mode, takes reports of calls that would have been
	 * blocked; {@code null} to block them
	 * @param runs the runs of scheduled methods, asked for at the first one
	 */
	public LockSourceResolver(Supplier<LockManager> locks, @Nullable Supplier<BlockReports> observed,
			Supplier<ScheduledRuns> runs) {
		this.locks = SingletonSupplier.of(locks);
		this.observed = (observed != null) ? SingletonSupplier.of(observed) : null;
		this.runs = SingletonSupplier.of(runs);
	}

	@Override
	public @Nullable LeaseSource source(LockDefinition definition, MethodCall call) {
		if (this.observed != null) {
			return observed(definition, call, this.observed.get());
		}
		ScheduledJob job = definition.job();
		Trigger trigger = (job != null) ? Trigger.ofCall() : null;
		LeaseRequest request = definition.request(call);
		LockSource locked = new LockSource(this.locks.get(), request, definition, null);
		if (job == null || trigger == null) {
			return locked;
		}
		LockSource once = new LockSource(this.locks.get(), LockDefinition.scheduled(request, trigger), definition,
				null);
		return new ScheduledSource(once, locked, () -> ScheduledCall.of(this.runs.get(), job, trigger));
	}

	private @Nullable LeaseSource observed(LockDefinition definition, MethodCall call, BlockReports reports) {
		LeaseRequest request;
		try {
			request = definition.request(call).withWaitTime(Duration.ZERO);
		}
		catch (IllegalArgumentException ex) {
			reports.refused(LockName.of(definition.name()).in(definition.scope()), ex);
			return null;
		}
		return new LockSource(this.locks.get(), request, definition, reports);
	}

}
