package io.quorumlock.node.connection;

import java.util.Optional;

import io.quorumlock.node.NodeProblem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The state of the connection to a node. It logs when the connection is made or lost. The
 * state changes on the engine's thread only, and any thread may read it.
 */
public final class NodeLifecycle {

	private static final String CONNECTED = "connected";

	private static final String CLOSED = "closed";

	private final String node;

	private final Logger logger;

	private volatile String text = "not started";

	private volatile @Nullable NodeProblem problem;

	/** Whether the current outage has been logged. */
	private boolean toldDown;

	public NodeLifecycle(String node, Logger logger) {
		this.node = node;
		this.logger = logger;
	}

	public boolean isConnected() {
		return CONNECTED.equals(this.text);
	}

	/** Returns the state in a few words, without secrets. */
	public String text() {
		return this.text;
	}

	/** Returns why the node is not connected, if that is known. */
	public Optional<NodeProblem> problem() {
		return Optional.ofNullable(this.problem);
	}

	/** Records that the first attempt to connect has started. */
	public void connecting() {
		this.text = "connecting";
	}

	/**
	 * Records that the connection is closed for good. Later connects and disconnects are
	 * ignored.
	 */
	public void closed() {
		this.text = CLOSED;
	}

	public void connected() {
		if (this.text.equals(CLOSED)) {
			return;
		}
		this.text = CONNECTED;
		this.problem = null;
		this.toldDown = false;
		this.logger.atInfo().addKeyValue("node", this.node).log("Connected to the lock store '{}'", this.node);
	}

	/**
	 * Records that there is no usable connection. A warning is logged once for each
	 * outage.
	 */
	public void disconnected(NodeProblem reason) {
		if (this.text.equals(CLOSED)) {
			return;
		}
		this.text = reason.reason();
		this.problem = reason;
		if (!this.toldDown) {
			this.toldDown = true;
			this.logger.atWarn()
				.addKeyValue("node", this.node)
				.log("The lock store '{}' is unavailable: {}. {}This instance keeps trying to connect, and cannot "
						+ "acquire or renew locks there until it succeeds", this.node, reason.reason(), advice(reason));
		}
	}

	/** Returns advice for the problems whose reason does not show what to correct. */
	private static String advice(NodeProblem reason) {
		boolean unreachable = reason.kind() == NodeProblem.Kind.UNREACHABLE || reason.kind() == NodeProblem.Kind.SILENT;
		return unreachable ? "Check that it is running and reachable. " : "";
	}

}
