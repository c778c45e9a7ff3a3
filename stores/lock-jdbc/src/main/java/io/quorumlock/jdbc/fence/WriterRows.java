package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.quorumlock.jdbc.fence.Fence.Outcome;
import io.quorumlock.jdbc.fence.Fence.State;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.NameColumnCodec;
import org.jspecify.annotations.Nullable;

/**
 * The rows with which a writer enters the {@link Fence}: that of the lock itself, which
 * orders the writers, and those of all reader slots, which order it against the readers.
 * Each row follows the rules of a plain lock, with a token of its own.
 * <p>
 * One statement raises all rows, or locks them if the lease has raised them before. Only
 * H2 gets a statement for each row. Every statement locks the rows in the same order, so
 * that two writers cannot deadlock.
 */
final class WriterRows implements FenceRows {

	/**
	 * Changes each row that has no higher token, unless it has this token and this time
	 * already. If all rows are changed, none has a higher token.
	 */
	private static final String MYSQL_UPDATE = " on duplicate key update raised_at = if(token > values(token), "
			+ "raised_at, values(raised_at)), token = greatest(token, values(token))";

	/**
	 * Over how many seconds the times of successive writers are spread. Writers that pass
	 * the lock on keep the tokens of the reader slots, so only the time changes these
	 * rows.
	 */
	private static final int SPREAD_SECONDS = 61;

	private static final String POSTGRESQL_UPDATE = " on conflict (name) do update set token = excluded.token, "
			+ "raised_at = current_timestamp where f.token <= excluded.token";

	private final Fence fence;

	private final State state;

	private final IntSupplier seconds;

	/** The stored name of the lock itself, for messages. */
	private final String name;

	/** All rows, beginning with that of the lock itself. */
	private final List<Row> rows = new ArrayList<>();

	WriterRows(Fence fence, State state, Map<String, Long> tokens, Connection connection, IntSupplier seconds)
			throws SQLException {
		this.fence = fence;
		this.state = state;
		this.seconds = seconds;
		this.name = tokens.keySet().iterator().next();
		for (Map.Entry<String, Long> token : tokens.entrySet()) {
			this.rows.add(new Row(NameColumnCodec.of(token.getKey(), connection), token.getValue()));
		}
	}

	@Override
	public boolean canTry(FenceTable table, Connection connection) throws SQLException {
		return Dialect.of(connection) != Dialect.H2;
	}

	@Override
	public Optional<Outcome> tryEnter(FenceTable table, String before, Connection connection) throws SQLException {
		FenceTableCheck entry = entry(table, connection, this.state);
		FenceGuard guard = this.fence.guard(entry, table, before);
		return Optional.ofNullable(isRaised(table) ? compare(entry, guard) : raise(entry, guard));
	}

	@Override
	public Outcome enter(FenceTable table, Connection connection) throws SQLException {
		FenceTableCheck entry = entry(table, connection, this.state);
		Outcome outcome;
		if (entry.dialect() == Dialect.H2) {
			outcome = enterOneByOne(entry, entry(table, connection, State.RUNNING));
		}
		else {
			outcome = isRaised(table) ? compare(entry, FenceGuard.NONE) : null;
			outcome = (outcome != null) ? outcome : raise(entry, FenceGuard.NONE);
		}
		if (outcome == null) {
			throw Fence.keptChanging(this.name);
		}
		return outcome;
	}

	private FenceTableCheck entry(FenceTable table, Connection connection, State as) throws SQLException {
		return new FenceTableCheck(this.fence, table.sql(), connection, as, this.seconds.getAsInt());
	}

	private boolean isRaised(FenceTable table) {
		return this.fence.isRaised(table.sql(), this.rows.get(0).key(), this.rows.get(0).token());
	}

	private @Nullable Outcome enterOneByOne(FenceTableCheck entry, FenceTableCheck withoutSavepoint)
			throws SQLException {
		for (Row row : this.rows) {
			Outcome outcome = this.fence.enter(withoutSavepoint, row.key(), row.token());
			if (outcome != Outcome.ENTERED) {
				return outcome;
			}
		}
		entry.setSavepoint();
		return Outcome.ENTERED;
	}

