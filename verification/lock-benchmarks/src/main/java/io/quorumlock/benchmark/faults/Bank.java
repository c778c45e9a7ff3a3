package io.quorumlock.benchmark.faults;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import io.quorumlock.benchmark.contestant.Contestant;
import io.quorumlock.jdbc.fence.Fence;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The money, in a PostgreSQL of its own that nothing happens to. */
record Bank(JdbcTemplate jdbc, Fence fence) {

	Bank(String url) {
		this(new JdbcTemplate(new DriverManagerDataSource(url)), new Fence("lock_"));
	}

	void open(List<String> accounts) {
		this.jdbc.execute("drop table if exists account, lock_fence");
		this.jdbc.execute("create table account (name text primary key, balance int, token bigint)");
		this.jdbc.batchUpdate("insert into account values (?, 0, 0)",
				accounts.stream().map((name) -> new Object[] { name }).toList());
		this.jdbc.execute((ConnectionCallback<Fence>) (connection) -> {
			this.fence.createTable(connection);
			return this.fence;
		});
	}

	int balance(String account) {
		return balance(this.jdbc, account);
	}

	private static int balance(JdbcTemplate jdbc, String account) {
		return Objects
			.requireNonNull(jdbc.queryForObject("select balance from account where name = ?", Integer.class, account));
	}

	/**
	 * Reads, works, and writes one more, with all the protection that the lock has.
	 * Answers whether that was committed.
	 */
	boolean deposit(Contestant contestant, String account, long token, Runnable work) throws SQLException {
		try (Connection connection = Objects.requireNonNull(this.jdbc.getDataSource()).getConnection()) {
			JdbcTemplate own = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
			long checked = (contestant.guard() == Contestant.Guard.TOKEN) ? token : 0;
			// By hand, and before the read: a former holder could otherwise write between
			// this read and write
			if (checked > 0 && own.update("update account set token = ? where name = ? and token < ?", token, account,
					token) == 0) {
				return false;
			}
			connection.setAutoCommit(false);
			if (contestant.guard() == Contestant.Guard.FENCE
					&& this.fence.enter(connection, Fence.State.NEW, account, token, 0) != Fence.Outcome.ENTERED) {
				return false;
			}
			int balance = balance(own, account);
			work.run();
			int rows = own.update("update account set balance = ? where name = ? and token = ?", balance + 1, account,
					checked);
			connection.commit();
			return rows == 1;
		}
	}

}
