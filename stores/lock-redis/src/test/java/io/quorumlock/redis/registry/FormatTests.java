package io.quorumlock.redis.registry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.Declaration;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What instances keep on the nodes and say to them is what was recorded when the format
 * was new: instances of other versions run beside them during a rolling upgrade.
 */
class FormatTests {

	private static final String FOLDER = "format-" + LeaseScript.FORMAT + "/";

	private static final String FILE = FOLDER + "dialogue.txt";

	private static final String RECORD = "format.record";

	private static final String ADVICE = "The keys, the messages or the dialogue of format " + LeaseScript.FORMAT
			+ " have changed. Instances of both versions run side by side during a rolling upgrade. If older ones can "
			+ "do without what is new, record it: mvn -pl :lock-redis -am test -Dtest=FormatTests "
			+ "-Dformat.record=true. If not, raise LeaseScript.FORMAT first, which makes it a new record";

	private static final SessionId ANN = new SessionId("ann");

	private static final SessionId BOB = new SessionId("bob");

	private static final SessionId CAT = new SessionId("cat");

	private static final String NAME = "shop/orders/42";

	@Test
	void todaysScriptSpeaksTheRecordedFormat() throws IOException {
		Path file = Path.of("src/test/resources/io/quorumlock/redis/script", FILE);
		String dialogue = dialogue(withoutSweepsByChance(LeaseScript.SOURCE));
		if (Boolean.getBoolean(RECORD)) {
			Files.createDirectories(file.getParent());
			Files.writeString(file, dialogue);
		}
		assertThat(dialogue).as(ADVICE).isEqualTo(Files.readString(file));
	}

	@Test
	void keyNamesTheFormat() {
		assertThat(LeaseScript.KEY).isEqualTo("lock:{0}:v" + LeaseScript.FORMAT);
	}

	/**
	 * The server's clock lets about one new name in 61 start a sweep, which would remove
	 * a free name some steps earlier than the record has it. The sweeps of sessions
	 * remain.
	 */
	private static String withoutSweepsByChance(String script) {
		String chance = "local names_per_sweep = 61";
		assertThat(script).containsOnlyOnce(chance);
		return script.replace(chance, "local names_per_sweep = 2 ^ 60");
	}

	private String dialogue(String script) {
		try (DialogueRecorder recorder = new DialogueRecorder()) {
			Speaker speaker = new Speaker(recorder, script);
			begin(speaker);
			take(speaker);
			waitInLine(speaker);
			refuse(speaker);
			handOver(speaker);
			regrant(speaker);
			save(speaker);
			renew(speaker);
			speaker.say("An announcement", 1, new Operation.Announce("roles", "ann leads"));
			speaker.run = "run-2";
			speaker.say("After a restart", 3, new Operation.QueryStatus(3_600_000),
					acquire(BOB, 9, "other", 5000, 1, false));
			sendHeartbeat(speaker);
			meet(recorder);
			declare(speaker);
			waitAsHolder(speaker);
			return recorder.text();
		}
	}

	private static void begin(Speaker speaker) {
		speaker.say("A new node is quarantined", 1, new Operation.Open(ANN, 3_600_000, "host a", "ear-a"),
				acquire(ANN, 1, NAME, 1000, 10, false));
		speaker.say("It votes at once", 1, new Operation.QueryStatus(0));
		speaker.say("It is told how long leases may last", 1, new Operation.QueryStatus(3_600_000));
	}

	private static void take(Speaker speaker) {
		speaker.say("A free name is granted", 1, acquire(ANN, 1, NAME, 1000, 10, false));
		speaker.say("The same question, and a higher token", 1, acquire(ANN, 1, NAME, 1000, 10, false),
				acquire(ANN, 1, NAME, 1020, 1, false));
		speaker.say("A taken name, without a wish", 1, new Operation.Open(BOB, 3_600_000, "host-b", "ear-b"),
				acquire(BOB, 2, NAME, 1030, 3, false), new Operation.QueryOwner(NAME));
	}

	private static void waitInLine(Speaker speaker) {
		speaker.say("A wish", 1, acquire(BOB, 2, NAME, 1030, 3, true));
		speaker.say("Another wish", 1, acquire(BOB, 3, NAME, 1040, 1, true));
		speaker.say("A release that grants", 1, new Operation.Release(ANN, 1, NAME));
		speaker.say("A wish is withdrawn", 1, new Operation.Release(BOB, 3, NAME));
		speaker.say("A release with nobody left", 1, new Operation.Release(BOB, 2, NAME));
		speaker.say("A release once more", 1, new Operation.Release(BOB, 2, NAME), new Operation.QueryOwner(NAME));
	}

	private static void refuse(Speaker speaker) {
		speaker.say("A stale token, one far ahead, and no session", 1, acquire(ANN, 4, NAME, 1032, 1, false),
				acquire(ANN, 4, NAME, 9_000_000_000_000_000L, 1, false), acquire(CAT, 1, NAME, 2000, 1, false));
	}

	private static void handOver(Speaker speaker) {
		speaker.say("A name is kept for a successor", 1, acquire(ANN, 5, "role", 2000, 1, false),
				acquire(BOB, 5, "role", 2010, 1, true), new Operation.Yield(ANN, 5, "role", "host c"));
		speaker.say("The successor takes it", 1, new Operation.Open(CAT, 3_600_000, "host c", "ear-c"),
				acquire(CAT, 6, "role", 2020, 1, false));
		speaker.say("A release that refuses the wish", 1, new Operation.Release(CAT, 6, "role"));
	}

