package io.quorumlock.benchmark.transaction;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The row that each call changes. It has no version, so only a lock protects it. */
@Entity
public class Account {

	@Id
	private long id;

	private long balance;

	/** Returns the primary key. */
	public long getId() {
		return this.id;
	}

	void deposit() {
		this.balance++;
	}

}
