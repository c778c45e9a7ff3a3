package io.quorumlock.portable.table;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import io.quorumlock.store.LockStore;
import io.quorumlock.store.LockStore.Stored;
import io.quorumlock.store.LockStore.Write;
import io.quorumlock.store.LockStoreException;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What the writes of a batch do with the drivers that there are, and in a race. */
@Tag("gate")
class RowWriterTests {

	private PortableDatabase database;

	private WatchedDriver driver;

	private LockStore store;

	private LockStore rival;

	private void use(PortableEngine engine) {
		use(engine, (sql, method, call) -> call.call());
	}

	/** Stands for a database that refuses the statements which save round trips. */
	private static Object onlyPlainSql(String sql, String method, Callable<Object> call) throws Exception {
		if (sql.contains("select ?") || sql.contains("fetch next")) {
			throw new SQLException("Syntax error", "42610");
		}
		return call.call();
	}

	private void use(PortableEngine engine, WatchedDriver.Interceptor interceptor) {
		this.database = engine.create();
		this.driver = new WatchedDriver(this.database.dataSource());
		this.driver.interceptor = interceptor;
		this.store = Stores.opened(Stores.keeping(this.driver.dataSource(), Stores.settings(this.database)));
		this.rival = Stores.opened(Stores.own(this.database, Stores.settings(this.database)));
		this.driver.executed.clear();
		this.driver.failures.clear();
	}

	@AfterEach
	void close() {
		this.store.close();
		this.rival.close();
		this.database.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void keyThatExistsCausesNoErrorInTheDatabase(boolean knowsOnlyPlainSql) throws Exception {
		use(PortableEngine.POSTGRES_SERIALIZABLE,
				knowsOnlyPlainSql ? RowWriterTests::onlyPlainSql : (sql, method, call) -> call.call());
		this.rival.compareAndSet("b", null, "theirs");
		assertThat(this.store.compareAndSet("b", null, "ours")).isEmpty();
		assertThat(this.store.writeAll(creations("a", "b", "c"))).containsOnlyKeys("a", "c");
		assertThat(this.store.compareAndSet("b", null, "long".repeat(1000))).isEmpty();
		assertThat(this.store.list("b", "")).containsOnlyKeys("b");
		assertThat(this.driver.failures).isEmpty();
	}

	@Test
	void writesOfOneKindShareAStatement() throws Exception {
		use(PortableEngine.POSTGRES_SERIALIZABLE);
		Map<String, String> versions = this.store
			.writeAll(creations(IntStream.range(0, 100).mapToObj((i) -> "n" + i).toArray(String[]::new)));
		assertThat(this.store.writeAll(updates(versions))).hasSize(100);
		assertThat(this.driver.executed).extracting((sql) -> sql.substring(0, 6)).containsExactly("insert", "update");
	}

	/**
	 * PostgreSQL undoes the whole batch, and Derby goes on after the failed statement.
	 */
	@ParameterizedTest
	@EnumSource(names = { "POSTGRES_SERIALIZABLE", "DERBY" })
	void duplicateInABatchRefusesOnlyItself(PortableEngine engine) throws Exception {
		// The look-up then has a statement of its own, after which the rival can step in
		use(engine, RowWriterTests::onlyPlainSql);
		this.driver.interceptor = (sql, method, call) -> {
			if (method.equals("executeBatch")) {
				this.rival.compareAndSet("b", null, "theirs");
			}
			return call.call();
		};
		Map<String, String> versions = this.store.writeAll(creations("a", "b", "c"));
		assertThat(this.driver.failures).hasSize(1);
		assertThat(versions).containsOnlyKeys("a", "c");
		assertThat(this.rival.read(List.of("a", "b", "c")).records())
			.containsEntry("a", new Stored(versions.get("a"), "ours"))
			.containsEntry("c", new Stored(versions.get("c"), "ours"))
			.hasEntrySatisfying("b", (stored) -> assertThat(stored.text()).isEqualTo("theirs"));
	}

	/** Derby keeps the other rows of a failed batch, so a rival can find them. */
	@Test
	void insertThatIsRepeatedAfterARivalHasDeletedItsRowGetsANewVersion() throws Exception {
		use(PortableEngine.DERBY);
		AtomicReference<String> deleted = new AtomicReference<>();
		this.driver.interceptor = (sql, method, call) -> {
			if (!method.equals("executeBatch")) {
				return call.call();
			}
			this.rival.compareAndSet("b", null, "theirs");
			try {
				return call.call();
			}
			finally {
				deleted.set(this.rival.read(List.of("a")).records().get("a").version());
				assertThat(this.rival.compareAndDelete("a", deleted.get())).isTrue();
			}
		};
		Map<String, String> versions = this.store.writeAll(creations("a", "b", "c"));
		assertThat(this.rival.compareAndSet("a", deleted.get(), "outdated")).isEmpty();
		assertThat(this.rival.read(List.of("a")).records()).containsEntry("a", new Stored(versions.get("a"), "ours"));
	}

	@Test
	void driverNeedNotCountTheRowsOfABatch() throws Exception {
		use(PortableEngine.POSTGRES_SERIALIZABLE);
		this.driver.interceptor = (sql, method, call) -> {
			Object result = call.call();
			return (result instanceof int[] counts)
					? Arrays.stream(counts).map((count) -> Statement.SUCCESS_NO_INFO).toArray() : result;
		};
		Map<String, String> versions = this.store.writeAll(creations("a", "b", "c"));
		assertThat(versions).hasSize(3);
		this.rival.compareAndSet("b", versions.get("b"), "theirs");
		assertThat(this.store.writeAll(updates(versions))).containsOnlyKeys("a", "c");
	}

	@ParameterizedTest
	@CsvSource({ "40001,true", "40P01,true", "40003,false", "08006,false", "HYT00,false" })
	void onlyAStatementThatWasRolledBackIsRepeated(String state, boolean isRepeated) throws Exception {
		use(PortableEngine.POSTGRES_SERIALIZABLE);
		Map<String, String> versions = this.store.writeAll(creations("a", "b", "c"));
		for (List<Write> writes : List.of(updates(versions).subList(0, 1), updates(versions).subList(1, 3))) {
			AtomicBoolean hasFailed = new AtomicBoolean();
			this.driver.interceptor = (sql, method, call) -> {
				if (sql.startsWith("update") && !hasFailed.getAndSet(true)) {
					throw new SQLException("password=p1anted", state);
				}
				return call.call();
			};
			if (isRepeated) {
				assertThat(this.store.writeAll(writes)).hasSameSizeAs(writes);
			}
			else {
				assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.store.writeAll(writes))
					.withMessageContaining(state)
					.withMessageNotContaining("p1anted");
			}
		}
	}

	private static List<Write> creations(String... keys) {
		return Arrays.stream(keys).map((key) -> new Write(key, null, "ours")).toList();
	}

	private static List<Write> updates(Map<String, String> versions) {
		return versions.entrySet().stream().map((each) -> new Write(each.getKey(), each.getValue(), "next")).toList();
	}

}
