package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.election.Candidate;
import io.quorumlock.election.CommandResult;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.command.Delivery;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedCommandStore;
import io.quorumlock.simulation.SimulatedConnection;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.Roles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Commands and preferences on a store that passes no messages, in virtual time and with
 * the default settings of a database.
 */
class WithoutMessagesTests {

	private static final Duration COMMAND_LIMIT = Duration.ofSeconds(15);

	private static final Duration STEP = Duration.ofMillis(50);

	private static final RoleSettings USUAL = Roles.withLease(RoleSettings.defaults(), null, Duration.ofSeconds(5));

	private static final RoleSettings PREFERRED = Roles.withPreference(USUAL, 10, USUAL.minTenure(), null,
			USUAL.standBack());

	private final Cluster cluster = new Cluster(new World(7), 1);

	private final SimulatedCommandStore store = new SimulatedCommandStore(this.cluster.world());

	@ParameterizedTest(name = "leader polls: {0}, follower polls: {1}")
	@CsvSource({ "true, true", "true, false", "false, true" })
	void stepDownAndTransferReachTheLeaderAtAnyMoment(boolean leaderPolls, boolean followerPolls) {
		TestCandidate first = campaigning(USUAL, leaderPolls);
		TestCandidate second = campaigning(USUAL, followerPolls);
		TestCandidate third = campaigning(USUAL, followerPolls);
		for (int round = 0; round < 40; round++) {
			this.cluster.pass(Duration.ofMillis(15_000 + 777L * round));
			TestCandidate to = (round % 2 == 0) ? second : third;
			assertThat(command(second, LeadershipCommand.Transfer.to(to.id()))).isEqualTo(CommandResult.FORWARDED);
			within(COMMAND_LIMIT, () -> !first.leads() && (second.leads() || third.leads()));
			assertThat(to.leads()).as("transfer %d", round).isTrue();
			assertThat(to.last(LeadershipGranted.class).cause()).isEqualTo(GrantCause.HANDOFF);
			this.cluster.pass(Duration.ofSeconds(15));
			assertThat(command(first, LeadershipCommand.StepDown.now())).isEqualTo(CommandResult.FORWARDED);
			within(COMMAND_LIMIT, () -> !to.leads());
			this.cluster.pass(Duration.ofSeconds(15));
			assertThat(to.leads()).isFalse();
			command(first, LeadershipCommand.Transfer.to(first.id()));
			within(COMMAND_LIMIT, first::leads);
		}
	}

	@ParameterizedTest(name = "first polls: {0}")
	@ValueSource(booleans = { true, false })
	void roleThatWasGivenUpGoesToTheOtherInstanceEvenWithoutACooldown(boolean firstPolls) {
		TestCandidate leader = campaigning(USUAL, firstPolls);
		TestCandidate follower = campaigning(USUAL, true);
		for (int round = 0; round < 100; round++) {
			Duration cooldown = (round % 4 < 2) ? null : Duration.ZERO;
			assertThat(command(leader, new LeadershipCommand.StepDown(null, cooldown, null)))
				.isEqualTo(CommandResult.DONE);
			within(Duration.ofSeconds(9), follower::leads);
			this.cluster.pass(Duration.ofMillis(1100 + 70L * round));
			TestCandidate former = leader;
			leader = follower;
			follower = former;
		}
	}

	@Test
	void roleThatWasGivenUpRightAfterATransferGoesBackToTheFormerLeader() {
		TestCandidate first = campaigning(USUAL, true);
		TestCandidate second = campaigning(USUAL, true);
		for (int round = 0; round < 100; round++) {
			assertThat(command(first, LeadershipCommand.Transfer.to(second.id()))).isEqualTo(CommandResult.DONE);
			within(Duration.ofSeconds(6), second::leads);
			this.cluster.pass(Duration.ofMillis(50L * round));
			command(second, LeadershipCommand.StepDown.now());
			within(Duration.ofSeconds(6), first::leads);
			this.cluster.pass(Duration.ofSeconds(10));
		}
	}

