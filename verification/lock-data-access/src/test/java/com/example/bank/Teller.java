package com.example.bank;

import java.util.Map;

import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The caller of the locked method. A test calls it directly, or in a web request. */
@RestController
class Teller {

	/** Runs between the earlier read and the locked method. */
	volatile Runnable meanwhile;

	private final Deposits deposits;

	private final Map<String, Access> libraries;

	private final TransactionTemplate transactions;

	Teller(Deposits deposits, Map<String, Access> libraries, TransactionTemplate transactions) {
		this.deposits = deposits;
		this.libraries = libraries;
		this.transactions = transactions;
	}

	@PostMapping("/deposits")
	void deposit(@RequestBody Way way) {
		if (way.outerTransaction()) {
			this.transactions.executeWithoutResult((status) -> checkAndAdd(way));
		}
		else {
			checkAndAdd(way);
		}
	}

	private void checkAndAdd(Way way) {
		Access access = this.libraries.get(way.library());
		if (way.earlierRead() && access.read().getAsInt() < 0) {
			throw new IllegalStateException("The account is overdrawn");
		}
		this.meanwhile.run();
		this.deposits.add(1, access);
	}

	/** How a deposit reaches the locked method. */
	record Way(String library, boolean outerTransaction, boolean earlierRead, boolean webRequest) {

	}

}
