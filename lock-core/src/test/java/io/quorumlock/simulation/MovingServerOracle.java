package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.lease.VoteAccess;
import io.quorumlock.simulation.NamedQuorum.Instance;
import io.quorumlock.simulation.NamedQuorum.Server;

/**
 * Checks a {@link NamedQuorum}:
 * <ul>
 * <li>I1: no two leases on one name are held.
 * <li>I2: the tokens of a name rise.
 * <li>I16: no lease is won with the vote of one process while another lease counts the
 * vote with which it was won from another process, as the same node.
 * <li>M1: nothing is copied to a server while a running instance stays on another one.
 * </ul>
 */
final class MovingServerOracle {

	private final NamedQuorum fleet;

	private final List<Holding> holdings = new ArrayList<>();

	/** The token of the last holder of each lock. */
	private final Map<LockName, Long> tokens = new HashMap<>();

	/** Since when each instance has been running without a fault. */
	private final Map<Instance, Long> calmSince = new HashMap<>();

	long grants;

	MovingServerOracle(NamedQuorum fleet) {
		this.fleet = fleet;
		fleet.onServer = (server) -> server.node.onCopy = (id, value) -> copied(server);
	}

	void granted(Instance instance, Lease lease) {
		this.grants++;
		this.holdings.removeIf((each) -> !each.isHeld());
		long now = this.fleet.world.now();
		Holding won = new Holding(instance, lease, now, votes(instance, lease, now));
		for (Holding other : this.holdings) {
			if (lacksWitness(instance, other.instance())) {
				continue;
			}
			if (other.lease().lock().equals(lease.lock())) {
				throw new Violation("I1", "%s and %s both hold %s".formatted(other, won, lease.lock()));
			}
			for (RedisProcess counted : votes(other.instance(), other.lease(), other.wonAt())) {
				if (other.wonWith().contains(counted)
						&& won.wonWith().stream().anyMatch((vote) -> differ(vote, counted))) {
					throw new Violation("I16", "%s has won while %s counts %s".formatted(won, other, counted));
				}
			}
		}
		Long former = this.tokens.put(lease.lock(), lease.fencingToken().value());
		if (former != null && former >= lease.fencingToken().value()) {
			throw new Violation("I2", "%s has won %s after the token %d".formatted(won, lease, former));
		}
		this.holdings.add(won);
	}

	/**
	 * Returns whether two instances use different servers for a node, and read no server
	 * in common (guarantees.adoc#one-name). That happens if a connection is reset while
	 * the other instance is cut off from the remaining node.
	 */
	private static boolean lacksWitness(Instance one, Instance other) {
		boolean differs = false;
		for (int node = 0; node < one.connections().size(); node++) {
			NamedConnection first = one.connections().get(node);
			NamedConnection second = other.connections().get(node);
			if (first.server == second.server && first.isRead() && second.isRead()) {
				return false;
			}
			differs |= first.server != second.server && first.connected() && second.connected();
		}
		return differs;
	}

	private static boolean differ(RedisProcess one, RedisProcess other) {
		return one.identity().equals(other.identity()) && !one.equals(other);
	}

	/**
	 * Leaves out the votes from after a move, also from a move back. A holder registers
	 * its locks there at once, and guarantees.adoc#one-name speaks of new grants.
	 */
	private static List<RedisProcess> votes(Instance instance, Lease lease, long wonAt) {
		List<RedisProcess> votes = new ArrayList<>();
		for (int node = 0; node < instance.connections().size(); node++) {
			NamedConnection connection = instance.connections().get(node);
			VoteAccess.sessions(lease, node)
				.filter((session) -> !connection.hasMovedBefore(session, wonAt))
				.map(connection::processOf)
				.forEach(votes::add);
		}
		return votes;
	}

	/** Notes that an instance is paused, or is slow, until the given time. */
	void disturbed(Instance instance, long until) {
		this.calmSince.merge(instance, until, Math::max);
	}

	/**
	 * Returns whether an instance has been on a server for so long that all must know.
	 * The others cannot hear of an instance that is paused (guarantees.adoc#one-name).
	 */
	boolean stays(Instance instance, int node) {
		long since = Math.max(instance.connections().get(node).connectedAt, this.calmSince.getOrDefault(instance, 0L));
		return instance.connections().get(node).connected()
				&& this.fleet.world.now() - since > this.fleet.guard.toNanos();
	}

	private void copied(Server server) {
		for (int node = 0; node < this.fleet.addresses.size(); node++) {
			int index = node;
			List<Instance> all = this.fleet.instances;
			if (all.stream()
				.anyMatch((each) -> each.process() == server.node.client
						&& each.connections().get(index).server == server)) {
				for (Instance other : all) {
					if (stays(other, node) && other.connections().get(node).server != server) {
						throw new Violation("M1", "%s has copied to %s, while %s stays on another server"
							.formatted(server.node.client, server.run(), other.process()));
					}
				}
			}
		}
	}

	private record Holding(Instance instance, Lease lease, long wonAt, List<RedisProcess> wonWith) {

		/** A holder goes on working after its lock manager has shut down. */
		boolean isHeld() {
			return EngineAccess.wouldBeHeld(this.lease, this.instance.process().clock());
		}

		@Override
		public String toString() {
			return this.instance.process() + " with " + this.wonWith.stream().map(RedisProcess::run).toList();
		}

	}

}
