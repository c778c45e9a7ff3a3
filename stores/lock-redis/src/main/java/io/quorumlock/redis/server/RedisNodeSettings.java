package io.quorumlock.redis.server;

import java.time.Duration;

import io.github.resilience4j.core.IntervalFunction;
import io.quorumlock.node.connection.ReconnectScheduler;
import io.quorumlock.time.DefaultTimes;
import io.quorumlock.validation.InvalidSettingException;
import io.quorumlock.validation.Require;

/**
 * The settings for the connection to one Redis server. Start with {@link #defaults()},
 * and change what you need with the {@code with} methods.
 *
 * @param maxClockSkew how far the clock of an instance may be ahead of the server's
 * clock. The server refuses fencing tokens that are further ahead
 * @param failover whether the server may fail over to a replica, or belong to a Redis
 * Cluster
 * @param replicas how many replicas must confirm a grant before it counts
 * @param parts the number of hash slots of a Redis Cluster over which the locks are
 * spread by their names. It must be the same for all instances
 * @param handshakeTimeout how long a new connection may take to become usable. After a
 * failed attempt, a server without failover gets as long as the answer timeout
 * ({@code silence}) if that is longer
 * @param nodeTimeout how long to wait for an answer. If a connection that was idle takes
 * longer, it is replaced, unless it answers in the meantime
 * @param silence the answer timeout, which is how long a connection may leave requests
 * unanswered before it is closed
 * @param reconnectInitial the pause before the first attempt to reconnect
 * @param reconnectMax the longest pause between two attempts to reconnect
 * @param rollCall whether to take part in the roll call, which ends the quarantine of a
 * restarted server as soon as all instances have registered their locks again
 */