	@Test
	void roleOfADeadSuccessorGoesToAThirdInstance() {
		TestCandidate leader = campaigning(USUAL, true);
		TestCandidate third = campaigning(USUAL, true);
		for (int round = 0; round < 20; round++) {
			TestCandidate dead = campaigning(USUAL, true);
			dead.client.process().kill();
			assertThat(command(leader, LeadershipCommand.Transfer.to(dead.id()))).isEqualTo(CommandResult.DONE);
			within(Duration.ofSeconds(16), third::leads);
			this.cluster.pass(Duration.ofSeconds(10));
			TestCandidate former = leader;
			leader = third;
			third = former;
		}
	}

	@Test
	void roleComesBackIfNobodyElseTakesIt() {
		TestCandidate alone = campaigning(USUAL, true);
		command(alone, LeadershipCommand.StepDown.now());
		within(Duration.ofSeconds(9), alone::leads);
	}

	@ParameterizedTest(name = "leader polls: {0}, preferred instance polls: {1}")
	@CsvSource({ "true, true", "true, false", "false, true" })
	void preferredInstanceGetsItsRoleWithinAMinuteAndKeepsIt(boolean leaderPolls, boolean preferredPolls) {
		TestCandidate usual = campaigning(USUAL, leaderPolls);
		TestCandidate preferred = campaigning(PREFERRED, preferredPolls);
		within(Duration.ofMinutes(1), preferred::leads);
		assertThat(usual.last(LeadershipRevoked.class).cause()).isEqualTo(RevokeCause.PREEMPTED);
		this.cluster.pass(USUAL.retryInterval());
		command(preferred, LeadershipCommand.StepDown.now());
		within(COMMAND_LIMIT, usual::leads);
		within(Duration.ofMinutes(1), preferred::leads);
		this.cluster.pass(Duration.ofMinutes(10));
		assertThat(grants(preferred)).isEqualTo(2);
	}

	@Test
	void preferredInstanceThatIsDeadOrPausedDisturbsNoLeader() {
		RoleSettings hasty = Roles.withPreference(USUAL, 0, Duration.ZERO, null, USUAL.standBack());
		TestCandidate killed = campaigning(PREFERRED, true);
		TestCandidate paused = campaigning(PREFERRED, true);
		TestCandidate usual = campaigning(hasty, true);
		command(paused, new LeadershipCommand.Pause(PauseReason.OPERATOR));
		killed.client.process().kill();
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(usual.leads()).isTrue();
		assertThat(grants(usual)).isOne();
		assertThat(usual.leadership().status().candidates()).containsExactly(new Candidate(usual.id(), 0));
	}

	@Test
	void longestTenureMovesTheRoleOnlyIfThereIsAnotherCandidate() {
		RoleSettings rotating = Roles.withPreference(USUAL, 0, Duration.ZERO, Duration.ofSeconds(4), USUAL.standBack());
		TestCandidate one = campaigning(rotating, true);
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(grants(one)).isOne();
		TestCandidate other = campaigning(rotating, true);
		for (int turn = 0; turn < 20; turn++) {
			within(Duration.ofSeconds(20), other::leads);
			within(Duration.ofSeconds(20), one::leads);
		}
		assertThat(one.last(LeadershipRevoked.class).cause()).isEqualTo(RevokeCause.TENURE);
	}

	/** Within such a tenure, each candidate has seen the term and renewed its notice. */
	@Test
	void roleRotatesThroughAllCandidates() {
		RoleSettings rotating = Roles.withPreference(USUAL, 0, Duration.ZERO, Duration.ofSeconds(12),
				USUAL.standBack());
		List<TestCandidate> all = Stream.generate(() -> campaigning(rotating, true)).limit(3).toList();
		for (int turn = 1; turn < 60; turn++) {
			within(Duration.ofSeconds(25), all.get(turn % 3)::leads);
		}
	}

	@Test
	void rolesAreNotSpread() {
		TestCandidate first = campaigning(USUAL, true);
		IntStream.range(0, 4).forEach((role) -> first.election.campaign("role-" + role));
		TestCandidate second = campaigning(USUAL, true);
		IntStream.range(0, 4).forEach((role) -> second.election.campaign("role-" + role));
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(grants(second)).isZero();
	}