	private static void regrant(Speaker speaker) {
		speaker.say("Grants are given again", 1, new Operation.Regrant(ANN, 7, "again", 3000, 3009),
				new Operation.Regrant(ANN, 7, "again", 3000, 3008), new Operation.Regrant(BOB, 7, "again", 3020, 3020));
	}

	private static void waitAsHolder(Speaker speaker) {
		speaker.say("A holder waits ahead of the queue", 4, new Operation.Open(ANN, 3_600_000, "host a", "ear-a"),
				new Operation.Regrant(ANN, 20, "split", 6000, 6000),
				new Operation.Regrant(ANN, 21, "split", 5990, 5999, Operation.Regrant.Mode.QUEUED));
	}

	private static void save(Speaker speaker) {
		speaker.say("A text is saved and read", 1,
				new Operation.SaveValue(ANN, 7, "again", "job", new SavedValue(3000, 0, "page 17"), 3_600_000),
				new Operation.ReadValue(ANN, 7, "again", "job"), new Operation.ReadValue(BOB, 7, "again", "job"));
	}

	private static void renew(Speaker speaker) {
		speaker.say("A session is renewed on its next connection", 2, new Operation.Renew(ANN, 3_600_000));
		speaker.say("The former connection asks", 1, acquire(ANN, 8, "late", 4000, 1, false));
		speaker.say("Sessions end", 2, new Operation.Close(ANN), new Operation.Close(CAT),
				new Operation.Renew(ANN, 3_600_000));
	}

	private static void sendHeartbeat(Speaker speaker) {
		speaker.forget();
		speaker.say("A beat seals a new node", 3, heartbeat("ann", Report.NONE));
		List<String> answers = speaker.say("Another instance beats", 3, heartbeat("bob", Report.NONE));
		long enteredAt = Long.parseLong(answers.get(0).split(" ", -1)[10]);
		speaker.say("It reports a roll", 3, heartbeat("bob", new Report(new MembershipView(7, 2), enteredAt)));
		speaker.say("A session on the roll", 3,
				new Operation.Open(new SessionId(SessionId.IN_ROLL_CALL + "dan"), 3_600_000, "host-d", "ear-d"));
		speaker.codec = new BatchCodec(RedisNodeSettings.defaults().withRollCall(false), "");
		speaker.say("A connection without the roll call", 3, heartbeat("cat", Report.NONE));
	}

	private static Operation heartbeat(String id, Report report) {
		return new Operation.Heartbeat(new Operation.QueryStatus(3_600_000), id, Operation.Intent.STAYS, 0, report, 0);
	}

	private static void declare(Speaker speaker) {
		speaker.say("An instance declares its servers", 3, declaration("ann", 1, "0a", "0b"));
		speaker.say("Another one has found another server", 3, declaration("bob", 1, "0c", "0b"));
		speaker.say("The first one follows", 3, declaration("ann", 2, "0c", "0b"));
		speaker.say("It withdraws", 3, new Declaration("ann", 3, "host-ann", 3_600_000, List.of()));
	}

	private static Operation declaration(String id, long number, String first, String second) {
		return new Declaration(id, number, "host-" + id, 3_600_000,
				List.of(new Declaration.Use(new RedisProcess("a1", first), 0),
						new Declaration.Use(new RedisProcess("b2", second), 0)));
	}

	/** What instances of all formats tell each other. */
	private static void meet(DialogueRecorder recorder) {
		String script = LeaseScript.read("node-sets.lua");
		String[] keys = { ScriptNodeSetRegistry.IDENTITY_KEY, ScriptNodeSetRegistry.PEERS_KEY + "shop" };
		String former = ScriptNodeSetRegistry.LEGACY_PEERS_KEY + "shop";
		String one = PeerNodeSet.of("shop-1", "1", 2, Map.of("a1", "redis-1:6379", "b2", "redis-2:6379")).text();
		String two = PeerNodeSet.of("shop-2", "1", 1, Map.of("a1", "10.0.0.1:6379")).text();
		recorder.step("An instance looks around", script, keys, "a1", "shop-1/01", "", "3600000", former);
		recorder.step("It says what it is", script, keys, "c3", "shop-1/01", one, "3600000", former, "1");
		recorder.step("Another one meets it", script, keys, "c3", "shop-2/02", two, "3600000", former);
		recorder.step("It asks once more", script, keys, "c3", "shop-2/02", "", "3600000", former);
	}

	private static Operation acquire(SessionId session, long lease, String name, long token, int block,
			boolean enqueue) {
		return new Operation.Acquire(session, lease, name, token, block, enqueue);
	}

	private static final class Speaker {

		private final DialogueRecorder recorder;

		private final String script;

		private String run = "run-1";

		private BatchCodec codec = new BatchCodec(RedisNodeSettings.defaults(),
				ScriptNodeSetRegistry.PEERS_KEY + "shop");

		private Speaker(DialogueRecorder recorder, String script) {
			this.recorder = recorder;
			this.script = script;
		}

		private void forget() {
			this.recorder.flush();
		}

		private List<String> say(String title, long connection, Operation... operations) {
			return this.recorder.step(title, this.script, new String[] { LeaseScript.KEY },
					this.codec.encode(connection, this.run, List.of(operations)));
		}

	}

}
