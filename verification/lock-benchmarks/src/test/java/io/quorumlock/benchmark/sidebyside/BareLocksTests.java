package io.quorumlock.benchmark.sidebyside;

import java.time.Duration;
import java.util.List;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.load.RemoteRunner;
import io.quorumlock.benchmark.load.Round;
import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The program of the contestants is compiled against the present version, but also has to
 * run on the releases with which the benchmarks compare it.
 */
@RealTime
class BareLocksTests {

	@ParameterizedTest
	@ValueSource(strings = { "0.3", "0.5", "1.0-rc1", "1.0-rc2", "1.0-rc3" })
	void programAcquiresAndReleasesLocksWithARelease(String release) {
		LibraryVersion version = LibraryVersion.released(release);
		assertThat(version.classPath()).contains("quorum-lock-" + release + ".jar").doesNotContain("/lock-core");
		lockWith(version);
	}

	@Test
	void programAcquiresAndReleasesLocksWithThePresentVersion() {
		lockWith(LibraryVersion.PRESENT);
	}

	private static void lockWith(LibraryVersion version) {
		try (RedisServer server = RedisServer.start(); RemoteRunner jvm = new RemoteRunner(BareLocks.class, version)) {
			Round round = jvm.run(BareLocks.task(Workload.Access.PAUSED, 1, Library.QUORUM_LOCK, List.of(server.uri())),
					Duration.ofSeconds(1));
			jvm.disconnect();
			assertThat(round.rate()).isBetween(0.0, 500.0);
			assertThat(round.processorMicros()).isPositive();
		}
	}

}
