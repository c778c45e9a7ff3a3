package io.quorumlock.spring.versions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;

import io.quorumlock.spring.versions.Store.Product;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Records what the last release stores, for {@link StoredStateTests}. It runs only when
 * it is named with {@code -Dtest}, and needs MariaDB, MySQL, MongoDB and etcd on the
 * {@code PATH}.
 */
@RealTime
class StoredStateRecorder {

	private static final String RELEASE = "1.0-rc3";

	@ParameterizedTest
	@EnumSource
	void record(Product product, @TempDir Path folder) throws Exception {
		try (Store store = Store.startFlaggable(product);
				CounterInstance release = CounterInstance.released(RELEASE, folder.resolve("number"),
						CounterApplication.Job.RUN::equals)) {
			// An earlier deployment pauses a job, which then never runs on its new
			// schedule
			release.run("start " + String.join(" ", store.arguments("--lock.namespace=shop",
					"--lock.instance-id=earlier", Shipping.ARGUMENT, "--tracking.cron=@yearly")));
			release.run("shipping pause-tracking");
			release.run("start " + String.join(" ", store.arguments("--lock.namespace=shop",
					"--lock.instance-id=released", Catalog.ARGUMENT, Shipping.ARGUMENT, Archive.ARGUMENT)));
			release.run("catalog refresh 2 apple pear");
			release.run("shipping fail");
			release.run("catalog export");
			release.run("catalog pause");
			assertThat(release.ask("catalog permit")).isEqualTo("granted");
			release.run("archive take SHARED letters");
			release.run("archive take EXCLUSIVE index");
			if (product.hasBookmark()) {
				release.run("leave-bookmark");
			}
			release.run("billing run-and-pause north");
			if (!product.hasMessages()) {
				release.run("leave-letters");
			}
			release.run("keep");
			release.kill();
			if (product.dialect() != null) {
				abandonASweep(store, folder);
			}
			write(StoredState.resource(RELEASE, product),
					StoredState.record(store, RELEASE, ReleasedJars.jar(RELEASE)));
		}
	}

	@Test
	void recordQuorum(@TempDir Path folder) throws Exception {
		try (QuorumState quorum = new QuorumState();
				CounterInstance release = CounterInstance.released(RELEASE, folder.resolve("number"),
						CounterApplication.Job.RUN::equals)) {
			String start = "start " + String.join(" ",
					quorum.store().arguments("--lock.namespace=shop", "--lock.instance-id=released"));
			// The second deployment finds other incarnations, and replaces the first mark
			for (int generation = 1; generation <= 2; generation++) {
				quorum.numberIncarnationsFrom(10 * generation);
				release.run(start);
				quorum.awaitMark(generation);
				release.run((generation == 1) ? "stop" : "keep");
			}
			release.kill();
			write(QuorumState.resource(RELEASE), quorum.record());
		}
	}

	@Test
	void recordPortableFence(@TempDir Path folder) throws Exception {
		try (PortableDatabase derby = PortableEngine.DERBY.create();
				Connection connection = derby.connect();
				CounterInstance release = CounterInstance.released(RELEASE, folder.resolve("number"),
						(line) -> false)) {
			String url = derby.url() + ";user=" + derby.user() + ";password=" + derby.password();
			release.run("use-portable-fence " + url + " " + derby.tablePrefix());
			write(PortableFenceState.resource(RELEASE),
					StoredState.script(List.of(PortableFenceState.SCRIPT), ReleasedJars.jar(RELEASE))
							+ String.join("", new PortableFenceState(connection, derby.tablePrefix()).rows()));
		}
	}

	private static void write(String resource, String state) throws IOException {
		Path file = Path.of("src/test/resources", resource);
		Files.createDirectories(file.getParent());
		Files.writeString(file, state);
	}

	/** No application runs meanwhile, because it would complete the sweep. */
	private static void abandonASweep(Store store, Path folder) throws Exception {
		JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(store.url()));
		// After a complete sweep, the next one would not be due for an hour
		database.update("delete from lock_fence where name = '#cleanup'");
		OldFenceRows rows = new OldFenceRows(store);
		rows.add();
		try (CounterInstance release = CounterInstance.released(RELEASE, folder.resolve("number"), (line) -> false)) {
			release.run("begin-sweep " + store.url());
		}
		rows.remove();
	}

}
