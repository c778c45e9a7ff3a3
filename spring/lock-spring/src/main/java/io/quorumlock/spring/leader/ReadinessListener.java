package io.quorumlock.spring.leader;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Gives up this instance's roles when the application has refused traffic for a whole
 * timeout, and campaigns again when it has accepted traffic for the same time. Shorter
 * changes of readiness have no effect, so leadership does not flap with them.
 */
public final class ReadinessListener
		implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

	private static final Logger logger = Loggers.get(ReadinessListener.class);

	private final LeaderElection election;

	private final Duration timeout;

	private final Timers timers;

	private boolean running;

	private boolean paused;

	private Timers.@Nullable Timer timer;

	// Distinguishes a timer that was cancelled too late from the current one
	private int generation;

	/**
	 * Completes when the last command has been given, so that no resume overtakes its
	 * pause.
	 */
	private CompletableFuture<Void> commanded = CompletableFuture.completedFuture(null);

	/**
	 * Creates a listener that reacts once a change of readiness has lasted for the
	 * timeout. A timeout of zero switches the listener off.
	 */
	public ReadinessListener(LeaderElection election, Duration timeout, Timers timers) {
		this.election = election;
		this.timeout = timeout;
		this.timers = timers;
	}

	@Override
	public synchronized void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
		boolean unready = event.getState() == ReadinessState.REFUSING_TRAFFIC;
		if (unready == this.paused) {
			cancel();
		}
		else if (this.running && this.timer == null) {
			int expected = this.generation;
			this.timer = this.timers.schedule(this.timeout.toNanos(), () -> change(unready, expected));
		}
	}

	private synchronized void change(boolean pause, int expected) {
		if (expected != this.generation) {
			return;
		}
		cancel();
		this.paused = pause;
		if (pause) {
			logger.atWarn()
				.addKeyValue("instance", this.election.instanceId())
				.log("This instance has refused traffic for {} ms: it gives up its roles. It campaigns again once its "
						+ "readiness state has been ACCEPTING_TRAFFIC for the same time "
						+ "(lock.leader.step-down-when-unready). Find out why the application has reported "
						+ "REFUSING_TRAFFIC, or set that property to 0 to keep the roles", this.timeout.toMillis());
		}
		else {
			logger.atInfo()
				.addKeyValue("instance", this.election.instanceId())
				.log("This instance has accepted traffic for {} ms: it campaigns again", this.timeout.toMillis());
		}
		LeadershipCommand command = pause ? new LeadershipCommand.Pause(PauseReason.UNHEALTHY)
				: new LeadershipCommand.Resume(PauseReason.UNHEALTHY);
		this.commanded = this.commanded.exceptionally((failure) -> null)
			.thenCompose((former) -> (pause && this.election instanceof QuorumLeaderElection own)
					? own.prepareToPauseAll() : CompletableFuture.<Void>completedFuture(null))
			.thenRun(() -> this.election.roles().forEach((role) -> this.election.leadership(role).command(command)));
	}

	private void cancel() {
		this.generation++;
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	@Override
	public synchronized void start() {
		this.running = !this.timeout.isZero();
	}

	/**
	 * Stops reacting. An application that shuts down refuses traffic too, but it must not
	 * give up its roles for that reason while the leader's work is in progress.
	 */
	@Override
	public synchronized void stop() {
		this.running = false;
		cancel();
	}

	@Override
	public synchronized boolean isRunning() {
		return this.running;
	}

	/**
	 * Keeps the listener running while the context is paused. This overrides a method
	 * that {@link SmartLifecycle} has since Spring Framework 7.
	 */
	@SuppressWarnings("MissingOverride")
	public boolean isPauseable() {
		return false;
	}

	@Override
	public int getPhase() {
		return LeaderWorkShutdown.PHASE;
	}

}