public record RedisNodeSettings(Duration maxClockSkew, boolean failover, int replicas, int parts,
		Duration handshakeTimeout, Duration nodeTimeout, Duration silence, Duration reconnectInitial,
		Duration reconnectMax, boolean rollCall) {

	/** The maximum number of parts. Each part has its own connections. */
	public static final int MOST_PARTS = 64;

	/**
	 * Creates the settings.
	 * @throws IllegalArgumentException if a value is out of range
	 */
	public RedisNodeSettings {
		Require.notNegative("maxClockSkew", maxClockSkew);
		if (replicas < 0) {
			throw new InvalidSettingException("replicas", replicas, "it is negative",
					"Set '0', or how many replicas the server has");
		}
		if (parts < 1 || parts > MOST_PARTS) {
			throw new InvalidSettingException("parts", parts, "it must be from 1 to " + MOST_PARTS,
					"Set '1', or a few for each shard of a Redis Cluster");
		}
		Require.positive("handshakeTimeout", handshakeTimeout);
		Require.positive("nodeTimeout", nodeTimeout);
		Require.positive("silence", silence);
		Require.positive("reconnectInitial", reconnectInitial);
		Require.atLeast("reconnectMax", reconnectMax, "reconnectInitial", reconnectInitial);
	}

	/**
	 * Creates settings that take part in the roll call.
	 * @param maxClockSkew how far the clock of an instance may be ahead of the server's
	 * clock
	 * @param failover whether the server may fail over to a replica
	 * @param replicas how many replicas must confirm a grant before it counts
	 * @param parts the number of hash slots over which the locks are spread
	 * @param handshakeTimeout how long a new connection may take to become usable
	 * @param nodeTimeout how long to wait for an answer
	 * @param silence the answer timeout, which is how long a connection may leave
	 * requests unanswered
	 * @param reconnectInitial the pause before the first attempt to reconnect
	 * @param reconnectMax the longest pause between two attempts to reconnect
	 * @throws IllegalArgumentException if a value is out of range
	 */
	public RedisNodeSettings(Duration maxClockSkew, boolean failover, int replicas, int parts,
			Duration handshakeTimeout, Duration nodeTimeout, Duration silence, Duration reconnectInitial,
			Duration reconnectMax) {
		this(maxClockSkew, failover, replicas, parts, handshakeTimeout, nodeTimeout, silence, reconnectInitial,
				reconnectMax, true);
	}

	/**
	 * Returns the default settings, which allow one hour of clock skew and no failover,
	 * and take part in the roll call.
	 * @return the settings
	 */
	public static RedisNodeSettings defaults() {
		return new RedisNodeSettings(DefaultTimes.MAX_CLOCK_SKEW, false, 0, 1, Duration.ofSeconds(2),
				DefaultTimes.NODE_TIMEOUT_IN_MEMORY, Duration.ofSeconds(5), DefaultTimes.FIRST_RECONNECT_PAUSE,
				DefaultTimes.LONGEST_RECONNECT_PAUSE);
	}

	/**
	 * Returns a copy with the given maximum clock skew.
	 * @param maxClockSkew how far the clock of an instance may be ahead of the server's
	 * clock
	 * @return the new settings
	 */
	public RedisNodeSettings withMaxClockSkew(Duration maxClockSkew) {
		return new RedisNodeSettings(maxClockSkew, this.failover, this.replicas, this.parts, this.handshakeTimeout,
				this.nodeTimeout, this.silence, this.reconnectInitial, this.reconnectMax, this.rollCall);
	}

	/**
	 * Returns a copy for a server that has replicas.
	 * <p>
	 * A failover can let two instances hold the same lock. The new master may not know
	 * the latest grants, and a former master that is merely cut off may continue to grant
	 * locks for a while.
	 * @param failover whether to accept a server that may fail over to a replica, as with
	 * Sentinel, a managed Redis or a Redis Cluster
	 * @param replicas how many replicas must confirm a grant before it counts. If all
	 * replicas must confirm, a failover loses no lock
	 * @return the new settings
	 */
	public RedisNodeSettings withFailover(boolean failover, int replicas) {
		return new RedisNodeSettings(this.maxClockSkew, failover, replicas, this.parts, this.handshakeTimeout,
				this.nodeTimeout, this.silence, this.reconnectInitial, this.reconnectMax, this.rollCall);
	}

	/**
	 * Returns a copy that spreads the locks over the members of a Redis Cluster.
	 * @param parts the number of hash slots over which the locks are spread by their
	 * names. It must be the same for all instances
	 * @return the new settings
	 */
	public RedisNodeSettings withParts(int parts) {
		return new RedisNodeSettings(this.maxClockSkew, this.failover, this.replicas, parts, this.handshakeTimeout,
				this.nodeTimeout, this.silence, this.reconnectInitial, this.reconnectMax, this.rollCall);
	}

	/**
	 * Returns a copy with the given handshake timeout and answer timeout.
	 * @param handshakeTimeout how long a new connection may take to become usable
	 * @param silence the answer timeout, which is how long a connection may leave
	 * requests unanswered before it is closed
	 * @return the new settings
	 */
	public RedisNodeSettings withPatience(Duration handshakeTimeout, Duration silence) {
		return new RedisNodeSettings(this.maxClockSkew, this.failover, this.replicas, this.parts, handshakeTimeout,
				this.nodeTimeout, silence, this.reconnectInitial, this.reconnectMax, this.rollCall);
	}

	/**
	 * Returns a copy with the given timeout for answers.
	 * @param nodeTimeout how long to wait for an answer
	 * @return the new settings
	 */
	public RedisNodeSettings withNodeTimeout(Duration nodeTimeout) {
		return new RedisNodeSettings(this.maxClockSkew, this.failover, this.replicas, this.parts, this.handshakeTimeout,
				nodeTimeout, this.silence, this.reconnectInitial, this.reconnectMax, this.rollCall);
	}

	/**
	 * Returns a copy that takes part in the roll call, or does not. Without the roll
	 * call, the quarantine of a server always lasts for the whole restart guard, for all
	 * instances that use the server.
	 * @param rollCall whether to take part
	 * @return the new settings
	 */
	public RedisNodeSettings withRollCall(boolean rollCall) {
		return new RedisNodeSettings(this.maxClockSkew, this.failover, this.replicas, this.parts, this.handshakeTimeout,
				this.nodeTimeout, this.silence, this.reconnectInitial, this.reconnectMax, rollCall);
	}

	/**
	 * Returns whether connections with these settings take part in the roll call. They do
	 * not if the locks are spread over several parts, because each part can lose its data
	 * by itself, whereas an instance keeps one membership view for the whole cluster.
	 * @return {@code true} if the roll call is switched on and there is only one part
	 */
	public boolean callsRoll() {
		return this.rollCall && this.parts == 1;
	}

	/**
	 * Returns the pauses between attempts to reconnect. They grow exponentially, and are
	 * randomized so that not all clients return to a server at the same instant. This
	 * method is internal and may change in any version.
	 * @return the pause for each attempt
	 * @hidden
	 */
	public IntervalFunction reconnectPauses() {
		return ReconnectScheduler.pauses(this.reconnectInitial, this.reconnectMax);
	}

}
