package io.quorumlock.spring.autoconfigure.actuate;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusMetricsExportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockMetricsAutoConfiguration}.
 */
class LockMetricsAutoConfigurationTests {

	@Test
	void prometheusShowsWhatAMetricMeans() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class,
					PrometheusMetricsExportAutoConfiguration.class, CompositeMeterRegistryAutoConfiguration.class,
					LockAutoConfiguration.class, RedisLockAutoConfiguration.class, LockMetricsAutoConfiguration.class))
			.withPropertyValues("lock.nodes=redis://127.0.0.1:" + FreePorts.next(), "lock.startup-check=none")
			.run((context) -> {
				String metrics = context.getBean(PrometheusMeterRegistry.class).scrape();
				assertThat(metrics.lines().filter((line) -> line.startsWith("# HELP lock_"))).isNotEmpty()
					.contains("# HELP lock_nodes_quorum How many votes a lease needs.")
					.allSatisfy((line) -> assertThat(line).matches("# HELP \\S+ \\S.*"));
			});
	}

	@Test
	void instanceOnADatabaseAgreesAndHasNothingToSync() {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			new ApplicationContextRunner().withInitializer(new Unhurried())
				.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class,
						PrometheusMetricsExportAutoConfiguration.class, DataSourceAutoConfiguration.class,
						CompositeMeterRegistryAutoConfiguration.class, LockAutoConfiguration.class,
						JdbcLockAutoConfiguration.class, LockMetricsAutoConfiguration.class))
				.withPropertyValues("spring.datasource.url=" + database.url())
				.run((context) -> {
					MeterRegistry meters = context.getBean(MeterRegistry.class);
					Await.until("it agrees", () -> meters.get("lock.instances.agree").gauge().value() == 1);
					assertThat(meters.get("lock.conflict").gauge().value()).isZero();
					assertThat(meters.find("lock.node.in.sync").gauges()).isEmpty();
				});
		}
	}

}
