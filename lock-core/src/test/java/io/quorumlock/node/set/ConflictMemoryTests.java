package io.quorumlock.node.set;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.quorumlock.testing.ManualTimers;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConflictMemory}, through a guard in virtual time. Each letter is a
 * node, and the test writes the entries of the old instance.
 */
class ConflictMemoryTests {

	private static final String OLD = "old/0a";

	private static final String RESTART = "a restart of this instance ends the conflict";

	private final ManualTimers timers = new ManualTimers();

	private final Map<String, FakeNodeSetRegistry> servers = new HashMap<>();

	private final Map<String, FakeNodeSetRegistry.Connection> connections = new HashMap<>();

	private final Map<String, String> refusals = new HashMap<>();

	private final Set<String> reachable = new LinkedHashSet<>();

	private NodeSetGuard guard = guard(2);

	@ParameterizedTest
	@CsvSource(textBlock = """
			# old, its quorum, new, unreadable, whether the conflict is kept
			abc,   2, cde,   c,  true
			abc,   2, cde,   '', false
			abc,   2, cde,   e,  false
			abc,   2, abd,   a,  true
			abc,   2, abd,   '', false
			abc,   3, abd,   a,  false
			a,     1, abc,   a,  true
			a,     1, abc,   b,  false
			abcde, 3, abcdf, a,  false
			abcde, 3, abcdf, ab, true
			""")
	void vanishedInstanceCountsWhileItMayHaveAQuorum(String old, int quorum, String own, String cut, boolean kept) {
		// The old instance has other addresses for the same servers
		register(OLD, quorum, old, "other-");
		start(own, "");
		cut(cut);
		expire();
		pass(600);
		assertThat(this.refusals.isEmpty()).isEqualTo(!kept);
		assertThat(this.refusals.values()).allMatch((reason) -> reason.endsWith(RESTART));
		assertThat(this.guard.nodeSet().nodes().size() >= this.guard.nodeSet().quorum()).isEqualTo(!kept);
	}

	@Test
	void nodeThatWasNeverReachedIsRecognizedByItsAddress() {
		register(OLD, 2, "abc", "");
		start("abd", "a");
		assertThat(this.refusals.get("d")).doesNotContain(RESTART);
		expire();
		pass(600);
		assertThat(this.refusals.get("d")).contains("counts until [a] can show");
	}

	@ParameterizedTest
	@CsvSource({ "c1, true", "c9, true", "c1, false", "c9, false" })
	void returnedNodeAnswersUnderAnyIdentityOnceTheOtherCouldRegister(String identity, boolean isOldGone) {
		rememberOld();
		server("c").identity = identity;
		this.reachable.add("c");
		pass(15);
		assertThat(this.guard.nodeSet().nodes()).hasSizeLessThan(2);
		if (!isOldGone) {
			server("c").entries.put(OLD, "1 2 a1@a b1@b " + identity + "@c");
		}
		pass(30);
		assertThat(String.join("", this.guard.nodeSet().names())).isEqualTo(isOldGone ? "cde" : "c");
	}

	@ParameterizedTest
	@CsvSource({ "old/0b, de", "third/0b, d" })
	void newerRegistrationOfTheSameInstanceReplacesTheRememberedOne(String id, String used) {
		rememberOld();
		register(id, 2, "de", "");
		pass(30);
		assertThat(String.join("", this.guard.nodeSet().names())).isEqualTo(used);
	}

	@Test
	void entryThatANodeOnlyRepeatsIsNotNewer() {
		register(OLD, 2, "ab", "");
		start("ab", "");
		server("a").entries.put(OLD, "1 2 a1@a b1@b c1@c");
		pass(15);
		this.reachable.add("d");
		pass(5);
		cut("a");
		pass(30);
		expire();
		pass(600);
		assertThat(this.refusals.get("d")).endsWith(RESTART);
	}

	@Test
	void deadNodeIsReplacedAsSoonAsTheOldInstanceStopsCountingIt() {
		register(OLD, 2, "abc", "");
		start("abd", "");
		assertThat(this.refusals).containsOnlyKeys("d");
		register(OLD, 2, "ab", "");
		pass(10);
		assertThat(this.refusals).isEmpty();
	}

