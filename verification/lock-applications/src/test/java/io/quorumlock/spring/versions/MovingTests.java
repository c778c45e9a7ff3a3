package io.quorumlock.spring.versions;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Processes whose locks move between PostgreSQL and Redis: in the steps of the reference,
 * for {@code -Dminutes}, and by mistake.
 */
@RealTime
@OpenEnded
class MovingTests {

	private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("minutes", 0));

	private static PostgresDatabase postgres;

	private static RedisServer redis;

	private static Ledger ledger;

	private static CounterInstance[] instances;

	private String namespace;

	@BeforeAll
	static void startAll(@TempDir Path folder) throws IOException {
		postgres = PostgresDatabase.create();
		redis = RedisServer.shared();
		ledger = new Ledger(folder);
		instances = Stream.generate(ledger::present).limit(LENGTH.isZero() ? 2 : 4).toArray(CounterInstance[]::new);
	}

	@AfterAll
	static void stopAll() {
		Arrays.stream(instances).forEach(CounterInstance::close);
		postgres.close();
		redis.close();
	}

	@BeforeEach
	void begin(TestInfo test) throws IOException {
		this.namespace = test.getTestMethod().orElseThrow().getName();
		ledger.reset();
	}

	@Test
	void toRedisAndBackWithoutAStop() throws IOException {
		Arrays.stream(instances).forEach((instance) -> instance.run(start(cache(), "--lock.nodes=datasource")));
		ledger.add(instances);
		String both = "datasource," + redis.uri();
		for (String nodes : List.of(both, redis.uri(), both, "datasource")) {
			for (int i = 0; i < instances.length; i++) {
				replace(instances[i], nodes);
				boolean isHalfway = i + 1 == instances.length / 2;
				long until = System.nanoTime() + (isHalfway ? LENGTH.toNanos() / 4 : 0);
				do {
					ledger.add(instances);
				}
				while (System.nanoTime() < until);
			}
		}
		Arrays.stream(instances).forEach((instance) -> instance.run("stop"));
		ledger.check("To Redis and back");
	}

	private void replace(CounterInstance instance, String nodes) {
		ledger.addWhile(() -> {
			instance.run("stop");
			instance.run(start(cache(), "--lock.nodes=" + nodes));
		}, Arrays.stream(instances).filter((other) -> other != instance).toArray(CounterInstance[]::new));
	}

	@Test
	void addingOrRemovingRedisStopsTheRollout() {
		instances[0].run(start());
		assertThat(instances[1].ask(start(cache()))).contains("set 'lock.nodes=datasource'");
		instances[0].run("stop");
		instances[1].run(start(cache()));
		Await.until("the database knows of it",
				() -> !postgres.query("select 1 from lock_instance where namespace = '" + this.namespace + "'")
					.isEmpty());
		assertThat(instances[0].ask(start())).contains("set 'lock.nodes=" + redis.uri() + "'");
		instances[1].run("stop");
		instances[0].run(start());
		instances[0].run("take");
	}

	@Test
	void version02IsFoundInEitherStore() throws Exception {
		String tables = "--lock.jdbc.table-prefix=released_";
		try (CounterInstance released = ledger.released("0.2")) {
			released.run(start(tables));
			ledger.add(released);
			released.run("lead");
			assertThat(instances[0].ask(start(tables, cache()))).contains("set 'lock.nodes=datasource'");
			released.run(start(tables, "--lock.nodes=datasource," + redis.uri()));
			ledger.add(released);
			released.run("lead");
			instances[0].run(start(tables, cache()));
			instances[0].run("take");
			released.run(start(tables, cache()));
			instances[0].run(start(tables, cache(), "--lock.nodes=datasource"));
			instances[0].awaitRefusal("not used until ");
		}
	}

	private static String cache() {
		return "--spring.data.redis.url=" + redis.uri();
	}

	private String start(String... properties) {
		return "start " + String.join(" ", Store.patientArguments())
				+ " --lock.leader.retry-interval=100ms --lock.namespace=" + this.namespace + " --spring.datasource.url="
				+ postgres.url() + " " + String.join(" ", properties);
	}

}
