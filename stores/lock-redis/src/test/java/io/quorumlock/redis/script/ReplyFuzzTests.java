package io.quorumlock.redis.script;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.QuarantineCause;
import io.quorumlock.QuorumHealth;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedConnection;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.Weather;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.Cases;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes that answer with garbage: no lease comes of it, everybody is told, and nothing is
 * left behind. Whatever is not a grant, word by word, is garbage here.
 */
class ReplyFuzzTests {

	private static final int REPLIES = Cases.count(6000, 60_000);

	private static final int CONVERSATIONS = Cases.count(60, 1500);

	private static final String CAUSE = "^(R(?: \\d+){4}) [^ ]*";

	private static final BatchCodec CODEC = new BatchCodec(RedisNodeSettings.defaults(), "");

	private final SplittableRandom random = new SplittableRandom(Cases.seed());

	private final Garbage garbage = new Garbage(this.random);

	@Test
	void whatIsReadIsWhatWasSaid() {
		int answered = 0;
		for (int i = 0; i < REPLIES; i++) {
			List<Operation> operations = this.garbage.operations();
			Object reply = this.garbage.reply(operations.size());
			if (CODEC.decode(operations, reply) instanceof BatchResult.Answered batch) {
				answered++;
				assertThat(batch.answers().stream().map(ReplyFuzzTests::say).toList()).isEqualTo(reply);
			}
		}
		assertThat(answered).isBetween(REPLIES / 50, REPLIES / 2);
	}

	@Test
	void viewIsReadAsItWasSaidOrNotAtAll() {
		int damagedButRead = 0;
		for (int i = 0; i < REPLIES / 4; i++) {
			Answer.RollCallStatus view = this.garbage.view();
			assertThat(CODEC.decode(List.of(Garbage.HEARTBEAT), List.of(say(view))).answer(0)).isEqualTo(view);
			String damaged = this.garbage.damage(say(view));
			if (CODEC.decode(List.of(Garbage.HEARTBEAT), List.of(damaged)) instanceof BatchResult.Answered batch) {
				damagedButRead++;
				// An unknown cause is read as a restart, because a later version may add
				// one
				assertThat(say(batch.answer(0)).replaceFirst(CAUSE, "$1")).isEqualTo(damaged.replaceFirst(CAUSE, "$1"));
			}
		}
		assertThat(damagedButRead).isBetween(REPLIES / 400, REPLIES / 5);
	}

	@Test
	void rivalsAreReadAsTheyWereSaidOrNotAtAll() {
		List<Operation> asked = List.of(new Declaration("id", 1, "holder", 30_000, List.of()));
		int damagedButRead = 0;
		for (int i = 0; i < REPLIES / 4; i++) {
			Answer rivals = new Answer.Rivals(Stream.generate(this::anyRival).limit(this.random.nextInt(4)).toList());
			assertThat(CODEC.decode(asked, List.of(say(rivals))).answer(0)).isEqualTo(rivals);
			String damaged = this.garbage.damage(say(rivals));
			if (CODEC.decode(asked, List.of(damaged)) instanceof BatchResult.Answered batch) {
				damagedButRead++;
				assertThat(say(batch.answer(0))).isEqualTo(damaged);
			}
		}
		assertThat(damagedButRead).isBetween(1, REPLIES / 4 - 1);
	}

	private Declaration.Rival anyRival() {
		return new Declaration.Rival(
				new RedisProcess(Long.toHexString(this.random.nextLong()), Long.toHexString(this.random.nextLong())),
				"host " + this.random.nextInt(), this.random.nextLong(100_000), this.random.nextLong(100_000));
	}

	/** The script says "roll" for the membership view. */
	private static String word(Answer.Offer offer) {
		return offer.name().toLowerCase(Locale.ROOT).replace("view", "roll");
	}

