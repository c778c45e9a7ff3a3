package io.quorumlock.node.set;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.testing.ManualTimers;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which nodes an instance may use beside others.
 */
class NodeSetGuardTests {

	private static final Duration LIFETIME = Duration.ofMinutes(1);

	private final ManualTimers timers = new ManualTimers();

	private final FakeNodeSetRegistry a = new FakeNodeSetRegistry("a1");

	private final FakeNodeSetRegistry b = new FakeNodeSetRegistry("b2");

	private final FakeNodeSetRegistry c = new FakeNodeSetRegistry("c3");

	private final FakeNodeSetRegistry d = new FakeNodeSetRegistry("d4");

	private final FakeNodeSetRegistry e = new FakeNodeSetRegistry("e5");

	private final NodeSetGuard old = member("old", 2);

	private NodeSetGuard member(String id, int quorum) {
		return member(id, quorum, true);
	}

	private NodeSetGuard member(String id, int quorum, boolean refuses) {
		return new NodeSetGuard(settings(id, quorum, LIFETIME, refuses), this.timers);
	}

	private static NodeSetGuardSettings settings(String id, int quorum, Duration lifetime, boolean refuses) {
		return NodeSetGuardSettings.of(new RegisteredLockManager("shop", id + "/0f", lifetime), "1", quorum, refuses);
	}

	private void oldIsThere() {
		assertThat(this.a.join("a", this.old)).isEmpty();
		assertThat(this.b.join("b", this.old)).isEmpty();
		assertThat(this.c.join("c", this.old)).isEmpty();
	}

	private void oldLeaves() {
		this.old.release("a");
		this.old.release("b");
		this.old.release("c");
	}

	private void lifetimePasses() {
		this.timers.advance(LIFETIME.multipliedBy(2));
	}

	@Test
	void instancesWithTheSameNodesUseThem() {
		oldIsThere();
		NodeSetGuard other = member("new", 2);
		assertThat(this.c.join("10.0.0.3", other)).isEmpty();
		assertThat(this.b.join("10.0.0.2", other)).isEmpty();
		assertThat(this.a.join("10.0.0.1", other)).isEmpty();
		assertThat(this.a.entries.values()).containsExactlyInAnyOrder("1 2 a1@a b2@b c3@c",
				"1 2 a1@10.0.0.1 b2@10.0.0.2 c3@10.0.0.3");
		assertThat(this.b.entries).isEqualTo(this.a.entries);
	}

	@Test
	void nodeInPlaceOfAnotherIsUsedOnceThoseWithTheOtherAreGone() {
		oldIsThere();
		NodeSetGuard other = member("new", 2);
		assertThat(this.a.join("a", other)).isEmpty();
		assertThat(this.b.join("b", other)).isEmpty();
		assertThat(this.d.join("d", other)).isEqualTo("the server answers, but is not used until the instances agree: "
				+ "this instance needs 2 of [a, b, d], instance old needs 2 of [a, b, c]. If you are replacing a dead "
				+ "server, let the deployment finish, and this ends by itself. A running server has to be replaced "
				+ "in two deployments, as the page 'The Redis quorum' of the reference describes");
		assertThat(this.d.entries).isEmpty();
		assertThat(this.a.entries.values()).contains("1 2 a1@a b2@b");
		oldLeaves();
		this.d.join("d", other);
		assertThat(this.d.join("d", other)).isEmpty();
		assertThat(this.a.entries.values()).containsExactly("1 2 a1@a b2@b d4@d");
	}

	@Test
	void otherServerAtTheSameAddressIsNotBlamedOnTheList() {
		oldIsThere();
		NodeSetGuard other = member("new", 2);
		assertThat(this.a.join("a", other)).isEmpty();
		assertThat(this.b.join("b", other)).isEmpty();
		assertThat(this.d.join("c", other)).contains("instance old also needs 2 of [a, b, c], but knows another server")
			.doesNotContain("lock.nodes");
	}

	@Test
	void nodesAreAddedAsFarAsQuorumsOverlap() {
		oldIsThere();
		NodeSetGuard other = member("new", 3);
		for (FakeNodeSetRegistry each : new FakeNodeSetRegistry[] { this.a, this.b, this.c, this.d }) {
			assertThat(each.join("node-" + each.hashCode(), other)).isEmpty();
		}
		assertThat(this.e.join("e", other)).contains("3 of", "2 of [a, b, c]");
	}

