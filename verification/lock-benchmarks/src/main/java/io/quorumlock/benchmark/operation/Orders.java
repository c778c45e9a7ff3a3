package io.quorumlock.benchmark.operation;

import io.quorumlock.LockAccess;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The bean of a {@link Shop} with a method for each kind of call. */
class Orders {

	private final JdbcTemplate jdbc;

	Orders(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	@DistributedLock(name = "orders", key = "#key")
	public void plain(String key) {
	}

	@DistributedLock(name = "orders", key = "#key")
	@Transactional
	public void fenced(String key) {
		this.jdbc.execute("select 1");
	}

	@DistributedLock(name = "prices", key = "#key", access = LockAccess.SHARED)
	@Transactional
	public void read(String key) {
		this.jdbc.execute("select 1");
	}

	@DistributedLock(name = "prices", key = "#key", access = LockAccess.EXCLUSIVE)
	@Transactional
	public void write(String key) {
		this.jdbc.execute("select 1");
	}

}
