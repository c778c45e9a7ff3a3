package io.quorumlock.job;

import io.quorumlock.LeaseScope;
import org.jspecify.annotations.Nullable;

/**
 * Binds a run to a thread that does not have its lease in a {@link LeaseScope}. Internal.
 */
public final class RunScope implements AutoCloseable {

	private static final ThreadLocal<@Nullable ScheduledRun> CURRENT = new ThreadLocal<>();

	private final @Nullable ScheduledRun outer = CURRENT.get();

	/** Binds the run until this is closed. {@code null} hides an outer run. */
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
