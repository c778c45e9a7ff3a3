package io.quorumlock.verification.transactions;

import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.LeaseLostException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An application with its locks in Redis, and its data in a database without a dialect.
 */
@Tag("gate")
class DataInDerbyTests {

	@Test
	void transactionsAreFenced() {
		try (RedisServer redis = RedisServer.shared();
				PortableDatabase derby = PortableEngine.DERBY.create();
				ConfigurableApplicationContext application = shop(redis, derby).run()) {
			String total = derby.tablePrefix() + "total";
			JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
			jdbc.execute("create table " + total + " (n int)");
			jdbc.execute("insert into " + total + " values (0)");
			Shop shop = application.getBean(Shop.class);
			shop.add(total);
			shop.add(total);
			// As the first transaction of a later holder does
			jdbc.update("update " + derby.tablePrefix() + "fence set token = token * 2 where name = 'shop/total'");
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> shop.add(total))
				.withMessageContaining("later holder");
			assertThat(jdbc.queryForObject("select n from " + total, Integer.class)).isEqualTo(2);
		}
	}

	@Test
	void waitTimeThatDerbyIgnoresIsReported() {
		try (RedisServer redis = RedisServer.shared(); PortableDatabase derby = PortableEngine.DERBY.create()) {
			// Spring Boot resets the loggers before it calls the initializers
			AtomicReference<Warnings> collected = new AtomicReference<>();
			shop(redis, derby).initializers((context) -> collected.set(new Warnings(TransactionFence.class)))
				.run("--lock.fence-wait-time=5s")
				.close();
			try (Warnings warnings = collected.get()) {
				assertThat(warnings.messages()).singleElement().asString().contains("derby.locks.waitTimeout");
			}
		}
	}

	private static SpringApplicationBuilder shop(RedisServer redis, PortableDatabase derby) {
		return new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
			.initializers(new Unhurried())
			.properties("spring.application.name=shop", "spring.datasource.url=" + derby.url(),
					"spring.datasource.driver-class-name=org.apache.derby.client.ClientAutoloadedDriver",
					"spring.datasource.username=" + derby.user(), "spring.datasource.password=" + derby.password(),
					"lock.nodes=redis://127.0.0.1:" + redis.port(), "lock.restart-guard=0",
					"lock.fence-transactions=true", "lock.jdbc.table-prefix=" + derby.tablePrefix(),
					"spring.flyway.enabled=false");
	}

	@EnableAutoConfiguration(exclude = DataRedisAutoConfiguration.class)
	static class Shop {

		private final JdbcTemplate jdbc;

		Shop(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Transactional
		@DistributedLock("total")
		public void add(String table) {
			int n = this.jdbc.queryForObject("select n from " + table, Integer.class);
			this.jdbc.update("update " + table + " set n = ?", n + 1);
		}

	}

}
