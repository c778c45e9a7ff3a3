package com.example.bank;

import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class BankTests {

	@Test
	void startsOnItsDatabase() throws InterruptedException {
		try (ConfigurableApplicationContext context = SpringApplication.run(BankApplication.class,
				"--spring.config.name=bank", "--server.port=0")) {
			Accounts accounts = context.getBean(Accounts.class);
			assertThat(accounts.transfer("ann", "bob", 5)).startsWith("done");
			assertThat(accounts.balance("bob")).isEqualTo(5);
			assertThat(accounts.importRates()).contains(1);
			accounts.payInterest();
		}
	}

}