	@Test
	void newInstanceGivesUpNodesThatConflictWithTheOldOne() {
		oldIsThere();
		NodeSetGuard other = member("new", 2);
		FakeNodeSetRegistry.Connection onD = this.d.connect(other);
		FakeNodeSetRegistry.Connection onE = this.e.connect(other);
		assertThat(this.d.join("d", other, onD)).isEmpty();
		assertThat(this.e.join("e", other, onE)).isEmpty();
		assertThat(this.c.join("c", other)).isEmpty();
		assertThat(onE.ended).contains("until the instances agree: this instance needs 2 of [c, d, e]");
		assertThat(onD.ended).isEqualTo(onE.ended);
		assertThat(this.d.entries).isEmpty();
		assertThat(this.c.entries.values()).contains("1 2 c3@c");
		assertThat(this.e.join("e", other)).contains("this instance needs 2 of [c, d, e]");
	}

	@Test
	void nodesThatOthersUseComeFirst() {
		oldIsThere();
		NodeSetGuard other = member("new", 2);
		assertThat(this.d.join("d", other)).isEmpty();
		lifetimePasses();
		assertThat(this.a.join("a", other)).isEmpty();
		assertThat(this.d.join("d", other)).contains("instance old");
		assertThat(this.b.join("b", other)).isEmpty();
	}

	@Test
	void instanceThatRanElsewhereForLongWarnsAndKeepsItsNodes() {
		oldIsThere();
		NodeSetGuard other = member("new", 2);
		FakeNodeSetRegistry.Connection onE = this.e.connect(other);
		this.d.join("d", other);
		this.e.join("e", other, onE);
		lifetimePasses();
		try (RecordedLog log = new RecordedLog(NodeSetGuard.class.getName())) {
			assertThat(this.c.join("c", other)).contains("2 of [c, d, e]");
			assertThat(log.lines()).anyMatch((line) -> line
				.startsWith("WARN Locks may be held twice: this instance needs 2 of [d, e], instance old"));
		}
		assertThat(onE.ended).isNull();
	}

	@Test
	void instanceThatRunsKeepsItsNodes() {
		oldIsThere();
		lifetimePasses();
		try (RecordedLog log = new RecordedLog(NodeSetGuard.class.getName())) {
			NodeSetGuard careless = member("careless", 2, false);
			assertThat(this.c.join("c", careless)).isEmpty();
			assertThat(this.d.join("d", careless)).isEmpty();
			lifetimePasses();
			assertThat(log.lines()).hasSize(2)
				.allMatch((line) -> line.startsWith("WARN Locks may be held twice: this instance needs 2 of ["));
		}
		assertThat(this.c.entries).hasSize(2);
		FakeNodeSetRegistry.Connection again = this.c.connect(this.old);
		assertThat(this.c.join("c", this.old, again)).isEmpty();
		assertThat(again.ended).isNull();
	}

	@Test
	void lostNodeCountsForItsLifetime() {
		oldIsThere();
		FakeNodeSetRegistry.Connection call = this.c.connect(this.old);
		this.c.join("c", this.old, call);
		this.old.lost("c", this.c.connect(this.old));
		this.old.lost("c", call);
		this.timers.advance(LIFETIME);
		NodeSetGuard other = member("new", 2);
		this.a.join("a", other);
		this.b.join("b", other);
		assertThat(this.d.join("d", other)).contains("instance old");
		lifetimePasses();
		assertThat(this.a.entries.values()).contains("1 2 a1@a b2@b");
		assertThat(this.d.join("d", other)).isEmpty();
		FakeNodeSetRegistry.Connection again = this.c.connect(this.old);
		this.c.join("c", this.old, again);
		assertThat(again.ended).contains("instance new");
	}

	@Test
	void nodeThatForgotItsIdentityIsGivenItAgain() {
		oldIsThere();
		this.c.identity = null;
		this.c.entries.clear();
		assertThat(this.c.join("c", this.old)).isEmpty();
		assertThat(this.c.identity).isEqualTo("c3");
		this.b.identity = null;
		this.b.entries.clear();
		this.timers.advance(LIFETIME);
		assertThat(this.b.identity).isEqualTo("b2");
		assertThat(this.b.entries).hasSize(1);
	}

	@Test
	void otherIdentityTakesThePlaceOfTheFormer() {
		oldIsThere();
		NodeSetGuard other = member("other", 2);
		this.a.join("a", other);
		this.b.join("b", other);
		this.c.join("c", other);
		this.timers.advance(Duration.ofSeconds(15));
		this.c.identity = "c9";
		this.c.entries.clear();
		assertThat(this.c.join("c", this.old)).contains("2 of [a, b, c]");
		assertThat(this.a.entries.values()).contains("1 2 a1@a b2@b");
		// Each attempt hears what the other one has said since
		for (int i = 0; i < 2; i++) {
			this.c.join("c", other);
			this.c.join("c", this.old);
		}
		assertThat(this.c.join("c", this.old)).isEmpty();
		assertThat(this.c.join("c", other)).isEmpty();
		assertThat(this.a.entries.values()).containsExactly("1 2 a1@a b2@b c9@c", "1 2 a1@a b2@b c9@c");
		this.b.identity = "b9";
		lifetimePasses();
		assertThat(this.a.entries.values()).containsOnly("1 2 a1@a b9@b c9@c");
	}

