package io.quorumlock.spring.leader;

import io.quorumlock.spring.waits.LongWaitReporter;

import org.springframework.context.SmartLifecycle;

/**
 * Refuses new work of the leader as soon as the application begins to shut down, so that
 * the work in progress can end, and the roles can move, while the web server drains.
 * Until then, it has the long waits of the roles reported.
 */
public final class LeaderWorkShutdown implements SmartLifecycle {

	/** The lifecycle phase of this bean, which is the first phase to be stopped. */
	public static final int PHASE = SmartLifecycle.DEFAULT_PHASE;

	private final RoleCampaigns campaigns;

	private final LongWaitReporter waits;

	public LeaderWorkShutdown(RoleCampaigns campaigns, LongWaitReporter waits) {
		this.campaigns = campaigns;
		this.waits = waits;
	}

	public LongWaitReporter waits() {
		return this.waits;
	}

	@Override
	public void start() {
		this.waits.start();
	}

	@Override
	public void stop() {
		this.waits.stop();
		this.campaigns.quiesce();
	}

	@Override
	public boolean isRunning() {
		return this.waits.isRunning();
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
