package com.example.advice;

import javax.sql.DataSource;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.jdbc.MissingFenceAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the test starter causes none of the warnings that are meant for production.
 */
@ExtendWith(OutputCaptureExtension.class)
class TestStarterWarningsTests {

	@Test
	void neitherFencingNorSchedulingIsMissed(CapturedOutput output) {
		RetryOrder.application()
			.withConfiguration(AutoConfigurations.of(MissingFenceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class))
			.withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:quiet"))
			.withBean(Invoices.class)
			.run((context) -> assertThat(context).hasSingleBean(MissingFenceAutoConfiguration.class));
		assertThat(output).doesNotContain("Invoices.send()");
	}

	static class Invoices {

		@Scheduled(cron = "@yearly")
		@Transactional
		@DistributedLock("invoices")
		public void send() {
		}

	}

}
