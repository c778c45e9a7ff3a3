package io.quorumlock.benchmark.sidebyside;

import java.io.File;
import java.util.List;

import io.quorumlock.LockManager;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import io.quorumlock.benchmark.versions.ReleasedVersion;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * The client of the benchmarks is compiled against the present version, but also has to
 * run on the releases with which the benchmarks compare it.
 */
@RealTime
class ReleaseLoaderTests {

	@ParameterizedTest
	@ValueSource(strings = { "0.3", "0.5", "1.0-rc1" })
	void clientAcquiresAndReleasesALockWithARelease(String version) throws Exception {
		String jar = ReleasedVersion.jar(version);
		try (RedisServer server = RedisServer.start();
				ReleaseLoader loader = new ReleaseLoader(jar);
				LockClient client = loader.connect(Library.QUORUM_LOCK, List.of(server.uri()))) {
			assertThat(client.getClass().getClassLoader()).isSameAs(loader);
			// A release may have the present version number, so only its origin tells
			Class<?> released = loader.loadClass(LockManager.class.getName());
			assertThat(released.getProtectionDomain().getCodeSource().getLocation().toURI())
				.isEqualTo(new File(jar).toURI());
			assertThatNoException().isThrownBy(() -> {
				client.acquire("report").run();
				client.acquire("report").run();
			});
		}
	}

}