	@Test
	void commandAffectsOnlyTheTermThatItNames() {
		TestCandidate leader = campaigning(USUAL, true);
		TestCandidate operator = new TestCandidate(this.cluster.client(this.store, true));
		List<String> runs = acceptRuns(leader);
		this.store.refuse(leader.id(), true);
		assertThat(command(operator, LeadershipCommand.StepDown.now())).isEqualTo(CommandResult.FORWARDED);
		assertThat(await(election(operator).requestRun(TestCandidate.ROLE, "nightly")).delivery())
			.isEqualTo(Delivery.SAVED);
		command(leader, LeadershipCommand.StepDown.now());
		within(Duration.ofSeconds(9), leader::leads);
		this.store.refuse(leader.id(), false);
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(grants(leader)).isEqualTo(2);
		assertThat(runs).isEmpty();
	}

	@Test
	void transferThatWasImpossibleWhenItArrivedIsNotCarriedOutLater() {
		TestCandidate leader = campaigning(USUAL, true);
		TestCandidate follower = campaigning(USUAL, true);
		this.store.refuse(leader.id(), true);
		assertThat(command(follower, LeadershipCommand.Transfer.to(follower.id()))).isEqualTo(CommandResult.FORWARDED);
		command(follower, new LeadershipCommand.Pause(PauseReason.OPERATOR));
		this.cluster.pass(STEP);
		this.store.refuse(leader.id(), false);
		this.cluster.pass(Duration.ofSeconds(7));
		command(follower, new LeadershipCommand.Resume(PauseReason.OPERATOR));
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(leader.leads()).isTrue();
	}

	@Test
	void commandForAnEarlierVersionIsRefusedWithItsName() {
		TestCandidate older = new TestCandidate(this.cluster.client());
		older.campaign();
		this.cluster.pass(Duration.ofSeconds(1));
		TestCandidate newer = campaigning(USUAL, true);
		CommandReport refusal = new CommandReport(CommandResult.NO_LEADER, older.id(), Delivery.UNREACHABLE);
		assertThat(await(election(newer).command(TestCandidate.ROLE, LeadershipCommand.StepDown.now())))
			.isEqualTo(refusal);
		assertThat(await(election(newer).requestRun(TestCandidate.ROLE, "nightly"))).isEqualTo(refusal);
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(grants(older)).isOne();
	}

	@Test
	void commandBlamesTheStoreIfThatDoesNotAnswer() {
		TestCandidate leader = campaigning(USUAL, true);
		TestCandidate follower = campaigning(USUAL, true);
		this.store.refuse(follower.id(), true);
		for (LeadershipCommand command : List.of(LeadershipCommand.StepDown.now(),
				LeadershipCommand.Transfer.to(leader.id()))) {
			assertThat(await(election(follower).command(TestCandidate.ROLE, command)).delivery())
				.isEqualTo(Delivery.UNAVAILABLE);
		}
		TestCandidate newcomer = new TestCandidate(this.cluster.client(this.store, true));
		newcomer.client.connections().forEach(SimulatedConnection::refuse);
		assertThat(await(election(newcomer).requestRun(TestCandidate.ROLE, "nightly")).delivery())
			.isEqualTo(Delivery.UNAVAILABLE);
	}

	@Test
	void instanceThatPollsHasALeaderRunAJobThatGetsMessages() {
		List<String> runs = acceptRuns(campaigning(USUAL, false));
		TestCandidate operator = new TestCandidate(this.cluster.client(this.store, true));
		assertThat(await(election(operator).requestRun(TestCandidate.ROLE, "nightly")).delivery())
			.isEqualTo(Delivery.SENT);
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(runs).containsExactly("nightly");
	}

	/** A hand-over to a dead instance leaves the role without a leader for a while. */
	@Test
	void candidateThatHasBeenDeadForTwentySecondsIsNotGivenTheRole() {
		TestCandidate usual = campaigning(USUAL, true);
		this.cluster.pass(Duration.ofSeconds(5));
		campaigning(PREFERRED, true).client.process().kill();
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(usual.events).noneMatch(LeadershipRevoked.class::isInstance);
	}

