package com.example.bank;

import io.quorumlock.annotation.DistributedLock;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The locked method, which always reads the balance again. */
@Service
class Deposits {

	@Transactional
	@DistributedLock(name = "account", key = "#id")
	public void add(int id, Access access) {
		access.write().accept(access.read().getAsInt() + 1);
	}

}
