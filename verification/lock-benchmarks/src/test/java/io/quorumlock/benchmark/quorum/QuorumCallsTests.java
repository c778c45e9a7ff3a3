package io.quorumlock.benchmark.quorum;

import java.time.Duration;
import java.util.List;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.RemoteRunner;
import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** Tests that the contestants really lock a new key for each call, in all rounds. */
@RealTime
class QuorumCallsTests {

	@Test
	void annotatedMethodLocksANewKeyForEachCallUnlessKeysAreReused() {
		try (RemoteRunner jvm = new RemoteRunner(QuorumCalls.class, LibraryVersion.PRESENT)) {
			assertThat(isSeventeenthKeyLocked(jvm, Keys.NEW)).isTrue();
			assertThat(isSeventeenthKeyLocked(jvm, Keys.REUSED)).isFalse();
		}
	}

	private static boolean isSeventeenthKeyLocked(RemoteRunner jvm, Keys keys) {
		try (RedisQuorum quorum = RedisQuorum.start(3)) {
			jvm.run(QuorumCalls.task(Situation.THREE, keys, Library.QUORUM_LOCK, quorum.uris()), Duration.ofSeconds(1));
			jvm.disconnect();
			return quorum.servers()
				.stream()
				.anyMatch((server) -> server.execute("HEXISTS lock:{0}:v1 n:shop/payments/16").equals(":1"));
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "QUORUM_LOCK", "IMPATIENT_REDISSON", "BARE_REDLOCK" })
	void contestantGoesOnWithoutOneNode(Library library) {
		try (RedisQuorum quorum = RedisQuorum.start(3);
				RemoteRunner jvm = new RemoteRunner(QuorumCalls.class, LibraryVersion.PRESENT)) {
			List<String> task = QuorumCalls.task(Situation.DEAD, Keys.NEW, library, quorum.uris());
			jvm.run(task, Duration.ofMillis(100));
			quorum.server(0).kill();

			Await.until("calls succeed", () -> jvm.run(task, Duration.ofSeconds(1)).rate(), (rate) -> rate > 0);
		}
	}

	@Test
	void impatientRedissonStartsAlthoughANodeAnswersLate() {
		try (RedisQuorum quorum = RedisQuorum.start(3)) {
			quorum.server(2).execute("CLIENT PAUSE 10000");

			assertThatNoException().isThrownBy(() -> Library.IMPATIENT_REDISSON.connect(quorum.uris()).close());
		}
	}

}