	@Test
	void bestOfSeveralCandidatesGetsTheRoleWithinAMinuteOfItsStart() {
		for (int delay = 0; delay < 45; delay++) {
			TestCandidate usual = campaigning(USUAL, true);
			this.cluster.pass(Duration.ofSeconds(delay));
			TestCandidate best = campaigning(PREFERRED, true);
			TestCandidate better = campaigning(
					Roles.withPreference(USUAL, 5, USUAL.minTenure(), null, USUAL.standBack()), true);
			within(Duration.ofSeconds(57), best::leads);
			Stream.of(usual, better, best).forEach((each) -> each.election.stop());
			this.cluster.pass(Duration.ofSeconds(1));
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "PLAIN", "SHARED" })
	void forcedReleaseSparesACallerThatHasJoinedTheLeaseAfterTheCommand(LockAccess access) {
		Client operator = this.cluster.client(this.store, true);
		Client holder = this.cluster.client(this.store, true);
		holder.manager().engine().monitor().acceptForcedReleases();
		LeaseRequest request = LeaseRequest.of("orders").withAccess(access);
		Lease named = await(holder.manager().acquireAsync(request));
		assertThat(force(operator, named)).isEqualTo(Delivery.SAVED);
		this.cluster.pass(Duration.ofMillis(10));
		CompletionStage<Lease> next = holder.manager().acquireAsync(request);
		this.cluster.pass(Duration.ofMillis(10));
		named.release();
		Lease later = await(next);
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(later.isHeld()).isTrue();
	}

	/** With three nodes and no mailbox, each message arrives three times. */
	@ParameterizedTest(name = "through the mailbox: {0}")
	@ValueSource(booleans = { true, false })
	void jobRunsOnceForEachCommandAndOnlyIfTheLeaderAcceptsRuns(boolean polls) {
		Cluster nodes = polls ? this.cluster : new Cluster(this.cluster.world(), 3);
		TestCandidate leader = new TestCandidate(polls ? nodes.client(this.store, true) : nodes.client());
		TestCandidate operator = new TestCandidate(polls ? nodes.client(this.store, true) : nodes.client());
		assertThat(await(election(operator).requestRun(TestCandidate.ROLE, "nightly")).result())
			.isEqualTo(CommandResult.NO_LEADER);
		leader.campaign();
		assertThat(await(election(leader).requestRun(TestCandidate.ROLE, "nightly")).result())
			.isEqualTo(CommandResult.DONE);
		assertThat(await(election(operator).requestRun(TestCandidate.ROLE, "nightly")).delivery())
			.isEqualTo(polls ? Delivery.NOT_ACCEPTED : Delivery.UNREACHABLE);
		List<String> runs = acceptRuns(leader);
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(runs).isEmpty();
		for (String job : List.of("nightly", "hourly", "nightly")) {
			assertThat(await(election(operator).requestRun(TestCandidate.ROLE, job)).result())
				.isEqualTo(CommandResult.FORWARDED);
		}
		within(COMMAND_LIMIT, () -> runs.size() == 3);
		this.cluster.pass(Duration.ofMinutes(2));
		assertThat(runs).containsExactly("nightly", "hourly", "nightly");
	}

	@Test
	void commandExpiresIfTheLeaderCannotReadIt() {
		TestCandidate leader = campaigning(USUAL, true);
		List<String> runs = acceptRuns(leader);
		TestCandidate operator = campaigning(USUAL, true);
		this.store.refuse(leader.id(), true);
		await(election(operator).requestRun(TestCandidate.ROLE, "nightly"));
		this.cluster.pass(Duration.ofSeconds(31));
		this.store.refuse(leader.id(), false);
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(runs).isEmpty();
	}

	@ParameterizedTest(name = "holder campaigns: {0}")
	@ValueSource(booleans = { true, false })
	void forcedReleaseReachesTheHolderHoweverLongItHasHeldTheLock(boolean campaigns) {
		Client operator = campaigning(USUAL, true).client;
		Client holder = campaigns ? campaigning(USUAL, true).client : this.cluster.client(this.store, true);
		Lease kept = hold(holder, "kept");
		assertThat(force(operator, kept)).isEqualTo(Delivery.NOT_ACCEPTED);
		holder.manager().engine().monitor().acceptForcedReleases();
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(kept.isHeld()).isTrue();
		kept.release();
		for (int round = 0; round < 60; round++) {
			Lease lease = hold(holder, "order");
			this.cluster.pass(Duration.ofMillis(333L * round));
			assertThat(force(operator, lease)).isEqualTo(Delivery.SAVED);
			within(COMMAND_LIMIT, () -> !lease.isHeld());
		}
	}

