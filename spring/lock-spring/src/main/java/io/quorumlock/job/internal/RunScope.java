package io.quorumlock.job.internal;

import io.quorumlock.internal.LeaseScope;
import io.quorumlock.job.ScheduledRun;
import org.jspecify.annotations.Nullable;

/**
 * Binds a {@link ScheduledRun} to a thread on which the lease of the run is not in a
 * {@link LeaseScope}, so that {@link ScheduledRun#current()} finds it. Internal: may
 * change in any version.
 */
public final class RunScope implements AutoCloseable {

	private static final ThreadLocal<@Nullable ScheduledRun> CURRENT = new ThreadLocal<>();

	private final @Nullable ScheduledRun outer = CURRENT.get();

	/**
	 * Binds a run to this thread until the scope is closed. Passing {@code null} hides
	 * the run of an outer scope.
	 */
	public RunScope(@Nullable ScheduledRun run) {
		CURRENT.set(run);
	}

	/** Returns the run that a scope has bound to this thread, if there is one. */
	public static @Nullable ScheduledRun bound() {
		return CURRENT.get();
	}

	/** Hides the run of the innermost scope for the rest of that scope. */
	public static void hide() {
		CURRENT.remove();
	}

	/** Implements {@link ScheduledRun#current()}. */
	public static ScheduledRun current() {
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

		/** Returns the run for which the lease was acquired. */
		ScheduledRun run();

	}

}
