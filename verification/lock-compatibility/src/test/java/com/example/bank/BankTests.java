package com.example.bank;

import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class BankTests {

	@Test
	void startsOnItsDatabase() throws InterruptedException {
		// On a busy machine, the first lock can take longer than the file lets it wait
		try (ConfigurableApplicationContext context = SpringApplication.run(BankApplication.class,
				"--spring.config.name=bank", "--server.port=0", "--lock.policy.max-wait-time=1m",
				"--lock.locks.accounts.wait-time=1m")) {
			Accounts accounts = context.getBean(Accounts.class);
			assertThat(accounts.transfer("ann", "bob", 5)).startsWith("done");
			assertThat(accounts.balance("bob")).isEqualTo(5);
			assertThat(accounts.importRates()).contains(1);
			accounts.payInterest();
		}
	}

}
