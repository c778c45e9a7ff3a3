package io.quorumlock.node.set;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.testing.ManualTimers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link AgreementCheck}, on an instance that needs two of three nodes. */
class AgreementCheckTests {

	private final ManualTimers timers = new ManualTimers();

	private final FakeNodeSetRegistry c = new FakeNodeSetRegistry("c3");

	private final Map<String, FakeNodeSetRegistry> servers = Map.of("a", new FakeNodeSetRegistry("a1"), "b",
			new FakeNodeSetRegistry("b2"), "c", this.c);

	private final NodeSetGuard guard = new NodeSetGuard(
			NodeSetGuardSettings.of(new RegisteredLockManager("shop", "self/0f", Duration.ofMinutes(1)), "1", 2, true),
			this.timers);

	@BeforeEach
	void join() {
		this.servers.forEach((name, server) -> {
			server.listsEntries = true;
			server.join(name, this.guard);
		});
		this.guard.started();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1 2 a1@a b2@b c3@c      | true
			1 2 a1@x b2@y c3@z      | true
			1 3 a1@a b2@b c3@c      | false
			1 2 a1@a b9@b c3@c      | false
			1 2 b2@b c3@c           | false
			1 3 a1@a b2@b c3@c d4@d | false
			1x4 2 a1@a b2@b c3@c    | false
			2 whatever              | false
			""")
	void entryOnASingleNodeDecides(String entry, boolean agreed) {
		this.c.entries.put("other/0a", entry);
		assertThat(read("a", "b", "c").agreed()).isEqualTo(agreed);
		assertThat(read("a", "b", "c").instances()).extracting(RegisteredInstance::nodeSet)
			.containsExactlyInAnyOrder(this.guard.nodeSet(), PeerNodeSet.read("other/0a", entry));
	}

	@Test
	void disagreementShowsBothLists() {
		this.guard.list("d", "d");
		this.c.entries.put("other/0a", "1 3 a1@a b2@b c3@c");
		assertThat(read("a", "b", "c").disagreement()).isEqualTo("The instances differ: this instance needs "
				+ "2 of [a, b, c, d], instance other needs 3 of [a, b, c]. This instance uses only [a, b, c]");
	}

	@Test
	void nodeThatIsDownOrWasNeverReachedLeavesTheQuestionOpen() {
		this.guard.list("d", "d");
		assertThat(read("a", "b").disagreement()).endsWith("cannot read which instances use [c, d]");
		assertThat(this.c.listings).isZero();
	}

	@Test
	void failedListingLeavesTheQuestionOpen() {
		this.c.listsEntries = false;
		this.c.members.completeExceptionally(new IllegalStateException());
		assertThat(read("a", "b", "c").agreed()).isFalse();
	}

	@Test
	void emptiedNodeCountsOnlyWhenTheOthersHadTimeToRegister() {
		this.c.entries.clear();
		assertThat(read("a", "b", "c").disagreement()).contains("lost their registrations");
		this.c.join("c", this.guard);
		assertThat(read("a", "b", "c").disagreement()).contains("may not have registered on c");
		this.timers.advance(Duration.ofSeconds(2));
		assertThat(read("a", "b", "c").agreed()).isTrue();
	}

	@Test
	void nodesAreAskedOnlyOnDemandAndOnceASecond() {
		this.timers.advance(Duration.ofHours(1));
		for (int i = 0; i < 10; i++) {
			assertThat(read("a", "b", "c").agreed()).isTrue();
		}
		assertThat(this.c.listings).isOne();
		this.c.entries.put("other/0a", "1 3 a1@a b2@b c3@c");
		this.timers.advance(Duration.ofSeconds(1));
		assertThat(read("a", "b", "c").agreed()).isFalse();
	}

	private NodeSetAgreement read(String... up) {
		List<NodeHealth> nodes = Stream.of(up)
			.map((node) -> new NodeHealth(node, true, true, null, "CLOSED", ""))
			.toList();
		return this.guard.readAgreement(new QuorumHealth(2, nodes)).join();
	}

}
