package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.Roles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which of several equal instances lead which roles.
 */
@Tag("gate")
class SpreadTests {

	private static final List<String> ROLES = IntStream.range(0, 8).mapToObj((role) -> "role-" + role).toList();

	private final Cluster cluster = new Cluster(new World(5), 3);

	private final List<TestCandidate> candidates = new ArrayList<>();

	@Test
	void rolesOfTheFirstInstanceMoveToThoseThatComeLaterAndThenStay() {
		start(RoleSettings.defaults(), ROLES);
		this.cluster.pass(Duration.ofSeconds(5));
		assertThat(rolesLed()).containsExactly(8L);
		for (int i = 0; i < 3; i++) {
			start(RoleSettings.defaults(), ROLES);
			this.cluster.pass(Duration.ofSeconds(5));
		}
		assertThat(rolesLed()).as("nobody has been there for long enough").containsExactly(8L, 0L, 0L, 0L);
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(rolesLed()).containsOnly(2L);
		assertThat(grants()).isEqualTo(8 + 6);
		this.cluster.pass(Duration.ofMinutes(10));
		assertThat(grants()).isEqualTo(8 + 6);
	}

	@ParameterizedTest
	@CsvSource({ "0, 4", "0, 6", "2, 8" })
	void rolesStayOnceTheyAreSpreadAlthoughTheInstancesHaveDifferentRoles(int from, int to) {
		start(RoleSettings.defaults(), ROLES.subList(0, 7));
		IntStream.range(0, 12).forEach((role) -> this.candidates.get(0).election.campaign("own-" + role));
		this.cluster.pass(Duration.ofSeconds(5));
		start(RoleSettings.defaults(), ROLES.subList(from, to));
		this.cluster.pass(Duration.ofMinutes(3));
		long grants = grants();
		this.cluster.pass(Duration.ofMinutes(10));
		assertThat(grants()).isEqualTo(grants);
		assertThat(grants(this.candidates.get(1))).isEqualTo((to - from) / 2);
	}

	@Test
	void roleDoesNotGoRoundThreeInstancesThatEachCannotSeeOneBusyRole() {
		List<String> busy = ROLES.subList(1, 4);
		List<Lease> work = new ArrayList<>();
		for (String role : busy) {
			TestCandidate candidate = start(RoleSettings.defaults(), List.of(ROLES.get(0), role));
			this.cluster.pass(Duration.ofSeconds(5));
			work.add(candidate.election.leadership(role).enter().orElseThrow());
		}
		IntStream.range(0, 3).forEach((i) -> this.candidates.get((i + 1) % 3).election.campaign(busy.get(i)));
		this.cluster.pass(Duration.ofMinutes(3));
		long grants = grants();
		this.cluster.pass(Duration.ofMinutes(10));
		assertThat(work).allMatch(Lease::isHeld);
		assertThat(grants()).isEqualTo(grants);
	}

	@Test
	void roleMovesOnlyWhenItsWorkIsDone() {
		List<Lease> work = beginWorkAndAddAnInstance();
		this.cluster.pass(Duration.ofMinutes(10));
		assertThat(work).allMatch(Lease::isHeld);
		assertThat(rolesLed()).containsExactly(2L, 0L);
		work.get(1).close();
		this.cluster.pass(Duration.ofSeconds(10));
		assertThat(work.get(0).isHeld()).isTrue();
		assertThat(rolesLed()).containsExactly(1L, 1L);
	}

	@Test
	void continuousWorkDoesNotKeepARoleInPlace() {
		beginWorkAndAddAnInstance(QuorumLeaderElection::enterContinuous);
		this.cluster.pass(Duration.ofMinutes(3));
		assertThat(rolesLed()).containsExactly(1L, 1L);
	}

	private List<Lease> beginWorkAndAddAnInstance() {
		return beginWorkAndAddAnInstance((leadership) -> leadership.enter().orElseThrow());
	}

	private List<Lease> beginWorkAndAddAnInstance(Function<Leadership, Lease> enter) {
		List<String> roles = ROLES.subList(0, 2);
		TestCandidate first = start(RoleSettings.defaults(), roles);
		this.cluster.pass(Duration.ofSeconds(5));
		start(RoleSettings.defaults(), roles);
		return roles.stream().map(first.election::leadership).map(enter).map(Objects::requireNonNull).toList();
	}

	@Test
	void oneRoleMoreThanOthersIsNoReasonToMoveIt() {
		start(RoleSettings.defaults(), ROLES.subList(0, 1));
		this.cluster.pass(Duration.ofSeconds(5));
		start(RoleSettings.defaults(), ROLES.subList(0, 1));
		this.cluster.pass(Duration.ofMinutes(10));
		assertThat(grants()).isOne();
	}

	/** It hears and is heard, but the nodes that it reaches are too few to lead. */
	@Test
	void instanceThatReachesTooFewNodesIsGivenNoRole() {
		start(RoleSettings.defaults(), ROLES);
		this.cluster.pass(Duration.ofSeconds(5));
		TestCandidate cutOff = start(RoleSettings.defaults(), ROLES);
		cutOff.client.connections().get(0).cut(true);
		cutOff.client.connections().get(1).cut(true);
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(grants()).isEqualTo(8);
	}

	@Test
	void longestTenureGoesRound() {
		RoleSettings rotating = Roles.withPreference(RoleSettings.defaults(), 0, Duration.ZERO, Duration.ofSeconds(30),
				Duration.ofMillis(50));
		for (int i = 0; i < 4; i++) {
			start(rotating, ROLES.subList(0, 1));
		}
		this.cluster.pass(Duration.ofSeconds(125));
		assertThat(this.candidates).allSatisfy((each) -> assertThat(grants(each)).isPositive());
	}

	@Test
	void rollingUpdateMovesARoleOnce() {
		List<String> role = ROLES.subList(0, 1);
		List<TestCandidate> old = List.of(start(RoleSettings.defaults(), role), start(RoleSettings.defaults(), role),
				start(RoleSettings.defaults(), role));
		for (int update = 1; update <= 5; update++) {
			this.cluster.pass(Duration.ofMinutes(1));
			old = update(old, role);
			assertThat(grants()).isEqualTo(1 + update);
		}
	}

	/** The leader goes first, which leaves most chances to choose one that goes next. */
	private List<TestCandidate> update(List<TestCandidate> old, List<String> role) {
		List<TestCandidate> young = new ArrayList<>();
		List<TestCandidate> leaving = new ArrayList<>(old);
		leaving.sort(Comparator.comparing((each) -> !each.election.leadership(role.get(0)).isLeader()));
		for (TestCandidate each : leaving) {
			young.add(start(RoleSettings.defaults(), role));
			this.cluster.pass(Duration.ofSeconds(15));
			each.election.stop();
			this.cluster.pass(Duration.ofSeconds(1));
		}
		return young;
	}

	private TestCandidate start(RoleSettings settings, List<String> roles) {
		TestCandidate candidate = new TestCandidate(this.cluster.client(), settings);
		this.candidates.add(candidate);
		roles.forEach(candidate.election::campaign);
		return candidate;
	}

	private List<Long> rolesLed() {
		return this.candidates.stream()
			.map((each) -> ROLES.stream().filter((role) -> each.election.leadership(role).isLeader()).count())
			.toList();
	}

	private long grants() {
		return this.candidates.stream().mapToLong(SpreadTests::grants).sum();
	}

	private static long grants(TestCandidate candidate) {
		return candidate.events.stream().filter(LeadershipGranted.class::isInstance).count();
	}

}
