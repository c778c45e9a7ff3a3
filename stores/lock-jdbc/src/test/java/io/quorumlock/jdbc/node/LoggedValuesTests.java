package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.PostgresLeaseTables;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The two copies of the saved values on PostgreSQL. A store that has not looked for the
 * logged table stands for version 0.4.
 */
class LoggedValuesTests extends TimedPostgres {

	private static final SessionId ANN = new SessionId("ann");

	private static final Duration WEEK = Duration.ofDays(7);

	private PostgresLeaseTables tables;

	private LeaseStore present;

	private LeaseStore former;

	private long token;

	private long revision;

	private long connection = 1;

	@BeforeEach
	void connect() throws SQLException {
		database.empty();
		database.advance(Duration.ofSeconds(1));
		this.tables = (PostgresLeaseTables) database.tables(RULES, TimedDatabase.participant("present", false));
		this.present = new LeaseStore(this.tables, RULES);
		this.former = new LeaseStore(SqlLeaseTables.on(database.connection(), Dialect.POSTGRESQL, "lock_", RULES, null),
				RULES);
		acquire(Duration.ZERO);
	}

	/** The first save on a new connection goes through the rules. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void saveAfterACrashKeepsTheOtherKeysAndTheirAge(int reconnects) throws SQLException {
		save(this.present, "pause", "yes", WEEK);
		crash();
		acquire(Duration.ZERO);
		this.connection += reconnects;
		save(this.present, "page", "17", WEEK);
		assertThat(text(this.former, "pause")).isEqualTo("yes");
		crash();
		assertThat(text(this.present, "page")).isEqualTo("17");
		assertThat(query(this.present, "pause").remainingMillis()).isEqualTo(WEEK.minusSeconds(3).toMillis());
	}

	@Test
	void newerValueOfTheLegacyVersionWinsAndBecomesDurable() throws SQLException {
		save(this.present, "page", "1", WEEK);
		save(this.former, "page", "2", WEEK);
		assertThat(text(this.present, "page")).isEqualTo("2");
		cleanUp();
		crash();
		assertThat(text(this.present, "page")).isEqualTo("2");
		assertThat(text(this.former, "page")).isEmpty();
		cleanUp();
		assertThat(text(this.former, "page")).isEqualTo("2");
	}

	@Test
	void formerHolderChangesNeitherCopy() throws SQLException {
		Operation late = new Operation.SaveValue(ANN, this.token, "job", "page", new SavedValue(this.token, 9, "late"),
				WEEK.toMillis());
		crash();
		assertThat(run(this.present, late)).isEqualTo(new Answer.NotOwner());
		acquire(Duration.ZERO);
		save(this.present, "page", "new", WEEK);
		assertThat(run(this.present, late)).isEqualTo(new Answer.NotOwner());
		crash();
		assertThat(text(this.present, "page")).isEqualTo("new");
	}

	@Test
	void nextHolderCanReplaceAValueWhoseTokenWasAheadOfTheClock() throws SQLException {
		crash();
		acquire(Duration.ofMinutes(30));
		save(this.present, "page", "1", WEEK);
		crash();
		acquire(Duration.ZERO);
		save(this.present, "page", "2", WEEK);
		assertThat(text(this.present, "page")).isEqualTo("2");
	}

	@Test
	void replacedValueDoesNotComeBackAndExpiredRowsAreRemoved() throws SQLException {
		save(this.present, "page", "1", WEEK);
		save(this.former, "page", "2", Duration.ofHours(1));
		database.advance(Duration.ofDays(2));
		for (int i = 0; i < 2; i++) {
			assertThat(text(this.present, "page")).isEmpty();
			cleanUp();
		}
		assertThat(server.query("select name from lock_text union select name from lock_name")).containsExactly("");
	}

	@Test
	void pagesCoverTheNamesOfBothTables() throws SQLException {
		String line = "'key 1 0 9000000000000 text'";
		database.execute("insert into lock_text select 2 * i, " + line + ", 1, 9e12 from generate_series(1, 600) i",
				"insert into lock_name (name, texts, fence, fence_kept_until, queue_kept_until, kept_until, version) "
						+ "select 2 * i + 1, " + line + ", 1, 0, 0, 9e12, 1 from generate_series(1, 600) i");
		cleanUp();
		assertThat(server.query("select count(*) from lock_text join lock_name using (name, texts)"))
			.containsExactly("1200");
	}

	@Test
	void lockThatSavesNothingDoesNotTouchTheLoggedTable() throws SQLException {
		save(this.present, "page", "1", WEEK);
		database.execute("alter table lock_text rename to hidden");
		try {
			assertThat(run(this.present, new Operation.Acquire(ANN, 1, "job", this.token + 1, 1, true)))
				.isInstanceOf(Answer.Taken.class);
			assertThat(run(this.present, new Operation.Renew(ANN, GUARD))).isEqualTo(new Answer.Ok());
			run(this.present, new Operation.Release(ANN, this.token, "job"));
			acquire(Duration.ZERO);
		}
		finally {
			database.execute("alter table hidden rename to lock_text");
		}
	}

	private void crash() {
		database.execute("delete from lock_name", "delete from lock_session", "delete from lock_node");
		database.advance(Duration.ofSeconds(1));
	}

	private void cleanUp() throws SQLException {
		String after = "";
		do {
			String next = this.tables.loggedValues().reconcile(after).next();
			this.tables.unusedRows().purgeNames(after);
			after = next;
		}
		while (!after.isEmpty());
	}

	private void acquire(Duration ahead) throws SQLException {
		run(this.present, new Operation.QueryStatus(0));
		run(this.present, new Operation.Open(ANN, GUARD, "ann", "replies"));
		database.advance(Duration.ofSeconds(1));
		Answer.Free free = (Answer.Free) run(this.present, new Operation.QueryOwner("job"));
		this.token = Math.max(free.highestToken() + 1, database.nowMicros() + ahead.toMillis() * 1000);
		assertThat(run(this.present, new Operation.Acquire(ANN, this.token, "job", this.token, 1, false)))
			.isEqualTo(new Answer.Granted());
	}

	private void save(LeaseStore store, String key, String text, Duration retention) throws SQLException {
		assertThat(
				run(store,
						new Operation.SaveValue(ANN, this.token, "job", key,
								new SavedValue(this.token, this.revision++, text), retention.toMillis())))
			.isEqualTo(new Answer.Ok());
	}

	private String text(LeaseStore store, String key) throws SQLException {
		return query(store, key).value().value();
	}

	private Answer.Saved query(LeaseStore store, String key) throws SQLException {
		return (Answer.Saved) run(store, new Operation.QueryValue("job", key));
	}

	private Answer run(LeaseStore store, Operation operation) throws SQLException {
		return store.run(List.of(operation), this.connection).get(0);
	}

}
