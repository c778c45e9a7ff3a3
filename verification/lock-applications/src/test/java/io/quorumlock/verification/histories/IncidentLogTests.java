package io.quorumlock.verification.histories;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plays incidents on two instances of {@link IncidentShop}, and checks that their logs
 * tell what has happened. The logs are left in {@code target/incidents}. With
 * {@code -Ddefault-times=true}, the instances have the times of production.
 */
@RealTime
class IncidentLogTests {

	private static final String LEADS = "Became leader of role 'inbox'";

	private static final String EXPIRED = "has expired";

	private static final String GONE = "' is unavailable";

	private static final String BACK = "Connected to the lock store";

	private static final String FAILED_OVER = "has failed over";

	private static final List<String> SHORT_LEASES = List.of("lock.lease-time=10s", "lock.leader.retry-interval=1s");

	private final Deque<AutoCloseable> running = new ArrayDeque<>();

	@AfterEach
	void stopAll() throws Exception {
		for (AutoCloseable each : this.running) {
			each.close();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "REDIS" })
	void aRollingUpdateLogsNoWarning(StoreKind store) throws IOException {
		List<String> times = new ArrayList<>(List.of(TestTimeouts.properties()));
		times.add("lock.restart-guard=0");
		Scene scene = begin("rolling-update", store, times);
		for (IncidentHost host : scene.both()) {
			int terms = scene.lines(LEADS).size();
			host.stop();
			Await.sparinglyUntil("the other instance leads", () -> scene.lines(LEADS).size() > terms);
			host.start();
			host.awaitBooking();
		}
		assertThat(scene.lines(" WARN ")).isEmpty();
		assertThat(scene.lines(" ERROR ")).isEmpty();
		assertThat(scene.lines(EXPIRED)).isEmpty();
		if (store == StoreKind.POSTGRESQL) {
			// A start waits only briefly for Redis, and a late connection is logged
			assertThat(scene.lines(BACK)).isEmpty();
		}
		assertThat(scene.lines("Stepped down from role 'inbox'", "shuts down")).hasSize(2);
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "REDIS" })
	void theSuccessorOfAKilledLeaderNamesIt(StoreKind store) throws IOException {
		Scene scene = begin("kill", store, SHORT_LEASES);
		String killed = scene.leader.instanceId();
		scene.leader.holdLock();
		scene.leader.jvm().kill();
		scene.leader.start();
		Await.sparinglyUntil("another instance leads", () -> scene.lines(LEADS).size() > 1);
		scene.awaitBookings();
		assertThat(scene.lines(LEADS, killed, EXPIRED)).hasSize(1);
		assertThat(scene.lines(GONE)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "REDIS" })
	void aFrozenHolderSaysThatItWasPaused(StoreKind store) throws IOException {
		Scene scene = begin("frozen-holder", store, SHORT_LEASES);
		scene.leader.holdLock();
		scene.leader.jvm().pause();
		scene.follower.awaitLine(LEADS, scene.leader.instanceId(), EXPIRED);
		scene.leader.jvm().resume();
		scene.leader.awaitLine("Lost role 'inbox'", "this process was paused");
		scene.leader.awaitLine("Lost lock 'orders", "this process was paused");
		scene.leader.jvm().tell(IncidentShop.LEAVE);
		scene.awaitBookings();
		assertThat(scene.leader.lines("Check the store")).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "REDIS" })
	void bothInstancesReportARestartOfTheStore(StoreKind store) throws IOException {
		Scene scene = begin("restart", store, SHORT_LEASES);
		Runnable restart = scene.servers.strike(Action.CRASH, 0);
		scene.both().forEach((host) -> host.awaitLine(GONE));
		restart.run();
		scene.both().forEach((host) -> host.awaitLine(BACK));
		scene.awaitBookings();
		assertThat(scene.lines("Lock store", "was restarted", "quarantined")).isNotEmpty();
		assertThat(scene.lines(FAILED_OVER)).isEmpty();
		assertThat(scene.lines("Check its URL")).isEmpty();
		assertThat(scene.lines("check the host and the port")).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "SENTINEL" })
	void aFailoverIsToldFromARestart(StoreKind store) throws IOException {
		Scene scene = begin("failover", store, SHORT_LEASES);
		if (scene.servers instanceof PostgresServers postgres) {
			postgres.addStandby();
			scene.awaitBookings();
		}
		scene.servers.strike(Action.FAILOVER, 0);
		scene.both().forEach((host) -> host.awaitLine(FAILED_OVER));
		scene.awaitBookings();
		assertThat(scene.lines("Lock store", "quarantined")).isNotEmpty();
		assertThat(scene.lines("was restarted,")).isEmpty();
	}

	/** Starts the store and two instances, and returns when both are at work. */
	private Scene begin(String incident, StoreKind store, List<String> times) throws IOException {
		List<String> properties = new ArrayList<>(List.of("spring.application.name=shop", "spring.flyway.enabled=false",
				"spring.main.banner-mode=off", "spring.docker.compose.enabled=false",
				"logging.config=classpath:io/quorumlock/verification/histories/logback.xml",
				"spring.output.ansi.enabled=never"));
		if (!Boolean.getBoolean("default-times")) {
			properties.addAll(times);
		}
		Servers servers = closeLater(switch (store) {
			case POSTGRESQL -> new PostgresServers();
			case SENTINEL -> new SentinelServers();
			default -> new RedisServers(1);
		});
		String url = (store == StoreKind.POSTGRESQL) ? servers.addresses()
				: closeLater(PostgresDatabase.create()).url();
		new JdbcTemplate(new DriverManagerDataSource(url)).execute("create table booking (id int)");
		properties.add("spring.datasource.url=" + url);
		properties.addAll(propertiesOf(store, servers));
		Path folder = Path.of("target", "incidents", incident + "-" + store.name().toLowerCase(Locale.ROOT));
		Scene scene = new Scene(servers, closeLater(new IncidentHost(1, folder, properties)),
				closeLater(new IncidentHost(2, folder, properties)));
		scene.leader.start();
		scene.leader.awaitLine(LEADS);
		scene.follower.start();
		scene.awaitBookings();
		return scene;
	}

	private static List<String> propertiesOf(StoreKind store, Servers servers) {
		if (store == StoreKind.SENTINEL) {
			URI sentinel = URI.create(servers.addresses());
			return List.of("spring.data.redis.sentinel.nodes=" + sentinel.getAuthority(),
					"spring.data.redis.sentinel.master=" + sentinel.getFragment(), "lock.allow-failover=true",
					"lock.fence-transactions=true");
		}
		String withoutRedis = "spring.autoconfigure.exclude=" + DataRedisAutoConfiguration.class.getName();
		return (store == StoreKind.POSTGRESQL) ? List.of(withoutRedis)
				: List.of(withoutRedis, "lock.nodes=" + servers.addresses(), "lock.fence-transactions=true");
	}

	private <T extends AutoCloseable> T closeLater(T started) {
		this.running.push(started);
		return started;
	}

	/** The store, and the hosts by the parts that they play at first. */
	private record Scene(Servers servers, IncidentHost leader, IncidentHost follower) {

		List<IncidentHost> both() {
			return List.of(this.leader, this.follower);
		}

		List<String> lines(String... phrases) {
			return Stream.of(this.leader, this.follower).flatMap((host) -> host.lines(phrases).stream()).toList();
		}

		void awaitBookings() {
			both().forEach(IncidentHost::awaitBooking);
		}

	}

}
