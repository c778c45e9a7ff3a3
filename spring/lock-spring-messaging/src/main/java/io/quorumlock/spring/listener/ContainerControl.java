package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.election.Leadership;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.leader.StoppedContainer;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.NonBlockingMarker;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Starts and stops one container so that it runs while this instance leads its role.
 * <p>
 * {@link #follow()} compares what the container does with what it should do, and corrects
 * the difference. It runs after each leadership event and several times a second, so a
 * late or missing event does no harm. The container is in one of four states:
 * <ul>
 * <li><em>Stopped</em>, without a work lease. It starts if the application wants it to
 * run and the role grants a {@link ContainerWorkLease work lease}.</li>
 * <li><em>Running</em>, with a work lease. It begins to stop when the role is being
 * handed over, when the work lease is lost, or when the application asks for it.</li>
 * <li><em>Draining</em>, only in a planned {@link HandOverDeadline}. It still runs, but
 * only to finish what it has fetched. The instance leads until that is done.</li>
 * <li><em>Stopping</em>, still with the work lease, until the {@link ContainerStop} finds
 * that the last message is done.</li>
 * </ul>
 * <p>
 * This class takes the work lease before it starts the container, and releases it only
 * after the container has stopped. A planned hand-over waits for all work leases, up to
 * the drain timeout. The messages that arrive while the container is stopping therefore
 * still run on the leader, and none of them has to be refused. RabbitMQ refuses them
 * nevertheless, because a whole prefetch may be waiting.
 * <p>
 * A role that is lost cannot wait. The listener's thread then calls {@link #handsBack()},
 * which blocks until the container takes no more messages. Otherwise the broker would
 * deliver the same message to this instance again and again, and use up its delivery
 * attempts.
 * <p>
 * The container remains the application's own object. If it has started or stopped
 * without this class, the application is assumed to have done that, and its wish is
 * remembered for later terms.
 * <p>
 * The container's {@link ControlThread} makes all changes of state, so the fields that
 * are not volatile need no lock. The listener's threads call only {@link #enter()},
 * {@link #share()}, {@link #handOver()}, {@link #refusesMessage()},
 * {@link #callRefused()} and {@link #handsBack()}.
 */
final class ContainerControl {

	static final Duration RETRY_DELAY = Duration.ofSeconds(5);

	private static final Duration POLL = Duration.ofMillis(2);

	private static final Logger logger = Loggers.get(ContainerControl.class);

	private final LogThrottle failedStarts = new LogThrottle(logger);

	private final ManagedContainer container;

	private final Supplier<Leadership> leadership;

	private final Supplier<Duration> shutdownTimeout;

	private final Ticker ticker;

	private final Runnable wakeUp;

	private final ContainerWorkLease workLease;

	/**
	 * Whether a message was handed back. The flag stays set until the container has
	 * stopped.
	 */
	private volatile boolean handingBack;

	private volatile boolean closed;

	/** The planned hand-over that the container is part of, until it has stopped. */
	private volatile @Nullable HandOverDeadline handOver;

	/** Whether the registry is stopping the container. */
	private volatile boolean stopExpected;

	/** The term that is about to end, and in which the container must not start again. */
	private @Nullable Long endingTerm;

	/** Completes when the container no longer needs the instance to lead. */
	private CompletableFuture<Void> prepared = CompletableFuture.completedFuture(null);

	private volatile @Nullable StoppedContainer stopped;

	/**
	 * Completes when the container has stopped for a shutdown. It is {@code null} before
	 * the shutdown.
	 */
	private @Nullable CompletableFuture<Void> shutdown;

	/**
	 * Whether the container has stopped without a call of its registry or of this class.
	 */
	private boolean stoppedUnasked;

	/** Whether the application wants the container to run on the leader. */
	private boolean wanted;

	/** The state that was last seen or requested, to notice changes made by others. */
	private boolean wasRunning;

	/** The stop that is in progress, or {@code null} if there is none. */
	private @Nullable ContainerStop stopping;

	/** When the last start failed, by the ticker, or {@code null} if it succeeded. */
	private @Nullable Long startFailedAt;

	/**
	 * Creates the control of a container.
	 * @param shutdownTimeout supplies the time that the container has to drain at
	 * shutdown
	 * @param wakeUp asks for a call of {@link #follow()} on the control thread
	 */
	ContainerControl(ManagedContainer container, Supplier<Leadership> leadership, Supplier<Duration> shutdownTimeout,
			Ticker ticker, Runnable wakeUp) {
		this.container = container;
		this.leadership = leadership;
		this.shutdownTimeout = shutdownTimeout;
		this.ticker = ticker;
		this.wakeUp = wakeUp;
		this.workLease = new ContainerWorkLease(leadership, wakeUp);
		this.wanted = container.autoStartup();
	}

	ManagedContainer container() {
		return this.container;
	}

	Ticker ticker() {
		return this.ticker;
	}

	@Nullable HandOverDeadline handOver() {
		return this.handOver;
	}

	/**
	 * Describes the container if it does not consume although this instance leads. Any
	 * thread may call this.
	 */
	@Nullable StoppedContainer stopped() {
		return this.leadership.get().isLeader() ? this.stopped : null;
	}

	void follow() {
		if (this.endingTerm != null && !leadsIn(this.endingTerm)) {
			this.endingTerm = null;
		}
		correct();
		HandOverDeadline present = this.handOver;
		if (present == null || this.stopping != null) {
			this.prepared.complete(null);
		}
		if (this.shutdown != null && present != null && present.hasTimedOut()) {
			this.shutdown.complete(null);
		}
		boolean failed = (this.wanted || this.stoppedUnasked)
				&& (this.startFailedAt != null || this.container.hasFailed());
		this.stopped = (failed || this.stoppedUnasked) ? new StoppedContainer(this.container.name(), failed) : null;
	}

	private void correct() {
		if (this.stopping != null) {
			if (!this.stopping.isOver()) {
				return;
			}
			this.stopping = null;
			this.handOver = null;
			this.workLease.release();
		}
		boolean running = noticeApplication();
		if (running) {
			if (!mayRun() && !drains()) {
				stop();
			}
			return;
		}
		this.handingBack = false;
		this.handOver = null;
		if (this.shutdown != null) {
			this.shutdown.complete(null);
		}
		if (!this.workLease.isHeld()) {
			this.workLease.release();
		}
		// The application may have stopped the registry while the role was being checked
		if (this.container.registryRuns() && isStartDue() && mayRun() && this.container.registryRuns()) {
			start();
		}
		else {
			this.workLease.release();
		}
	}

	/**
	 * Returns whether the container keeps running for now, to finish its messages in a
	 * planned hand-over.
	 */
	private boolean drains() {
		HandOverDeadline present = this.handOver;
		return present != null && this.wanted && !this.closed && !this.handingBack && this.workLease.isHeld()
				&& this.container.drains(present);
	}

	private void beginHandOver(Duration timeout) {
		HandOverDeadline present = this.handOver;
		if (present != null) {
			present.limit(timeout);
		}
		else if (this.container.finishesFetched()) {
			this.handOver = new HandOverDeadline(this.ticker, timeout);
		}
	}

	/**
	 * Drains and stops the container for a term that is about to end, and completes the
	 * future when the gate may close.
	 */
	void prepareStepDown(long term, Duration timeout, CompletableFuture<Void> done) {
		this.prepared = done;
		if (leadsIn(term)) {
			this.endingTerm = term;
			beginHandOver(timeout);
		}
		follow();
	}

	private boolean leadsIn(long term) {
		return this.leadership.get().term().filter((token) -> token.value() == term).isPresent();
	}

	/**
	 * Stops the container for good as in a planned hand-over, and then completes the
	 * future.
	 */
	void shutDown(CompletableFuture<Void> done) {
		this.shutdown = done;
		beginHandOver(this.shutdownTimeout.get());
		follow();
	}

	/**
	 * Announces that the registry is about to stop the container, which is then not
	 * reported as stopped. Any thread may call this, and must call for {@link #setWanted}
	 * afterwards.
	 */
	void expectStop() {
		this.stopExpected = true;
	}

	/** Sets whether the application wants the container to run on the leader. */
	void setWanted(boolean running) {
		if (this.stopping == null) {
			noticeApplication();
		}
		this.stoppedUnasked = false;
		this.stopExpected = false;
		this.wanted = running;
		follow();
	}

	/**
	 * Resets the state after the application context was stopped and started again. The
	 * stop no longer counts as the application's wish. The registry may have started the
	 * container, even on a follower.
	 */
	void restarted() {
		this.stoppedUnasked = false;
		this.stopping = null;
		this.wasRunning = this.container.isRunning();
		this.wanted = this.container.autoStartup() || this.wasRunning;
		follow();
	}

	void close() {
		this.closed = true;
		follow();
	}

	/**
	 * Returns whether the container is running. If somebody else has started or stopped
	 * it, this method records that as the application's wish.
	 */
	private boolean noticeApplication() {
		boolean running = this.container.isRunning();
		if (running != this.wasRunning && (running || this.container.registryRuns())) {
			this.wanted = running;
			this.stoppedUnasked = !running && !this.stopExpected;
			this.startFailedAt = null;
			if (!running && this.leadership.get().isLeader()) {
				logger.atWarn()
					.addKeyValue("role", role())
					.log("The application has stopped {}, or it has stopped itself after an error. This instance "
							+ "keeps role '{}', so no instance consumes its messages. Start the container again, or "
							+ "pause the role on this instance with the endpoint 'leadership'. For that, expose the "
							+ "endpoint, and set management.endpoint.leadership.access=unrestricted",
							this.container.name(), role());
			}
		}
		this.wasRunning = running;
		return running;
	}

	private boolean mayRun() {
		return this.wanted && !this.closed && !this.handingBack && this.handOver == null && this.shutdown == null
				&& this.endingTerm == null && this.leadership.get().isLeader() && this.workLease.keep();
	}

	private boolean isStartDue() {
		return this.startFailedAt == null || this.ticker.nanos() - this.startFailedAt >= RETRY_DELAY.toNanos();
	}

	private void start() {
		logger.atInfo()
			.addKeyValue("role", role())
			.log("Starting {}, because this instance leads role '{}'", this.container.name(), role());
		try {
			this.container.lifecycle().start();
			this.startFailedAt = null;
			this.wasRunning = true;
		}
		catch (RuntimeException | LinkageError ex) {
			this.failedStarts.atError()
				.addKeyValue("role", role())
				.setCause(ex)
				.log("Could not start {}. No other instance consumes its messages while this one leads role '{}'. "
						+ "Trying again in {} seconds. Check whether the broker is down or refuses the connection. If "
						+ "only this instance is affected, pause the role on it with the endpoint 'leadership'. For "
						+ "that, expose the endpoint, and set management.endpoint.leadership.access=unrestricted",
						this.container.name(), role(), RETRY_DELAY.toSeconds());
			this.startFailedAt = this.ticker.nanos();
			// The container may be half started, or about to stop itself. Stop it here,
			// so that its state is not mistaken for the application's wish
			requestStop();
		}
	}

	private void stop() {
		logger.atInfo()
			.addKeyValue("role", role())
			.log("Stopping {}, because {}", this.container.name(), reasonToStop());
		requestStop();
	}

	private void requestStop() {
		this.wasRunning = false;
		this.stopping = new ContainerStop(this.container, this.workLease, this.ticker, this.wakeUp);
		this.stopping.request();
	}

	private String reasonToStop() {
		if (!this.wanted || this.closed) {
			return "the application asked for it";
		}
		return this.workLease.isHeld() ? "this instance is giving up role '" + role() + "'"
				: "this instance does not lead role '" + role() + "'";
	}

	/**
	 * Returns a share of the container's work lease for one message, or {@code null} if
	 * the container has no work lease.
	 */
	@Nullable Lease share() {
		return this.workLease.share();
	}

	/**
	 * Returns a share like {@link #share()}, but first takes a work lease if necessary. A
	 * container that the application has just started on the leader has none yet.
	 */
	@Nullable Lease enter() {
		Lease share = share();
		return (share == null && this.workLease.keep()) ? share() : share;
	}

	/**
	 * Returns whether a new message must not begin, because the instance does not lead.
	 * If so, {@link #handsBack()} returns {@code true} until the container has stopped.
	 */
	boolean refusesMessage() {
		if (this.leadership.get().isLeader()) {
			return false;
		}
		beginHandingBack();
		return true;
	}

	/**
	 * Makes all messages that fail from now on go back to the broker, and the container
	 * stop.
	 */
	void beginHandingBack() {
		this.handingBack = true;
	}

	/**
	 * Decides whether a message must go back to the broker because the role is gone. If
	 * so, the container no longer takes messages when this method returns, and the caller
	 * must keep the message from being acknowledged.
	 */
	boolean handsBack() {
		if (!requestStopIfRoleIsGone()) {
			return false;
		}
		awaitStop();
		return true;
	}

	/**
	 * Does what {@link #handsBack()} does after any listener of the role was refused.
	 * That listener may run on an event loop, which must not wait for the container.
	 */
	void callRefused() {
		if (requestStopIfRoleIsGone() && !NonBlockingMarker.isOnCurrentThread()) {
			awaitStop();
		}
	}

	private boolean requestStopIfRoleIsGone() {
		if (!this.handingBack && !this.workLease.isLost()) {
			return false;
		}
		this.handingBack = true;
		this.wakeUp.run();
		return true;
	}

	private void awaitStop() {
		// Wait for the control thread to stop the container, because a JMS connection
		// must not be stopped by the thread of its listener
		long begunAt = this.ticker.nanos();
		while (this.handingBack && this.container.takesMessages() && !this.closed
				&& this.ticker.nanos() - begunAt < ContainerStop.LIMIT.toNanos()) {
			Waits.uninterruptibly(() -> LockSupport.parkNanos(POLL.toNanos()));
		}
	}

	private String role() {
		return this.container.role();
	}

}
