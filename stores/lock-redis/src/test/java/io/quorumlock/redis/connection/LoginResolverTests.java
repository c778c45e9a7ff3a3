package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.List;

import io.lettuce.core.RedisURI;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How long logging in to a server may take. */
class LoginResolverTests {

	private static final RedisNodeSettings SETTINGS = RedisNodeSettings.defaults();

	private final World world = new World(1);

	@Test
	void serverThatWasTooSlowGetsMoreTimeUntilItIsConnected() {
		LoginResolver login = login(SETTINGS);
		assertThat(limitOf(login)).isEqualTo(SETTINGS.handshakeTimeout());
		login.tryNextTarget(null);
		assertThat(limitOf(login)).isEqualTo(SETTINGS.silence());
		login.succeeded();
		assertThat(limitOf(login)).isEqualTo(SETTINGS.handshakeTimeout());
	}

	@Test
	void serverThatMayFailOverGetsNoMoreTime() {
		LoginResolver login = login(SETTINGS.withFailover(true, 0));
		login.tryNextTarget(null);
		assertThat(limitOf(login)).isEqualTo(SETTINGS.handshakeTimeout());
	}

	private LoginResolver login(RedisNodeSettings settings) {
		return new LoginResolver(List.of(RedisURI.create("redis://localhost")), settings,
				new SimulatedProcess("client", this.world, new SimulatedClock(this.world, 1, 0)));
	}

	private Duration limitOf(LoginResolver login) {
		var prepared = login.prepare().toCompletableFuture();
		this.world.runFor(0);
		assertThat(prepared).isCompleted();
		return prepared.join().getTimeout();
	}

}
