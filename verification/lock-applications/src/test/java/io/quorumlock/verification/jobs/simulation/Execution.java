package io.quorumlock.verification.jobs.simulation;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.job.internal.RunScope;

/** One piece of {@link Work} that has really run, whatever the library says about it. */
final class Execution {

	private final String what;

	private final Instance instance;

	private final Instant startedAt;

	private final ScheduledRun run;

	private final Lease lease = LeaseScope.all().stream().findFirst().orElse(LeaseScope.unlocked());

	private final boolean partOfRun = RunScope.bound() != null || this.lease instanceof RunScope.Carrier;

	private final String thread = SimulatedThread.currentActivity().thread;

	private final boolean decorated = Work.isDecorated();

	private Instant endedAt = Instant.MAX;

	private End end;

	private Instant leaseLostAt;

	/** Records the calling thread's run. */
	Execution(String what, Instance instance, Supplier<Instant> clock) {
		Instant startedAt = clock.get();
		this.what = what;
		this.instance = instance;
		this.startedAt = startedAt;
		// Outside of a run, the library would answer with the time of the real clock
		this.run = this.partOfRun ? ScheduledRun.current() : new ScheduledRun(startedAt, Optional.empty());
		this.lease.onLost(() -> this.leaseLostAt = clock.get());
	}

	void ended(End how, Instant at) {
		this.end = how;
		this.endedAt = at;
	}

	String what() {
		return this.what;
	}

	Instance instance() {
		return this.instance;
	}

	ScheduledRun run() {
		return this.run;
	}

	/**
	 * Returns {@code false} for a call by hand, and for Spring's call of a method with
	 * items when no round can be opened. The items of such a call are dropped.
	 */
	boolean isPartOfRun() {
		return this.partOfRun;
	}

	Instant dueAt() {
		return this.run.dueAt().truncatedTo(ChronoUnit.MILLIS);
	}

	/** Returns the first of the due times for which the run stands. */
	Instant since() {
		return this.run.missedSince().orElse(dueAt());
	}

	boolean covers(Instant time) {
		return !time.isBefore(since()) && !time.isAfter(dueAt());
	}

	Lease lease() {
		return this.lease;
	}

	/** Returns whether the lease was lost, which may also have happened after the end. */
	boolean hasLostLease() {
		return this.leaseLostAt != null;
	}

	Instant leaseLostAt() {
		return this.leaseLostAt;
	}

	String thread() {
		return this.thread;
	}

	boolean isDecorated() {
		return this.decorated;
	}

	Instant startedAt() {
		return this.startedAt;
	}

	/** Returns when the work ended, or {@link Instant#MAX} while it runs. */
	Instant endedAt() {
		return this.endedAt;
	}

	/** Returns how the work ended, or {@code null} while it runs. */
	End end() {
		return this.end;
	}

	boolean hasSucceeded() {
		return this.end == End.SUCCEEDED;
	}

	boolean hasFailed() {
		return this.end == End.FAILED;
	}

	@Override
	public String toString() {
		String times = this.run.missedSince().map((since) -> Deployment.time(since) + "..").orElse("")
				+ Deployment.time(dueAt());
		return this.what + " for " + (this.partOfRun ? times : "no run") + " on " + this.instance + " at "
				+ Deployment.time(this.startedAt);
	}

	enum End {

		SUCCEEDED, FAILED, INTERRUPTED, KILLED

	}

}
