package io.quorumlock.verification.operations;

import java.util.Objects;
import java.util.UUID;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A {@link FilledStore} in a relational database. */
final class FilledDatabase implements FilledStore {

	private static final int CHUNK = 100_000;

	private static final String DIGITS = "(select 0 as d union all select 1 union all select 2 union all select 3 "
			+ "union all select 4 union all select 5 union all select 6 union all select 7 union all select 8 "
			+ "union all select 9)";

	private final String product;

	private final Runnable stop;

	private final DataSource dataSource;

	private final JdbcTemplate jdbc;

	FilledDatabase(String product) {
		this.product = product;
		String url;
		if (product.equals("postgresql")) {
			PostgresServer server = PostgresServer.start();
			url = server.url();
			this.stop = server::close;
		}
		else if (product.equals("h2")) {
			url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
			this.stop = () -> new JdbcTemplate(new DriverManagerDataSource(url)).execute("shutdown");
		}
		else {
			InstalledServer server = InstalledServer.mariaDb();
			url = server.url();
			this.stop = server::close;
		}
		this.dataSource = new DriverManagerDataSource(url);
		this.jdbc = new JdbcTemplate(this.dataSource);
	}

	@Override
	public QuorumLockManager connect() {
		return JdbcLocks.connect(NAMESPACE, this.dataSource);
	}

	@Override
	public void addItems(int from, int to) {
		String texts = "'item 1 1 " + KEPT_UNTIL + " " + TEXT + "'";
		add(ITEMS, from, to, texts, KEPT_UNTIL);
		if (this.product.equals("postgresql")) {
			this.jdbc.execute("insert into lock_text (name, texts, token, kept_until) select name, texts, 1, "
					+ "kept_until from lock_name where texts is not null on conflict do nothing");
			this.jdbc.execute("vacuum analyze");
		}
	}

	@Override
	public void addUnused(int count) {
		add(UNUSED, 0, count, "null", 1);
	}

	private void add(String prefix, int from, int to, String texts, long keptUntil) {
		for (int first = from; first < to; first += CHUNK) {
			this.jdbc.execute("""
					insert into lock_name (name, fence, fence_kept_until, queue_kept_until, texts, kept_until, version)
					select concat('%s', 100000000 + %d + n), 1, 1, 0, %s, %d, 1
					from (select a.d + 10 * b.d + 100 * c.d + 1000 * d.d + 10000 * e.d as n
						from DIGITS a, DIGITS b, DIGITS c, DIGITS d, DIGITS e) numbers
					where n < %d order by n
					""".replace("DIGITS", DIGITS).formatted(prefix, first, texts, keptUntil, to - first));
		}
	}

	@Override
	public long countUnused() {
		return Objects.requireNonNull(this.jdbc.queryForObject(
				"select count(*) from lock_name where name > '" + UNUSED + "0' and name < '" + UNUSED + "9'",
				Long.class));
	}

	@Override
	public void close() {
		this.stop.run();
	}

}