	/** As the script says it. */
	private static String say(Answer answer) {
		if (answer instanceof Answer.Taken taken) {
			return "T " + taken.remainingMillis() + " " + taken.token() + " " + taken.highestToken() + " "
					+ taken.holder();
		}
		if (answer instanceof Answer.Rivals found) {
			return found.rivals()
				.stream()
				.map((rival) -> "\n%s %s %d %d %s".formatted(rival.of().identity(), rival.of().run(),
						rival.silentMillis(), rival.remainingMillis(), rival.holder()))
				.collect(Collectors.joining("", "D", ""));
		}
		if (answer instanceof Answer.Stale stale) {
			return "S " + stale.highestToken();
		}
		if (answer instanceof Answer.Free free) {
			return "F " + free.highestToken();
		}
		if (answer instanceof Answer.Ahead ahead) {
			return "A " + ahead.nodeMicros();
		}
		if (answer instanceof Answer.Quarantined quarantined) {
			return "Q " + quarantined.incarnation();
		}
		if (answer instanceof Answer.VotingStatus status) {
			return "V " + status.incarnation() + " " + status.nodeMicros() + " " + status.remainingMillis() + " "
					+ status.guardMillis();
		}
		if (answer instanceof Answer.RollCallStatus rollCallStatus) {
			return "R%s %s %s %d %d %d %d %d %d %d".formatted(say(rollCallStatus.status()).substring(1),
					rollCallStatus.status().cause().code(), word(rollCallStatus.offer()), rollCallStatus.view().name(),
					rollCallStatus.view().members(), rollCallStatus.takers(), rollCallStatus.enteredAt(),
					rollCallStatus.calledForMillis(), rollCallStatus.isComplete() ? 1 : 0,
					rollCallStatus.unflaggedMillis());
		}
		if (answer instanceof Answer.Failed failed) {
			return failed.reason().replace("refused: ", "E ").replaceFirst(",.*", "");
		}
		if (answer instanceof Answer.Saved saved) {
			return "M " + saved.value().token() + " " + saved.value().revision() + " " + saved.remainingMillis() + " "
					+ saved.value().value();
		}
		if (answer instanceof Answer.Held held) {
			// No word of this garbage is a whole line
			assertThat(held.names()).isEmpty();
			return "L " + held.next();
		}
		if (answer instanceof Answer.NotOwner) {
			return "X";
		}
		return (answer instanceof Answer.Ok) ? "O"
				: (answer instanceof Answer.Gone) ? "G" : (answer instanceof Answer.Granted) ? "+" : "N";
	}

	@Test
	void garbageFromAMajorityOnTheWireIsSurvived() {
		for (int i = 0; i < CONVERSATIONS; i++) {
			converse((operations) -> CODEC.decode(operations, this.garbage.reply(operations.size())));
		}
	}

	@Test
	void garbageFromAnotherKindOfNodeIsSurvived() {
		for (int i = 0; i < CONVERSATIONS; i++) {
			converse((operations) -> this.garbage.batch(operations.size()));
		}
	}

