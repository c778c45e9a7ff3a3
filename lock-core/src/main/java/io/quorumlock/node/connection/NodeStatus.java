package io.quorumlock.node.connection;

import java.util.Optional;

import io.quorumlock.node.NodeProblem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The state of the connection to a node, which is logged when it changes. Read by any
 * thread, changed on the engine's thread only.
 */
public final class NodeStatus {

	private static final String CONNECTED = "connected";

	private static final String CLOSED = "closed";

	private final String node;

	private final Logger logger;

	private volatile String text = "not started";

	private volatile @Nullable NodeProblem problem;

	private boolean toldDown;

	public NodeStatus(String node, Logger logger) {
		this.node = node;
		this.logger = logger;
	}

	public boolean isConnected() {
		return CONNECTED.equals(this.text);
	}

	/** The status in a few words, without secrets. */
	public String text() {
		return this.text;
	}

	/** What keeps the node from being connected, if that is known. */
	public Optional<NodeProblem> problem() {
		return Optional.ofNullable(this.problem);
	}

	/** There was no attempt yet. */
	public void connecting() {
		this.text = "connecting";
	}

	/** The last state. */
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
		this.logger.atInfo().addKeyValue("node", this.node).log("Node {} is connected", this.node);
	}

	/** There is no usable connection. Logged once until there is one. */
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
				.log("Node {} is not connected: {}; trying again", this.node, reason.reason());
		}
	}

}
