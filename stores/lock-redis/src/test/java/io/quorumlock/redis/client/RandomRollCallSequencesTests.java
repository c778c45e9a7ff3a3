package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

import io.lettuce.core.RedisURI;
import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Intent;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.ProtocolFlag;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.simulation.Participation;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The script and {@link StatusRules} answer random heartbeats, reports and restart guards
 * alike, on clocks that agree to the microsecond. No session is closed or shortened here,
 * because the script deliberately counts such a session until its former end.
 */
class RandomRollCallSequencesTests {

	private static final int SEQUENCES = Cases.count(25, 50);

	private static final int STEPS = 60;

	private static final long[] GUARDS = { 0, 3000, 3000, 3000, 10_000, 30_000 };

	private static final long[] PAUSES = { 1, 1, 1, 1, 1, 1, 100, 100, 999, 1000, 1000, 2000, 3000, 3100, 10_000,
			31_000, 61_000, StatusRules.UNFLAGGED_MILLIS };

	/** The position of the argument that says when released names are swept. */
	private static final int SWEPT_AFTER = 2;

	private final Set<String> seen = new HashSet<>();

	@Test
	void sequencesAreAnsweredAlike() {
		try (RedisServer server = RedisServer.shared();
				ScriptNode script = new ScriptNode(RedisURI.create(server.uri()))) {
			long first = Cases.seed();
			for (int i = 0; i < SEQUENCES; i++) {
				new Sequence(first + i, script).play();
			}
		}
		assertThat(this.seen).contains("NONE", "SET", "ENDED_EARLY", "guard fell", "complete", "strangers", "Granted",
				"Stale", "Quarantined", "WAIT", "GIVE_UP", "VIEW", "GOOD_VIEW");
	}

	/**
	 * Removes what may differ, which is whether an empty node is new.
	 */
	private static Answer comparable(Answer answer) {
		if (answer instanceof Answer.RollCallStatus rollCallStatus) {
			return new Answer.RollCallStatus((Answer.VotingStatus) comparable(rollCallStatus.status()),
					rollCallStatus.offer(), rollCallStatus.view(), rollCallStatus.takers(), rollCallStatus.enteredAt(),
					rollCallStatus.calledForMillis(), rollCallStatus.flagProgress());
		}
		if (answer instanceof Answer.VotingStatus status && status.cause() == QuarantineCause.NEW) {
			return new Answer.VotingStatus(status.incarnation(), status.nodeMicros(), status.remainingMillis(),
					status.guardMillis(), QuarantineCause.EMPTIED);
		}
		return answer;
	}

	private final class Sequence {

		private final SplittableRandom random;

		private final ScriptNode script;

		private final SimulatedNode node;

		private final StringBuilder history = new StringBuilder();

		private int names;

		Sequence(long seed, ScriptNode script) {
			this.random = new SplittableRandom(seed);
			this.script = script;
			this.node = new SimulatedNode(
					new SimulatedClock(new World(1), 1, script.clock.micros() - SimulatedClock.EPOCH_MICROS));
			this.history.append("Seed ").append(seed);
		}

		void play() {
			for (int step = 0; step < STEPS; step++) {
				Duration pause = Duration.ofMillis(pick(PAUSES));
				this.node.clock().step(pause.toNanos() / 1000);
				this.script.clock.advance(pause);
				int chance = this.random.nextInt(30);
				if (step == 0 || chance == 0) {
					this.history.append("\nemptied");
					this.node.wipe();
					this.script.redis().flushall().toCompletableFuture().join();
				}
				else if (chance < 4) {
					this.history.append("\nrestarted");
					this.node.restart();
					this.script.restart();
				}
				compare(this.random.nextInt(25) > 0, batch());
			}
		}