	/**
	 * Two of three nodes answer with garbage, now and then honestly, but never grant.
	 */
	private void converse(Garbler garbler) {
		World world = new World(this.random.nextLong());
		SimulatedProcess process = new SimulatedProcess("client", world, new SimulatedClock(world, 1, 0));
		List<SimulatedNode> nodes = new ArrayList<>();
		List<LeaseNode> connections = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			SimulatedNode node = new SimulatedNode(new SimulatedClock(world, 1, 0));
			node.letVote();
			nodes.add(node);
			LeaseNode connection = new SimulatedConnection("node-" + i, world, process, new SimulatedHost(node),
					Weather.FAIR);
			connections.add((i == 0) ? connection : new GarblingNode(connection, garbler, this.random));
		}
		LockEngine engine = new EngineAssembly(connections, QuorumSettings.defaults("test", "client", 2),
				process.clock(), process, process, process)
			.engine();
		List<AcquireResult> results = new ArrayList<>();
		List<QuorumHealth> health = new ArrayList<>();
		List<OwnerReport> sightings = new ArrayList<>();
		Duration wait = Duration.ofMillis(this.random.nextInt(100));
		engine.acquire(LeaseRequest.of("orders"), wait, results::add);
		engine.monitor().probe(health::add);
		engine.monitor().queryAgreedOwner(LockName.of("orders"), sightings::add);
		world.runFor(Duration.ofSeconds(2).toNanos());
		assertThat(health).hasSize(1);
		assertThat(sightings).hasSize(1);
		if (wait.isZero()) {
			// Such a call repeats lost requests until the store timeout is over
			world.runFor(QuorumSettings.DEFAULT_STORE_TIMEOUT.minusSeconds(1).toNanos());
		}
		assertThat(results).hasSize(1).doesNotHaveAnyElementsOfTypes(AcquireResult.Acquired.class);
		world.runFor(Duration.ofMinutes(3).toNanos());
		assertThat(EngineAccess.watched(engine)).isZero();
		assertThat(nodes).allSatisfy((node) -> assertThat(node.occupied()).isEmpty());
	}

	@FunctionalInterface
	private interface Garbler {

		BatchResult answer(List<Operation> operations);

	}

	private record GarblingNode(LeaseNode honest, Garbler garbler, SplittableRandom random) implements LeaseNode {

		@Override
		public String name() {
			return this.honest.name();
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			this.honest.submit(operations, (batch) -> {
				BatchResult answer = (this.random.nextInt(4) == 0) ? batch : this.garbler.answer(operations);
				result.accept(grants(answer) ? new Answer.Unanswered("it was a grant, by chance") : answer);
			});
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			this.honest.subscribe(channel, messages);
		}

		private static boolean grants(BatchResult batch) {
			return batch instanceof BatchResult.Answered answered
					&& answered.answers().stream().anyMatch(Answer.Granted.class::isInstance);
		}

	}

	/** What no node should say. */
	private static final class Garbage {

		private static final SessionId SESSION = new SessionId("s");

		private static final String[] WORDS = { "O", "G", "+", "N", "T", "S", "F", "A", "Q", "V", "E", "M", "L", "",
				"X", "OK", "o", "R" };

		private static final Operation HEARTBEAT = new Operation.Heartbeat(new Operation.QueryStatus(1), "id",
				Operation.Intent.STAYS, 0, Operation.Report.NONE, 0);

		private static final String[] FIELDS = { "0", "1", "5", "9007199254740991", "9007199254740992", "-1", "1.5",
				"1e3", "+1", "99999999999999999999", "\u0661", "", "00", "01", "10", "11", "OOM", "nil", "host", "\n" };

		private final SplittableRandom random;

		Garbage(SplittableRandom random) {
			this.random = random;
		}

		List<Operation> operations() {
			Operation[] all = { new Operation.QueryStatus(1), new Operation.Open(SESSION, 1000, "h", "replies"),
					new Operation.Renew(SESSION, 1000), new Operation.Close(SESSION),
					new Operation.Acquire(SESSION, 1, "n", 5, 1, this.random.nextBoolean()),
					new Operation.Regrant(SESSION, 1, "n", 5, 5), new Operation.Release(SESSION, 1, "n"),
					new Operation.QueryOwner("n"), new Operation.ListHeld("", "0"),
					new Operation.Yield(SESSION, 1, "n", "h"),
					new Operation.SaveValue(SESSION, 1, "n", "k", new SavedValue(5, 0, "t"), 1000),
					new Operation.ReadValue(SESSION, 1, "n", "k"), new Operation.Announce("c", "t"), HEARTBEAT };
			return this.random.ints(this.random.nextInt(3), 0, all.length).mapToObj((i) -> all[i]).toList();
		}

		Answer.RollCallStatus view() {
			QuarantineCause[] causes = QuarantineCause.values();
			Answer.VotingStatus status = new Answer.VotingStatus(number(), number(), number(), number(),
					causes[this.random.nextInt(causes.length)]);
			Answer.Offer[] offers = Answer.Offer.values();
			return new Answer.RollCallStatus(status, offers[this.random.nextInt(offers.length)],
					new MembershipView(number(), this.random.nextInt(2000)), this.random.nextInt(2000), number(),
					number(), new Answer.FlagProgress(this.random.nextBoolean(), number()));
		}

		private long number() {
			return this.random.nextLong(1L << this.random.nextInt(54));
		}

		/** Replaces one word. */
		String damage(String text) {
			String[] words = text.split(" ", -1);
			words[this.random.nextInt(words.length)] = FIELDS[this.random.nextInt(FIELDS.length)];
			return String.join(" ", words);
		}

		@Nullable Object reply(int size) {
			return switch (this.random.nextInt(12)) {
				case 0 -> value();
				case 1 -> list(this.random.nextInt(4));
				default -> list(size);
			};
		}

		private List<@Nullable Object> list(int size) {
			@Nullable Object[] values = new @Nullable Object[size];
			Arrays.setAll(values, (i) -> (this.random.nextInt(12) == 0) ? value() : text());
			return Arrays.asList(values);
		}

		private @Nullable Object value() {
			return switch (this.random.nextInt(7)) {
				case 0 -> null;
				case 1 -> this.random.nextLong();
				case 2 -> true;
				case 3 -> List.of("+");
				case 4 -> new IllegalStateException("ERR");
				case 5 -> new byte[] { '+' };
				default -> text();
			};
		}

		private String text() {
			StringBuilder text = new StringBuilder(WORDS[this.random.nextInt(WORDS.length)]);
			for (int fields = this.random.nextInt(5); fields > 0; fields--) {
				text.append(' ').append(FIELDS[this.random.nextInt(FIELDS.length)]);
			}
			return text.toString();
		}

		BatchResult batch(int size) {
			int wrong = (this.random.nextInt(3) == 0) ? this.random.nextInt(4) : size;
			return new BatchResult.Answered(this.random.longs(wrong).mapToObj(this::answer).toList());
		}

		private Answer answer(long number) {
			Answer[] all = { new Answer.Ok(), new Answer.Gone(), new Answer.NoSession(),
					new Answer.Taken(number, number, number, "h"), new Answer.Free(number), new Answer.Stale(number),
					new Answer.Stale((1L << 53) - 1), new Answer.Ahead(number), new Answer.Quarantined(number),
					new Answer.VotingStatus(number, number, number, number, QuarantineCause.NEW),
					new Answer.Failed("refused: ERR") };
			return all[this.random.nextInt(all.length)];
		}

	}

}
