package io.quorumlock.job;

import io.quorumlock.LeaseScope;
import org.jspecify.annotations.Nullable;

/**
 * Binds a run to a thread that does not have its lease in a {@link LeaseScope}. Internal.
 */
public final class RunScope implements AutoCloseable {

	private static final ThreadLocal<@Nullable ScheduledRun> CURRENT = new ThreadLocal<>();

	private final @Nullable ScheduledRun outer = CURRENT.get();

	/** Binds the run until this is closed. */
	public RunScope(ScheduledRun run) {
		CURRENT.set(run);
	}

	static ScheduledRun current() {
		ScheduledRun bound = CURRENT.get();
		return (bound != null) ? bound : ScheduledRun
			.of(LeaseScope.all().stream().filter(Carrier.class::isInstance).findFirst().orElse(LeaseScope.unlocked()));
	}

	@Override
	public void close() {
		CURRENT.set(this.outer);
	}

	/** A lease that was acquired for a run. */
	public interface Carrier {

		/** The run. */
		ScheduledRun run();

	}

}
