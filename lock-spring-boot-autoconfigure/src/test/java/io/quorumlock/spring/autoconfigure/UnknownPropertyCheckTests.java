package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link UnknownPropertyCheck}.
 */
class UnknownPropertyCheckTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class))
		.withBean(FakeLockManager.class);

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			lock.ttl                              | did you mean 'lock.lease-time'?
			lock.leader.ttl                       | did you mean 'lock.leader.lease-time'?
			lock.watchdog.interval                | renews a lock after a third of that time
			lock.node                             | did you mean 'lock.nodes'?
			lock.leaseTiem                        | did you mean 'lock.lease-time'?
			lock.wait-timeout                     | did you mean 'lock.wait-time'?
			lock.locks.payments.wait              | did you mean 'lock.locks.payments.wait-time'?
			lock.locks.nightly.report.wait-time   | write 'lock.locks[nightly.report].wait-time'
			lock.leader.roles.billing.colour      | 'lock.leader.roles.billing.colour' is unknown.
			""")
	void misspelledPropertyIsNamedWithTheClosest(String name, String advice) {
		try (Warnings warnings = new Warnings(UnknownPropertyCheck.class)) {
			this.runner.withPropertyValues(name + "=5s", "lock.lease-time=20s")
				.run((context) -> assertThat(warnings.messages()).singleElement().asString().contains(advice));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.colour=red", "lock.door.open=true", "lock.leaseTime=20s", "lock.nodes[0]=redis://a",
			"lock.locks.payments.wait-time=1s", "lock.locks[nightly.report].wait-time=1s", "lock.policy.names=a,b",
			"lock.leader.roles.billing.priority=1", "lock.problemdetails.enabled=false", "lock.allow-sentinel=true" })
	void nothingIsSaidAboutOthers(String property) {
		try (Warnings warnings = new Warnings(UnknownPropertyCheck.class)) {
			this.runner.withPropertyValues(property).run((context) -> assertThat(warnings.messages()).isEmpty());
		}
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			lock.redis.nodes,              lock.nodes
			lock.redis.password,           lock.password
			lock.redis.host,               lock.nodes
			lock.redis.ssl.bundle,         lock.ssl.bundle
			lock.redis.key-prefix,         lock.namespace
			lock.redlock.quorum,           lock.quorum
			lock.quorum.size,              lock.quorum
			lock.quorum.nodes,             lock.nodes
			lock.servers,                  lock.nodes
			lock.ttl,                      lock.lease-time
			lock.default-ttl-seconds,      lock.lease-time
			lock.watchdog.interval,        lock.lease-time
			lock.redis.renewal-interval,   lock.lease-time
			""")
	void guessIsNamedWithTheRightPropertyOrVariable(String guess, String meant) {
		assertThat(warningsOf(this.runner.withPropertyValues(guess + "=hidden"))).singleElement()
			.asString()
			.contains("'" + guess + "': did you mean '" + meant + "'?")
			.doesNotContain("hidden");
		assertThat(warningsOf(this.runner.withInitializer(new Variables(Map.of(variable(guess), "hidden")))))
			.singleElement()
			.asString()
			.contains(variable(guess) + ": did you mean " + variable(meant.replace("-", "")) + "?")
			.doesNotContain("hidden");
	}

	@Test
	void guessedListIsNamedOnce() {
		assertThat(warningsOf(
				this.runner.withPropertyValues("lock.redis.nodes[0]=redis://a", "lock.redis.nodes[1].host=b")))
			.containsExactly("Properties without an effect are set. 'lock.redis.nodes': did you mean 'lock.nodes'?");
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.file", "lock.type", "lock.door.ttl", "lock.account.password", "lock.server.colour",
			"lock.redis.cache-name", "lock.watchdog.email" })
	void nameThatOnlySharesAWordIsNoGuess(String name) {
		assertThat(warningsOf(this.runner.withPropertyValues(name + "=1")
			.withInitializer(new Variables(Map.of(variable(name), "1"))))).isEmpty();
	}

	@Test
	void variableThatFillsAPlaceholderHasAnEffect() {
		assertThat(warningsOf(this.runner.withPropertyValues("lock.lease-time=${LOCK_TTL:30s}")
			.withInitializer(new Variables(Map.of("LOCK_TTL", "20s"))))).isEmpty();
	}

	@Test
	void onlyWhatNoBeanReadsIsNamed() {
		assertThat(warningsOf(this.runner.withUserConfiguration(OwnSettings.class)
			.withPropertyValues("lock.redis.host=a", "lock.servers[0]=a", "lock.watchdog.interval=1s", "lock.ttl=1s")))
			.containsExactly("Properties without an effect are set. 'lock.ttl': did you mean 'lock.lease-time'?");
	}

	/** Kubernetes sets these for services named {@code lock} and {@code lock-nodes}. */
	@Test
	void variablesOfKubernetesAreNotMeant() {
		try (Warnings warnings = new Warnings(UnknownPropertyCheck.class)) {
			this.runner
				.withInitializer(
						new Variables(Map.of("LOCK_PORT", "tcp://10.0.0.1:80", "LOCK_NODES_PORT", "tcp://10.0.0.2:80",
								"LOCK_AUDIT_SERVICE_HOST", "10.0.0.3", "LOCK_REDIS_PORT", "tcp://10.0.0.4:6379",
								"LOCK_REDIS_SERVICE_HOST", "10.0.0.4", "LOCK_AUDIT_PORT_80_TCP", "tcp://10.0.0.3:80")))
				.run((context) -> {
					assertThat(context).hasNotFailed();
					assertThat(warnings.messages()).isEmpty();
				});
		}
	}

	@Test
	void mapOfNodesIsRefusedAsLocksWouldBeElsewhere() {
		this.runner.withPropertyValues("lock.nodes.first=redis://a:1")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("it is a map, and not a list"));
	}

	@Test
	void misspelledVariablesAreNamedOnlyWithinOurGroups() {
		try (Warnings warnings = new Warnings(UnknownPropertyCheck.class)) {
			this.runner
				.withInitializer(new Variables(Map.of("LOCK_CODE", "5s", "LOCK_LEADER_LEASE_TIME", "20s",
						"LOCK_CLOCK_DRIFT_RATIO", "0.02", "LOCK_LEADER_PRIORTY", "1", "LOCK_PROBLEMDETAILS_ON", "1")))
				.run((context) -> assertThat(warnings.messages())
					.containsExactly("Properties without an effect are set. LOCK_LEADER_PRIORTY: did you mean "
							+ "LOCK_LEADER_PRIORITY? LOCK_PROBLEMDETAILS_ON is unknown."));
		}
	}

	private static List<String> warningsOf(ApplicationContextRunner runner) {
		try (Warnings warnings = new Warnings(UnknownPropertyCheck.class)) {
			runner.run((context) -> assertThat(context).hasNotFailed());
			return List.copyOf(warnings.messages());
		}
	}

	private static String variable(String property) {
		return property.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
	}

	@EnableConfigurationProperties({ OwnGroup.class, OwnRoot.class })
	record OwnSettings(@Value("${lock.watchdog.interval}") String interval) {
	}

	@ConfigurationProperties("lock.redis")
	record OwnGroup(String host) {
	}

	@ConfigurationProperties("lock")
	record OwnRoot(List<String> servers) {
	}

}
