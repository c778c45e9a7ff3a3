package io.quorumlock.benchmark.transaction;

import io.quorumlock.annotation.DistributedLock;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The service of the application, with one method for each kind of lock. */
class Accounts {

	private final EntityManager entities;

	private final JdbcTemplate jdbc;

	Accounts(EntityManager entities, JdbcTemplate jdbc) {
		this.entities = entities;
		this.jdbc = jdbc;
	}

	@Transactional
	public void deposit(long id) {
		this.entities.find(Account.class, id).deposit();
	}

	@Transactional
	@DistributedLock(name = "accounts", key = "#key")
	public void depositUnderQuorumLock(long id, long key) {
		this.entities.find(Account.class, id).deposit();
	}

	@Transactional
	public void depositUnderRowLock(long id) {
		this.entities.find(Account.class, id, LockModeType.PESSIMISTIC_WRITE).deposit();
	}

	@Transactional
	public void depositUnderAdvisoryLock(long id, long key) {
		this.jdbc.query("select pg_advisory_xact_lock(?)", (row) -> {
		}, key);
		this.entities.find(Account.class, id).deposit();
	}

}
