package io.quorumlock.spring.schedule.polling;

import java.util.function.BooleanSupplier;

/** Tells whether the application runs, is stopped or is shutting down. Thread-safe. */
public final class ApplicationState {

	private final BooleanSupplier ending;

	private volatile boolean stopped;

	public ApplicationState(BooleanSupplier ending) {
		this.ending = ending;
	}

	/** Whether the application is shutting down. */
	public boolean isEnding() {
		return this.ending.getAsBoolean();
	}

	/** Whether the application is stopped or ending, so that no new work may begin. */
	public boolean isStopped() {
		return this.stopped || isEnding();
	}

	public void setStopped(boolean stopped) {
		this.stopped = stopped;
	}

}
