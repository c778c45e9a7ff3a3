package io.quorumlock.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

import io.quorumlock.node.NameRecord;
import io.quorumlock.node.SavedValue;
import io.quorumlock.simulation.ChangingQuorum.Server;

/**
 * Checks I2 and I12 across changes of the nodes, both in what holders see and in what the
 * nodes store. It also checks that a node is in sync only if it has the state (S1), and
 * that a copy is faithful (S2). Each value is a number that rises with each save.
 */
final class SavedStateOracle {

	static final String KEY = "progress";

	private static final long LIFE_TOLERANCE = 2 * ChangingQuorum.SECOND;

	private final ChangingQuorum quorum;

	/** The last confirmed value of each name. */
	private final Map<String, Long> values = new TreeMap<>();

	/** The last granted token of each name. */
	private final Map<String, Long> tokens = new TreeMap<>();

	/** The values that were confirmed when each server was added or lost its data. */
	private final Map<Server, Map<String, Long>> owed = new HashMap<>();

	/**
	 * What was owed when each instance began to read its latest page. If the target is
	 * emptied again while the copy is on its way, the copy cannot have the values that
	 * were saved meanwhile. S1 requires them before the target is in sync.
	 */
	private final Map<SimulatedProcess, Map<Server, Map<String, Long>>> owedAtScan = new HashMap<>();

	/**
	 * Whether no message is late or lost by chance. A pass that misses a server may copy
	 * an outdated value, which no read returns without a second fault.
	 */
	private final boolean isCalm;

	/**
	 * Whether the conditions of I17 have held since the nodes were last in sync. They do
	 * not if the operator ignores the guide, or after a second fault: a node that is in
	 * sync stays silent for the store timeout while another has lost data. See
	 * guarantees.adoc#one-server.
	 */
	boolean promisesReads = true;

	long grants;

	SavedStateOracle(ChangingQuorum quorum, boolean isCalm) {
		this.quorum = quorum;
		this.isCalm = isCalm;
	}

	long value(String name) {
		return this.values.getOrDefault(name, 0L);
	}

	long token(String name) {
		return this.tokens.getOrDefault(name, 0L);
	}

	void granted(String name, long token, long before) {
		require(token > before, "I2", "%s was granted with the token %d after %d", name, token, before);
		this.tokens.merge(name, token, Math::max);
		this.grants++;
	}

	void saved(String name, long value) {
		this.values.merge(name, value, Math::max);
	}

	void read(String name, long value, long before) {
		require(value >= before || !this.promisesReads, "I17", "%d was read from %s after %d was confirmed", value,
				name, before);
	}

	/** Notes that a server is new or has lost data. */
	void lacksState(Server server) {
		this.owed.put(server, new TreeMap<>(this.values));
		server.node().onScan = () -> this.owedAtScan.put(server.node().client, Map.copyOf(this.owed));
		server.node().onCopy = (id, copy) -> requireFaithful(server, id, copy);
	}

	private void requireFaithful(Server target, String id, NameRecord.Value copy) {
		String name = id.split("/", 2)[1];
		require(name.startsWith("sim/") || name.startsWith("/"), "S2", "%s belongs to another application", name);
		require(copy.saved().compareTo(target.node().value(id).saved()) >= 0, "I12", "%s went back on %s", id, target);
		long due = this.owedAtScan.get(target.node().client).get(target).getOrDefault(name, 0L);
		require(!this.isCalm || !this.promisesReads || number(copy.saved()) >= due, "S2", "%s got %s instead of %d",
				target, copy, due);
		long shift = this.quorum.servers.stream()
			.filter((source) -> source.node().value(id).saved().equals(copy.saved()))
			.mapToLong((source) -> Math.abs(end(source, source.node().value(id)) - end(target, copy)))
			.min()
			.orElse(0);
		boolean isReplaced = this.quorum.servers.stream()
			.anyMatch((source) -> source.node().value(id).saved().compareTo(copy.saved()) > 0);
		require(isReplaced || shift <= LIFE_TOLERANCE, "S2", "The life of %s has changed by %d ns", id, shift);
	}

	private static long end(Server server, NameRecord.Value value) {
		return server.node().clock().trueTimeOfWall(value.keptUntil() * 1000);
	}

	/** Checks a server that the health shows as in sync. */
	void requireState(Server server) {
		require(server.node().votes(), "S1", "%s is in sync, but takes no part in saves", server);
		this.owed.get(server)
			.forEach((name, value) -> require(stored(server, name) >= value, "S1",
					"%s is in sync, but has %d instead of %d for %s", server, stored(server, name), value, name));
	}

	/** Checks the servers of a list in which the health shows all as in sync. */
	void requireQuorum(List<Server> listed, int needed) {
		this.values.forEach((name, value) -> require(count(listed, (each) -> stored(each, name) >= value) >= needed,
				"I12", "Fewer than %d of %s have the value %d of %s", needed, listed, value, name));
		this.tokens.forEach((name, token) -> require(
				count(listed, (each) -> each.node().name(name).highestToken() >= token) >= needed, "I2",
				"Fewer than %d of %s know the token %d of %s", needed, listed, token, name));
	}

	private static long count(List<Server> servers, Predicate<Server> condition) {
		return servers.stream().filter(condition).count();
	}

	private static long stored(Server server, String name) {
		return number(server.node().value(KEY + "/" + name).saved());
	}

	private static long number(SavedValue saved) {
		return saved.exists() ? Long.parseLong(saved.value().split(" ")[1]) : 0;
	}

	private static void require(boolean holds, String invariant, String format, Object... arguments) {
		if (!holds) {
			throw new Violation(invariant, format.formatted(arguments));
		}
	}

}