		private void compare(boolean takesPart, List<Operation> batch) {
			this.history.append("\n").append(this.node.nowMicros()).append(takesPart ? " " : " off ").append(batch);
			long guard = this.node.incarnation().longestLeaseMillis();
			this.node.calledBy(takesPart ? Participation.TAKES_PART : Participation.SWITCHED_OFF);
			List<Answer> expected = this.node.run(batch, 1)
				.stream()
				.map(RandomRollCallSequencesTests::comparable)
				.toList();
			BatchCodec codec = new BatchCodec(RedisNodeSettings.defaults().withRollCall(takesPart), "");
			String[] arguments = this.script.encode(codec, 1, batch);
			arguments[SWEPT_AFTER] = Long.toString(Long.MAX_VALUE);
			BatchResult actual = this.script.submit(LeaseScript.KEY, codec, arguments, batch)
				.toCompletableFuture()
				.join();
			assertThat((actual instanceof BatchResult.Answered answered)
					? answered.answers().stream().map(RandomRollCallSequencesTests::comparable).toList() : actual)
				.as(this.history::toString)
				.isEqualTo(expected);
			count(guard, expected);
		}

		private void count(long formerGuard, List<Answer> answers) {
			Set<String> seen = RandomRollCallSequencesTests.this.seen;
			ProtocolFlag protocolFlag = this.node.incarnation().protocolFlag();
			seen.add(protocolFlag.name());
			seen.add((this.node.incarnation().longestLeaseMillis() < formerGuard) ? "guard fell" : "guard stayed");
			for (Answer answer : answers) {
				seen.add(answer.getClass().getSimpleName());
				if (answer instanceof Answer.RollCallStatus rollCallStatus && protocolFlag != ProtocolFlag.NONE) {
					seen.add(rollCallStatus.isComplete() ? "complete"
							: (rollCallStatus.unflaggedMillis() > 0) ? "strangers" : "sealing");
					seen.add(rollCallStatus.offer().name());
				}
			}
		}

		private List<Operation> batch() {
			List<Operation> batch = new ArrayList<>();
			for (int i = this.random.nextInt(1, 4); i > 0; i--) {
				boolean isStranger = this.random.nextInt(12) == 0;
				long lease = pick(new long[] { 3000, 30_000 });
				SessionId session = new SessionId((isStranger ? "" : SessionId.IN_ROLL_CALL) + lease);
				switch (this.random.nextInt(10)) {
					case 0 -> batch.add(status());
					case 1 -> batch.add(new Operation.Open(session, lease, "host", "replies"));
					case 2 -> batch.add(new Operation.Renew(session, lease));
					case 3, 4 -> lockAndRelease(session, batch);
					default -> batch.add(heartbeat());
				}
			}
			return batch;
		}

		private void lockAndRelease(SessionId session, List<Operation> batch) {
			String name = "n" + ++this.names;
			long floor = this.node.incarnation().votesFrom();
			long token = pick(new long[] { this.node.nowMicros() + 1, floor, floor + 1 });
			batch.add(new Operation.Acquire(session, 1, name, token, 1, false));
			batch.add(new Operation.Release(session, 1, name));
		}

		private Operation heartbeat() {
			long remembered = (this.random.nextInt(20) > 0) ? 0
					: pick(new long[] { 60_000, 60_001, 2 * StatusRules.UNFLAGGED_MILLIS });
			String id = "id" + this.random.nextInt(3);
			Intent intent = Intent.values()[Math.max(0, this.random.nextInt(-12, 3))];
			MembershipViewRecord record = this.node.view();
			MembershipEntry entry = this.node.entry(id);
			long givenUp = (record != null) ? record.view().name() - this.random.nextInt(4) : 0;
			Report report = (entry == null) ? Report.NONE
					: new Report(
							new MembershipView(pick(new long[] { 0, 5, 6, 6, 6 }), (int) pick(new long[] { 1, 2, 2 })),
							entry.enteredAt() - this.random.nextInt(8) / 7);
			// An instance without a restart guard sends no heartbeats
			Operation.QueryStatus status = status();
			return (status.guardMillis() == 0) ? status
					: new Operation.Heartbeat(status, id, intent, Math.max(0, givenUp), report, remembered);
		}

		private Operation.QueryStatus status() {
			return new Operation.QueryStatus(pick(GUARDS), (this.random.nextInt(5) == 0) ? pick(GUARDS) : 0);
		}

		private long pick(long[] values) {
			return values[this.random.nextInt(values.length)];
		}

	}

}
