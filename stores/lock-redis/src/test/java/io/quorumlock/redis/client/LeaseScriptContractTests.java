package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.lettuce.core.RedisURI;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testing.FallingGuardContract;
import io.quorumlock.testing.LeaseNodeContract;
import io.quorumlock.testing.RollCallContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract and a sample of the random sequences on a real server, with a clock that
 * stands still. Subclasses run them on other servers than the bundled Redis, which is the
 * oldest version that is supported.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LeaseScriptContractTests extends LeaseNodeContract {

	private static final SessionId SESSION = new SessionId("through-the-client");

	private final RedisNodeSettings settings = PatientNodes.settings().withMaxClockSkew(maxClockSkew());

	private static final String MARKER = "that is all";

	private final List<String> told = new CopyOnWriteArrayList<>();

	private RedisServer server;

	private NodeFixture fixture;

	private ScriptNode script;

	private final BatchCodec codec = new BatchCodec(this.settings, "");

	private int markers;

	RedisServer server() {
		return RedisServer.shared();
	}

	RedisURI uri(RedisServer server) {
		return RedisURI.create(server.uri());
	}

	@BeforeAll
	void start() {
		this.server = server();
		this.fixture = new NodeFixture(uri(this.server), this.settings).connected();
		this.script = new ScriptNode(uri(this.server));
		REPLY_CHANNELS.forEach((channel) -> this.fixture.loop.timers()
			.execute(() -> this.fixture.node.subscribe(channel, (text) -> this.told.add(channel + " " + text))));
		Await.until("messages are heard", () -> {
			REPLY_CHANNELS.forEach((channel) -> this.fixture.run(new Operation.Announce(channel, MARKER)));
			return REPLY_CHANNELS.stream().allMatch((channel) -> this.told.contains(channel + " " + MARKER));
		});
	}

	@AfterAll
	void stop() {
		if (this.script != null) {
			this.script.close();
			this.fixture.close();
		}
		if (this.server != null) {
			this.server.close();
		}
	}

	@Test
	void sampleOfTheRandomSequencesIsAnsweredAlike() {
		ScriptSequences sequences = new ScriptSequences();
		sequences.connect(uri(this.server));
		try {
			sequences.play(Cases.count(5, 10));
		}
		finally {
			sequences.disconnect();
		}
	}

	@Test
	void shippedScriptGrantsThroughTheClientAndReadsTheClockOfTheServer() {
		empty();
		long before = serverMicros();
		List<Answer> answers = this.fixture.answers(new Operation.QueryStatus(0),
				new Operation.Open(SESSION, TestTimeouts.LEASE_TIME.toMillis(), "host", "replies"),
				new Operation.Acquire(SESSION, 1, "n", before, 1, false));
		assertThat(((Answer.VotingStatus) answers.get(0)).nodeMicros()).isBetween(before, serverMicros());
		assertThat(answers).endsWith(new Answer.Ok(), new Answer.Granted());
	}

	private long serverMicros() {
		List<String> time = this.script.redis().time().toCompletableFuture().join();
		return Long.parseLong(time.get(0)) * 1_000_000 + Long.parseLong(time.get(1));
	}

	@Override
	protected void empty() {
		this.server.flushAll();
	}

	@Override
	protected void restart() {
		this.script.restart();
	}

	@Override
	protected BatchResult submit(List<Operation> operations) {
		return submit(1, operations);
	}

	@Override
	protected BatchResult submit(long connection, List<Operation> operations) {
		return this.script.submit(this.codec, connection, operations);
	}

	@Override
	protected List<String> heard() {
		String marker = MARKER + " " + ++this.markers;
		String last = REPLY_CHANNELS.get(0) + " " + marker;
		submit(List.of(new Operation.Announce(REPLY_CHANNELS.get(0), marker)));
		Await.until("all is heard", () -> this.told, (seen) -> seen.contains(last));
		List<String> heard = this.told.stream().filter((each) -> !each.contains(MARKER)).toList();
		this.told.clear();
		return heard;
	}

	@Override
	protected void advance(Duration duration) {
		this.script.clock.advance(duration);
	}

	@Override
	protected Duration fenceRetention() {
		return Duration.ofSeconds(1);
	}

	@Override
	protected boolean keepsFences() {
		return true;
	}

	@Override
	protected Duration maxClockSkew() {
		return Duration.ofMillis(500);
	}

	@Nested
	class FallingGuard extends FallingGuardContract {

		@Override
		protected BatchResult submit(List<Operation> operations) {
			return submit(1, operations);
		}

		@Override
		protected BatchResult submit(long connection, List<Operation> operations) {
			return LeaseScriptContractTests.this.submit(connection, operations);
		}

		@Override
		protected void advance(Duration duration) {
			LeaseScriptContractTests.this.advance(duration);
		}

		@Override
		protected Duration fenceRetention() {
			return LeaseScriptContractTests.this.fenceRetention();
		}

		@Override
		protected Duration maxClockSkew() {
			return LeaseScriptContractTests.this.maxClockSkew();
		}

		@Override
		protected void empty() {
			LeaseScriptContractTests.this.empty();
		}

		@Override
		protected void restart() {
			LeaseScriptContractTests.this.restart();
		}

		@Override
		protected List<String> heard() {
			return List.of();
		}

	}

	@Nested
	class RollCall extends RollCallContract {

		@Override
		protected BatchResult submitWithoutRollCall(List<Operation> operations) {
			BatchCodec without = new BatchCodec(LeaseScriptContractTests.this.settings.withRollCall(false), "");
			return LeaseScriptContractTests.this.script.submit(without, 1, operations);
		}

		@Override
		protected BatchResult submit(List<Operation> operations) {
			return submit(1, operations);
		}

		@Override
		protected BatchResult submit(long connection, List<Operation> operations) {
			return LeaseScriptContractTests.this.submit(connection, operations);
		}

		@Override
		protected void advance(Duration duration) {
			LeaseScriptContractTests.this.advance(duration);
		}

		@Override
		protected Duration fenceRetention() {
			return LeaseScriptContractTests.this.fenceRetention();
		}

		@Override
		protected Duration maxClockSkew() {
			return LeaseScriptContractTests.this.maxClockSkew();
		}

		@Override
		protected void empty() {
			LeaseScriptContractTests.this.empty();
		}

		@Override
		protected void restart() {
			LeaseScriptContractTests.this.restart();
		}

		@Override
		protected List<String> heard() {
			return List.of();
		}

	}

}
