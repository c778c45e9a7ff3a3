package io.quorumlock.verification.operations;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A database server of its own, whose fence table is full of old rows. */
final class FenceBacklog implements AutoCloseable {

	private final Runnable stop;

	private final String url;

	private final boolean isPostgres;

	private final Connection connection;

	private final JdbcTemplate jdbc;

	FenceBacklog(String product, int rows) throws SQLException {
		this.isPostgres = product.equals("postgresql");
		if (this.isPostgres) {
			PostgresServer server = PostgresServer.start();
			this.stop = server::close;
			this.url = server.url();
		}
		else {
			InstalledServer server = InstalledServer.mariaDb();
			this.stop = server::close;
			this.url = server.url();
		}
		this.connection = DriverManager.getConnection(this.url);
		this.jdbc = new JdbcTemplate(new SingleConnectionDataSource(this.connection, true));
		new Fence("lock_").createTable(this.connection);
		this.jdbc.execute("create table booking (id bigint)");
		if (this.isPostgres) {
			this.jdbc.batchUpdate("alter table lock_fence drop constraint lock_fence_pkey",
					"insert into lock_fence select 'shop/orders/' || md5(g::text), 1, now() - interval '8 days' "
							+ "from generate_series(1, " + rows + ") g",
					"alter table lock_fence add primary key (name)");
		}
		else {
			// InnoDB orders the rows by their names anyway, and is filled faster like
			// this
			this.jdbc.batchUpdate("set unique_checks = 0, foreign_key_checks = 0",
					"insert into lock_fence select concat('shop/orders/', lpad(seq, 32, '0')), 1, "
							+ "now() - interval 8 day from seq_1_to_" + rows);
		}
	}

	String url() {
		return this.url;
	}

	/** Returns whether an old row is still there. The cleanup takes them in order. */
	boolean has(int row) {
		String key = this.isPostgres ? "md5('" + row + "')" : "lpad(" + row + ", 32, '0')";
		String name = this.jdbc.queryForObject("select concat('shop/orders/', " + key + ")", String.class);
		return !this.jdbc.queryForList("select 1 from lock_fence where name = ?", name).isEmpty();
	}

	long oldRows() {
		return this.jdbc.queryForObject("select count(*) from lock_fence where token = 1 and name like 'shop/%'",
				Long.class);
	}

	long bookings() {
		return this.jdbc.queryForObject("select count(*) from booking", Long.class);
	}

	/** Returns the token of the row with which the instances agree on who cleans. */
	List<Long> claim() {
		return this.jdbc.queryForList("select token from lock_fence where name = '#cleanup'", Long.class);
	}

	boolean isCleaned() {
		return claim().stream().anyMatch((token) -> token.intValue() == 0);
	}

	/** Saves the wait until a cleanup counts as abandoned. */
	void ageClaim() {
		this.jdbc.update("update lock_fence set raised_at = raised_at - interval '1' minute where name = '#cleanup'");
	}

	@Override
	public void close() throws SQLException {
		try {
			this.connection.close();
		}
		finally {
			this.stop.run();
		}
	}

}