	@Test
	void serversThatComeBackWithNewIdentitiesCostNoWait() {
		register(OLD, 2, "abc", "");
		start("abc", "");
		cut("abc");
		expire();
		letters("abc").forEach((node) -> server(node).identity = node + "9");
		this.reachable.addAll(letters("abc"));
		pass(10);
		assertThat(this.guard.nodeSet().nodes()).containsOnlyKeys("a9", "b9", "c9");
	}

	@ParameterizedTest
	@CsvSource({ "5, a", "600, bc" })
	void conflictThatWasHiddenAtTheStartIsReportedOnceItIsVisible(int seconds, String used) {
		register(OLD, 1, "a", "");
		start("abc", "a");
		pass(seconds);
		assertThat(this.guard.conflict()).isNull();
		try (RecordedLog log = new RecordedLog(NodeSetGuard.class.getName())) {
			this.reachable.add("a");
			connect();
			assertThat(log.lines()).singleElement().asString().startsWith("WARN Locks may be held twice");
		}
		assertThat(this.guard.conflict()).contains("2 of [b, c], instance old needs 1 of [a]");
		assertThat(this.guard.nodeSet().names()).containsAll(letters(used)).hasSize(2);
		expire();
		pass(90);
		assertThat(this.guard.conflict()).isNull();
	}

	@Test
	void orderOfTheFirstConnectionsCausesNoWarning() {
		register(OLD, 1, "a", "");
		start("cba", "");
		assertThat(this.guard.conflict()).isNull();
	}

	private void rememberOld() {
		register(OLD, 2, "abc", "other-");
		start("cde", "");
		cut("c");
		expire();
		pass(600);
	}

	private NodeSetGuard guard(int quorum) {
		RegisteredLockManager member = new RegisteredLockManager("shop", "new/0f", Duration.ofMinutes(1));
		return new NodeSetGuard(NodeSetGuardSettings.of(member, "1", quorum, true), this.timers);
	}

	private void start(String nodes, String unreachable) {
		this.guard = guard(nodes.length() / 2 + 1);
		letters(nodes).forEach((node) -> this.guard.list(node, node));
		this.reachable.addAll(letters(nodes));
		cut(unreachable);
		connect();
		this.guard.started();
	}

	private void register(String id, int quorum, String nodes, String prefix) {
		String entry = "1 " + quorum + nodes.replaceAll("(.)", " $11@" + prefix + "$1");
		letters(nodes).forEach((node) -> server(node).entries.put(id, entry));
	}

	private void expire() {
		this.servers.values().forEach((server) -> server.entries.remove(OLD));
	}

	private void cut(String nodes) {
		for (String node : letters(nodes)) {
			this.reachable.remove(node);
			this.refusals.remove(node);
			Optional.ofNullable(this.connections.remove(node)).ifPresent((lost) -> this.guard.lost(node, lost));
		}
	}

	private void pass(int seconds) {
		for (int i = 0; i < seconds; i += 5) {
			this.timers.advance(Duration.ofSeconds(5));
			connect();
		}
	}

	/** Tries each node that is not in use, as its connection would. */
	private void connect() {
		this.connections.values().removeIf((connection) -> connection.ended != null);
		this.refusals.clear();
		for (String node : this.reachable) {
			if (!this.connections.containsKey(node)) {
				FakeNodeSetRegistry.Connection connection = server(node).connect(this.guard);
				String refusal = server(node).join(node, this.guard, connection);
				if (refusal.isEmpty()) {
					this.connections.put(node, connection);
				}
				else {
					this.refusals.put(node, refusal);
				}
			}
		}
	}

	private FakeNodeSetRegistry server(String node) {
		return this.servers.computeIfAbsent(node, (name) -> new FakeNodeSetRegistry(name + "1"));
	}

	private static List<String> letters(String nodes) {
		return nodes.chars().mapToObj(Character::toString).toList();
	}

}