	@Test
	void requestsGrowNeitherWithTheRolesNorWithTheLocks() {
		TestCandidate leader = campaigning(USUAL, true);
		IntStream.range(0, 20).forEach((role) -> leader.election.campaign("role-" + role));
		TestCandidate follower = campaigning(USUAL, true);
		IntStream.range(0, 20).forEach((role) -> follower.election.campaign("role-" + role));
		List<Client> others = Stream.generate(() -> this.cluster.client(this.store, true)).limit(4).toList();
		others.subList(0, 3).forEach((each) -> each.manager().engine().monitor().acceptForcedReleases());
		IntStream.range(0, 20)
			.forEach((key) -> List.of(leader.client, others.get(0), others.get(3))
				.forEach((each) -> hold(each, each.process() + "-" + key)));
		this.cluster.pass(Duration.ofSeconds(20));
		Stream.of(leader.id(), follower.id()).forEach((id) -> this.store.requestsOf(id).clear());
		for (int i = 0; i < 150; i++) {
			Lease brief = hold(others.get(1), "short");
			this.cluster.pass(Duration.ofSeconds(4));
			brief.release();
		}
		for (String id : List.of(leader.id(), others.get(0).process().toString())) {
			List<Long> times = this.store.requestsOf(id);
			assertThat(times).hasSizeGreaterThan(90);
			assertThat(IntStream.range(12, times.size()).mapToLong((i) -> times.get(i) - times.get(i - 12)))
				.as("at most twelve requests in any minute")
				.allMatch((nanos) -> nanos >= Duration.ofMinutes(1).toNanos());
		}
		assertThat(this.store.requestsOf(follower.id())).as("a follower, in ten minutes").hasSizeBetween(16, 17);
		assertThat(others.subList(1, 4)).as("short locks, no locks, and no access")
			.allMatch((each) -> this.store.requestsOf(each.process().toString()).isEmpty());
	}

	@Test
	void instancesThatGetMessagesLeaveTheMailboxAlone() {
		List<TestCandidate> all = List.of(campaigning(USUAL, false), campaigning(PREFERRED, false));
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(all.get(1).leads()).isTrue();
		assertThat(all).allMatch((each) -> this.store.requestsOf(each.id()).isEmpty());
	}

	private TestCandidate campaigning(RoleSettings settings, boolean polls) {
		this.cluster.pass(Duration.ofMillis(700));
		TestCandidate candidate = new TestCandidate(this.cluster.client(this.store, polls), settings);
		candidate.campaign();
		this.cluster.pass(Duration.ofSeconds(1));
		return candidate;
	}

	private List<String> acceptRuns(TestCandidate candidate) {
		List<String> runs = new ArrayList<>();
		election(candidate).acceptRuns(new LeaderJobs() {

			@Override
			public boolean has(String role, String job) {
				return true;
			}

			@Override
			public void run(String role, String job) {
				runs.add(job);
			}

		});
		return runs;
	}

	private Lease hold(Client client, String name) {
		return await(client.manager().acquireAsync(LeaseRequest.of(name)));
	}

	private Delivery force(Client operator, Lease lease) {
		return await(operator.manager().engine().monitor().requestForcedRelease(lease.lock(), lease.fencingToken()))
			.orElseThrow()
			.delivery();
	}

	private CommandResult command(TestCandidate candidate, LeadershipCommand command) {
		return await(candidate.leadership().command(command));
	}

	private <T> T await(CompletionStage<T> stage) {
		return TestCandidate.await(stage, () -> this.cluster.pass(Duration.ofMillis(1)));
	}

	private void within(Duration limit, BooleanSupplier condition) {
		for (long step = 0; step < limit.dividedBy(STEP) && !condition.getAsBoolean(); step++) {
			this.cluster.pass(STEP);
		}
		assertThat(condition.getAsBoolean()).as("within %s", limit).isTrue();
	}

	private static QuorumLeaderElection election(TestCandidate candidate) {
		return (QuorumLeaderElection) candidate.election;
	}

	private static long grants(TestCandidate candidate) {
		return candidate.events.stream().filter(LeadershipGranted.class::isInstance).count();
	}

}
