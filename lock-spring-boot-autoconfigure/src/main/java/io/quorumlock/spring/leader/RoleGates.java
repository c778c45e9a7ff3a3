package io.quorumlock.spring.leader;

import org.springframework.context.SmartLifecycle;

/**
 * Refuses new work of the leader once the application begins to shut down. So work that
 * is under way can end while the web server drains.
 */
public final class RoleGates implements SmartLifecycle {

	/** The phase to stop in: the first one. */
	public static final int PHASE = SmartLifecycle.DEFAULT_PHASE;

	private final RoleCampaigns campaigns;

	private volatile boolean running;

	public RoleGates(RoleCampaigns campaigns) {
		this.campaigns = campaigns;
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		this.campaigns.quiesce();
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
