package io.quorumlock.portable.table;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.store.LockStore;
import io.quorumlock.store.LockStore.Stored;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Long records that a rival replaces while they are read. */
@Tag("gate")
class TailsTests {

	/** On Derby, the rival would wait for a reader that has stopped in its result. */
	@ParameterizedTest
	@ValueSource(ints = { 10, 5000, 15_000 })
	void readerThatStopsInTheMiddleBlocksNobody(int length) throws Exception {
		try (PortableDatabase database = PortableEngine.DERBY.create()) {
			readWhileReplaced(database, length, () -> null);
		}
	}

	/** At a checkpoint, HSQLDB deletes the large objects that no row has any more. */
	@ParameterizedTest
	@CsvSource({ "5000, false", "1000000, false", "5000, true" })
	void readerThatStopsInTheMiddleKeepsItsText(int length, boolean longvarIsLob) throws Exception {
		try (PortableDatabase database = PortableEngine.HSQLDB.create();
				Connection admin = database.connect();
				Statement statement = admin.createStatement()) {
			statement.execute("set database sql longvar is lob " + longvarIsLob);
			try {
				readWhileReplaced(database, length, () -> statement.execute("checkpoint"));
			}
			finally {
				statement.execute("set database sql longvar is lob false");
			}
		}
	}

	private static void readWhileReplaced(PortableDatabase database, int length, Callable<Object> afterWrite)
			throws Exception {
		try (LockStore rival = Stores.opened(Stores.own(database, Stores.settings(database)))) {
			WatchedDriver driver = new WatchedDriver(database.dataSource());
			Map<String, String> texts = new ConcurrentHashMap<>();
			AtomicReference<String> version = new AtomicReference<>();
			Callable<Object> rewrite = () -> {
				String text = (texts.size() + " ").repeat(length).substring(0, length);
				version.set(rival.compareAndSet("job", version.get(), text).orElseThrow());
				afterWrite.call();
				return texts.put(version.get(), text);
			};
			rewrite.call();
			try (LockStore store = Stores.opened(Stores.keeping(driver.dataSource(), Stores.settings(database)))) {
				driver.interceptor = (sql, method, call) -> {
					ResultSet result = (ResultSet) call.call();
					return (texts.size() < 5) ? WatchedDriver.stoppingAtEachRow(result, rewrite) : result;
				};
				Stored read = store.read(List.of("job")).records().get("job");
				assertThat(texts).hasSizeGreaterThan(1);
				assertThat(read.text().equals(texts.get(read.version()))).as("the text belongs to its version")
					.isTrue();
			}
		}
	}

}
