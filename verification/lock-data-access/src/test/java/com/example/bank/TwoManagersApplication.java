package com.example.bank;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * A bank with two databases, each with its transaction manager. The locks are in the
 * database of the orders, and the account is in the other one. The class is no component,
 * so that {@link BankApplication} does not find it.
 */
@EnableAutoConfiguration
class TwoManagersApplication {

	/** It needs no JPA, whose configuration has another name on Spring Boot 3.5. */
	static final String[] WITHOUT_JPA = { "spring.data.jpa.repositories.enabled=false",
			"spring.data.jdbc.repositories.enabled=false",
			"spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,"
					+ "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration" };

	@Bean
	@Primary
	HikariDataSource orders(@Value("${spring.datasource.url}") String url) {
		return pool(url);
	}

	@Bean
	HikariDataSource accounts(@Value("${bank.accounts-url}") String url) {
		return pool(url);
	}

	@Bean
	@Primary
	JdbcTransactionManager ordersManager(@Qualifier("orders") DataSource orders) {
		return new JdbcTransactionManager(orders);
	}

	/** The manager of the account has the same name as in the bank with one manager. */
	@Bean
	JdbcTransactionManager transactionManager(@Qualifier("accounts") DataSource accounts) {
		return new JdbcTransactionManager(accounts);
	}

	@Bean("JdbcClient")
	Access plainJdbc(@Qualifier("accounts") DataSource accounts) {
		return new BankApplication().plainJdbc(JdbcClient.create(accounts));
	}

	private static HikariDataSource pool(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMinimumIdle(2);
		return pool;
	}

}
