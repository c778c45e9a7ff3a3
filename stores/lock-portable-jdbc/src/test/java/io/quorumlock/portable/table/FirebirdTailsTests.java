package io.quorumlock.portable.table;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;

import com.zaxxer.hikari.util.DriverDataSource;
import io.quorumlock.store.LockStore;
import io.quorumlock.store.LockStore.Stored;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A write begins before a read of the same long record, and commits in the middle of it.
 * Firebird then frees the former tail, and gives its number to the next large object.
 */
@Installed(PortableEngine.FIREBIRD_PROGRAM)
class FirebirdTailsTests {

	/** Firebird frees a tail only in some of the rounds. */
	private static final int ROUNDS = 30;

	private static final int LENGTH = 5000;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void readerGetsTheTailOfItsVersion(boolean serverCommits) throws Exception {
		try (PortableDatabase database = PortableEngine.FIREBIRD.create();
				LockStore rival = Stores.opened(Stores.own(database, Stores.settings(database)));
				Connection writer = database.connect()) {
			WatchedDriver driver = new WatchedDriver(
					new DriverDataSource(database.url() + "&useFirebirdAutocommit=" + serverCommits, null,
							new Properties(), database.user(), database.password()));
			Stored former = new Stored(rival.compareAndSet("job", null, text(0)).orElseThrow(), text(0));
			writer.setAutoCommit(false);
			try (LockStore store = Stores.opened(Stores.keeping(driver.dataSource(), Stores.settings(database)))) {
				for (int round = 1; round <= ROUNDS; round++) {
					Row next = Row.of("job", round, text(round));
					replace(writer, database, next);
					// If the server commits, the reader's transaction ends at a write
					assertThat(store.compareAndSet("own" + round, null, "short")).isPresent();
					assertThat(rival.read(List.of("own" + round)).records()).hasSize(1);
					driver.interceptor = stoppingAtTail(() -> {
						writer.commit();
						rival.read(List.of("job"));
						return rival.compareAndSet("other" + next.version(), null, "x".repeat(LENGTH));
					});
					assertThat(read(store).equals(former)).as("the read during the write %d", round).isTrue();
					driver.interceptor = (sql, method, call) -> call.call();
					former = next.stored();
					assertThat(read(store).equals(former)).as("the read after the write %d", round).isTrue();
				}
			}
			finally {
				writer.rollback();
			}
		}
	}

	private static String text(int round) {
		return (round + " ").repeat(LENGTH).substring(0, LENGTH);
	}

	private static Stored read(LockStore store) throws Exception {
		return store.read(List.of("job")).records().get("job");
	}

	private static void replace(Connection writer, PortableDatabase database, Row row) throws SQLException {
		try (PreparedStatement statement = writer.prepareStatement("update " + database.tablePrefix()
				+ "record set record_stamp = ?, head = ?, tail = ? where record_key = ?")) {
			statement.setLong(1, row.version());
			statement.setString(2, row.head());
			statement.setString(3, row.tail());
			statement.setBytes(4, Row.bytes(row.key()));
			statement.executeUpdate();
		}
	}

	private static WatchedDriver.Interceptor stoppingAtTail(Callable<Object> meanwhile) {
		return (sql, method, call) -> sql.contains("tail")
				? WatchedDriver.stoppingAtEachRow((ResultSet) call.call(), meanwhile) : call.call();
	}

}
