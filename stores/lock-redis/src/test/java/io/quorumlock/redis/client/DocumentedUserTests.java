package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The user that the reference describes may do what a node needs, and nothing else.
 */
class DocumentedUserTests {

	private static final Pattern CALL = Pattern.compile("redis\\.p?call\\('([A-Z]+)'");

	/** What the client sends besides the commands of the script. */
	private static final List<String> SENT = List.of("info", "script|load", "evalsha", "eval", "hdel", "subscribe",
			"ping");

	private final AclRule rule = AclRule.documented();

	@Test
	void mayUseTheCommandsThatAreSentAndNoOthers() {
		Set<String> needed = new TreeSet<>(SENT);
		CALL.matcher(LeaseScript.SOURCE + LeaseScript.read("node-sets.lua") + LeaseScript.read("members.lua"))
			.results()
			.map((MatchResult call) -> call.group(1).toLowerCase(Locale.ROOT))
			.forEach(needed::add);
		assertThat(this.rule.commands()).containsExactlyInAnyOrderElementsOf(needed);
	}

	@Test
	void maySaveAndReadCheckpoints() throws InterruptedException {
		try (RedisServer server = this.rule.start(RedisBinary.preferred());
				QuorumLockManager locks = PatientNodes.locks("one", List.of(this.rule.uri(server).toURI().toString()))
					.connect();
				Lease lease = locks.acquire(LeaseRequest.of("import"))) {
			Checkpoint page = lease.checkpoint("page");
			page.save("17", Duration.ofDays(1));
			assertThat(page.read().map(Checkpoint.Saved::text)).contains("17");
		}
	}

	@Test
	void mayTouchNothingElse() {
		try (RedisServer server = this.rule.start(RedisBinary.preferred())) {
			try (StatefulRedisConnection<String, String> connection = TestClient.connect(this.rule.uri(server))) {
				RedisCommands<String, String> redis = connection.sync();
				assertThat(redis.hset(LeaseScript.KEY, "a", "1")).isTrue();
				Stream
					.<ThrowingCallable>of(() -> redis.get("other"), () -> redis.publish("other", ""), redis::flushall,
							() -> redis.configGet("*"), () -> redis.scriptFlush())
					.forEach((call) -> assertThatExceptionOfType(RedisCommandExecutionException.class).isThrownBy(call)
						.withMessageStartingWith("NOPERM"));
			}

		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "+info", "+script|load" })
	void withoutARightItIsRefusedAndToldSo(String right) {
		AclRule less = this.rule.without(right);
		try (RedisServer server = less.start(RedisBinary.preferred());
				NodeFixture fixture = new NodeFixture(less.uri(server))) {
			fixture.node.start();
			Await.until("it is refused", () -> fixture.node.problem().isPresent());
			assertThat(fixture.node.problem()).map(NodeProblem::kind).contains(Kind.PERMISSION);
		}
	}

	@Test
	void leavesNothingInTheLogOfRefusals() {
		assertNothingIsRefused(RedisBinary.preferred());
	}

	/** Clients send further commands to a newer server, which may refuse them. */
	@Test
	@Installed("valkey-server")
	void leavesNothingInTheLogOfRefusalsOfValkey() {
		assertNothingIsRefused(RedisBinary.installed("valkey-server").orElseThrow());
	}

	private void assertNothingIsRefused(RedisBinary binary) {
		try (RedisServer server = this.rule.start(binary);
				NodeFixture fixture = new NodeFixture(this.rule.uri(server))) {
			fixture.connected();
			assertThat(server.execute("ACL LOG")).isEqualTo("*0");
		}
	}

}
