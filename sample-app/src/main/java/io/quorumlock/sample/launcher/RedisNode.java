package io.quorumlock.sample.launcher;

import java.util.List;

import io.quorumlock.sample.control.NodeAction;
import io.quorumlock.sample.control.ProcessState;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.UnsupportedPlatformException;

/**
 * A Redis server.
 */
final class RedisNode extends Node {

	private final RedisServer server;

	private ProcessState state = ProcessState.RUNNING;

	RedisNode(String name, int port) {
		super(name, List.of(NodeAction.STOP, NodeAction.PAUSE, NodeAction.RESUME, NodeAction.RESTART, NodeAction.WIPE));
		try {
			this.server = RedisServer.startOn(port);
		}
		catch (UnsupportedPlatformException ex) {
			// Another port would not help
			throw ex;
		}
		catch (IllegalStateException ex) {
			throw new LaunchException("Redis did not start on port %d, see property '%s': %s".formatted(port,
					LauncherSettings.REDIS_PORT, ex.getMessage()), ex);
		}
	}

	@Override
	String address() {
		return "127.0.0.1:" + this.server.port();
	}

	@Override
	synchronized long pid() {
		return this.server.pid();
	}

	// The process may have been ended by hand
	@Override
	synchronized ProcessState state() {
		return this.server.isRunning() ? this.state : ProcessState.STOPPED;
	}

	@Override
	void carryOut(NodeAction action) {
		switch (action) {
			case STOP -> this.server.kill();
			case PAUSE -> this.server.pause();
			case RESUME -> this.server.resume();
			case RESTART -> this.server.restart();
			case WIPE -> this.server.flushAll();
			default -> throw new IllegalStateException("Redis knows no " + action);
		}
		this.state = (action == NodeAction.PAUSE) ? ProcessState.PAUSED : ProcessState.RUNNING;
	}

	@Override
	public synchronized void close() {
		this.server.close();
	}

}
