package com.example.fencing;

import io.quorumlock.annotation.DistributedLock;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Accounts {

	private final JdbcClient jdbc;

	public Accounts(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	// tag::deposit[]
	@Transactional
	@DistributedLock(name = "accounts", key = "#id")
	public void deposit(long id, long amount) {
		String select = "select balance from account where id = ?";
		long balance = this.jdbc.sql(select).param(id).query(Long.class).single();
		String update = "update account set balance = ? where id = ?";
		this.jdbc.sql(update).params(balance + amount, id).update();
	}
	// end::deposit[]

}