	@Test
	void otherFormatIsRefusedEverywhere() {
		this.a.entries.put("later/0f", "2 of whatever kind");
		FakeNodeSetRegistry.Connection onB = this.b.connect(this.old);
		assertThat(this.b.join("b", this.old, onB)).isEmpty();
		assertThat(this.a.join("a", this.old)).isEqualTo("not used until instance later is gone: instance later keeps "
				+ "the same locks in format 2, this one in format 1, and neither sees those of the other; stop all "
				+ "instances of one version or setting before you start the other. On Redis, the format also depends "
				+ "on lock.parts");
		assertThat(onB.ended).contains("format 2");
		assertThat(this.b.join("b", this.old)).contains("format 2");
		this.a.entries.clear();
		assertThat(this.a.join("a", this.old)).isEmpty();
		assertThat(this.b.join("b", this.old)).isEmpty();
	}

	@Test
	void copyOfAnotherNodeIsRefused() {
		this.b.identity = "a1";
		assertThat(this.a.join("a", this.old)).isEmpty();
		assertThat(this.b.join("b", this.old))
			.startsWith("it has the identity of a, so it is listed twice or its data is a copy")
			.endsWith("remove one of the two from lock.nodes");
	}

	@Test
	void ifTwoInstancesAddConflictingNodesAtOnceOneDropsItsNode() {
		this.a.join("a", this.old);
		this.b.join("b", this.old);
		NodeSetGuard other = member("new", 2);
		this.a.join("a", other);
		this.b.join("b", other);
		this.d.afterRegister = () -> assertThat(this.c.join("c", this.old)).isEmpty();
		FakeNodeSetRegistry.Connection onD = this.d.connect(other);
		this.d.join("d", other, onD);
		assertThat(onD.ended).contains("instance old needs 2 of [a, b, c]");
		assertThat(this.d.entries).isEmpty();
	}

	@Test
	void longLeasesDoNotMakeAnInstanceSayLessOften() {
		NodeSetGuard patient = new NodeSetGuard(settings("patient", 2, Duration.ofHours(9), true), this.timers);
		FakeNodeSetRegistry.Connection call = this.b.connect(patient);
		this.a.join("a", patient);
		this.b.join("b", patient, call);
		patient.lost("b", call);
		this.a.entries.clear();
		this.timers.advance(Duration.ofSeconds(15));
		assertThat(this.a.entries).hasSize(1);
		this.timers.advance(Duration.ofHours(8));
		assertThat(this.a.entries.values()).containsExactly("1 2 a1@a b2@b");
		this.timers.advance(Duration.ofHours(2));
		assertThat(this.a.entries.values()).containsExactly("1 2 a1@a");
	}

	@Test
	void nothingIsLeftOfAnInstanceThatLeft() {
		oldIsThere();
		assertThat(this.timers.pending()).isEqualTo(1);
		oldLeaves();
		assertThat(this.timers.pending()).isZero();
		assertThat(this.a.entries).isEmpty();
		assertThat(this.c.entries).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1 1 db@datasource         | true
			1 2 b2@b c3@c db@database | true
			1 2 a1@a db@datasource    | false
			1 1 a1@another-name       | false
			1 2 b2@b                  | false
			""")
	void instanceInAnotherStoreIsAConflictIfItCanWinThere(String entry, boolean isConflict) {
		List<PeerNodeSet> seen = new ArrayList<>(List.of(PeerNodeSet.read("far/0f", entry).foundElsewhere()));
		NodeSetGuard guard = new NodeSetGuard(settings("new", 1, LIFETIME, true).withOtherStores(() -> seen, true),
				this.timers);
		assertThat(this.a.join("a", guard).startsWith("not used until instance far is gone")).isEqualTo(isConflict);
		seen.clear();
		assertThat(this.a.join("a", guard)).isEmpty();
	}

	@Test
	void stepsBackIfTheInstanceThatItWaitedForWasNotGone() {
		PeerNodeSet far = PeerNodeSet.read("far/0f", "1 1 db@datasource").foundElsewhere();
		List<PeerNodeSet> seen = new ArrayList<>(List.of(far));
		NodeSetGuard guard = new NodeSetGuard(settings("new", 1, LIFETIME, true).withOtherStores(() -> seen, true),
				this.timers);
		assertThat(this.a.join("a", guard)).isNotEmpty();
		seen.clear();
		FakeNodeSetRegistry.Connection onA = this.a.connect(guard);
		assertThat(this.a.join("a", guard, onA)).isEmpty();
		seen.add(far);
		guard.compare();
		assertThat(onA.ended).startsWith("not used until instance far is gone");
	}

}
