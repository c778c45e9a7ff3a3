package io.quorumlock.spring.autoconfigure.store;

import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.time.EngineLoop;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * What the nodes of all stores share: the engine's thread, the guard and the clock. The
 * thread is started when a store first asks for it, unless a store brings its own.
 */
public final class StoreContext {

	private final NodeSetGuardSettings guardSettings;

	private final Ticker ticker;

	private @Nullable Engine engine;

	private @Nullable EngineLoop loop;

	StoreContext(NodeSetGuardSettings guardSettings, Ticker ticker) {
		this.guardSettings = guardSettings;
		this.ticker = ticker;
	}

	public NodeSetGuard guard() {
		return engine().guard();
	}

	/** Returns the engine's thread, on which the nodes deliver their answers. */
	public Timers timers() {
		return engine().timers();
	}

	public Ticker ticker() {
		return this.ticker;
	}

	/** Returns the settings for the guard that is passed to {@link #runOn}. */
	public NodeSetGuardSettings guardSettings() {
		return this.guardSettings;
	}

	/**
	 * Makes the event loop of a store the engine's thread. Only the store that connects
	 * first can do so.
	 */
	public void runOn(Timers timers, NodeSetGuard guard) {
		Assert.state(this.engine == null, "The engine already has a thread");
		this.engine = new Engine(timers, guard);
	}

	private Engine engine() {
		if (this.engine == null) {
			this.loop = new EngineLoop();
			this.engine = new Engine(this.loop, new NodeSetGuard(this.guardSettings, this.loop));
		}
		return this.engine;
	}

	void close() {
		if (this.loop != null) {
			this.loop.close();
		}
	}

	private record Engine(Timers timers, NodeSetGuard guard) {
	}

}