	/**
	 * Raises all rows, and reads them if the update count does not prove that none has a
	 * higher token. On MySQL and MariaDB, an inserted row proves nothing.
	 * @return the outcome, or {@code null} if the guard has kept the rows as they were
	 */
	private @Nullable Outcome raise(FenceTableCheck entry, FenceGuard guard) throws SQLException {
		int size = this.rows.size();
		boolean isPostgres = entry.dialect() == Dialect.POSTGRESQL;
		boolean isProven;
		if (isPostgres) {
			isProven = entry.change(
					guard.before() + "insert into lock_fence as f (token, name) select t, n from " + postgresRows()
							+ " where " + condition(guard) + " order by i" + POSTGRESQL_UPDATE
							+ ((this.state == State.NEW) ? "; " + FenceTableCheck.SET_SAVEPOINT : ""),
					values(guard)) == size;
		}
		else {
			String time = entry.dialect().countedTime(this.rows.get(0).token() % SPREAD_SECONDS);
			// An updated row counts twice
			isProven = entry.change(entry.dialect().countedInsert()
					+ " lock_fence (token, name, raised_at) select t, n, " + time + " from (select ? as t, ? as n"
					+ " union all select ?, ?".repeat(size - 1) + ") r where " + condition(guard) + MYSQL_UPDATE,
					values(guard)) == 2 * size;
		}
		Outcome outcome = isProven ? Outcome.ENTERED
				: compare(entry, new FenceGuard("", guard.condition(), guard.values()));
		if (outcome == Outcome.ENTERED) {
			this.fence.noteRaised(entry.table(), this.rows.get(0).key(), this.rows.get(0).token());
			if (!isPostgres) {
				entry.setSavepoint();
			}
		}
		return outcome;
	}

	/**
	 * Takes a shared lock on all rows, and compares their tokens with those of the
	 * writer.
	 * @return the outcome, or {@code null} if a token has yet to be raised
	 */
	private @Nullable Outcome compare(FenceTableCheck entry, FenceGuard guard) throws SQLException {
		List<Long> leads;
		if (entry.dialect() == Dialect.POSTGRESQL) {
			leads = entry.query(guard.before() + "select f.token - t from " + postgresRows()
					+ " join lock_fence f on f.name = n where " + condition(guard) + " order by i for share of f",
					values(guard));
		}
		else {
			// For a list of names, InnoDB may scan the table and lock the rows of other
			// locks
			String one = "(select token - ? from lock_fence where name = ? and " + condition(guard)
					+ entry.dialect().shared() + ")";
			leads = entry.query(String.join(" union all ", Collections.nCopies(this.rows.size(), one)),
					this.rows.stream().flatMap((row) -> guard.after(row.token(), row.key()).stream()).toList());
		}
		if (leads.stream().anyMatch((lead) -> lead > 0)) {
			return Outcome.REFUSED;
		}
		return (Collections.frequency(leads, 0L) == this.rows.size()) ? Outcome.ENTERED : null;
	}

	/** Returns a table with the position, the token and the name of each row. */
	private String postgresRows() {
		return IntStream.range(0, this.rows.size())
			.mapToObj((i) -> "(" + i + ", ?, ?)")
			.collect(Collectors.joining(", ", "(values ", ") r (i, t, n)"));
	}

	private static String condition(FenceGuard guard) {
		return guard.condition().isEmpty() ? "true" : guard.condition();
	}

	private List<Object> values(FenceGuard guard) {
		List<Object> values = new ArrayList<>();
		for (Row row : this.rows) {
			values.add(row.token());
			values.add(row.key());
		}
		values.addAll(guard.values());
		return values;
	}

	/** A name as the table stores it, with the writer's token for that name. */
	private record Row(String key, long token) {
	}

}
