package io.quorumlock.spring.autoconfigure;

import java.util.Map;

import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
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

	/** Kubernetes sets these for services named {@code lock} and {@code lock-nodes}. */
	@Test
	void variablesOfKubernetesAreNotMeant() {
		try (Warnings warnings = new Warnings(UnknownPropertyCheck.class)) {
			this.runner
				.withInitializer(
						new Variables(Map.of("LOCK_PORT", "tcp://10.0.0.1:80", "LOCK_NODES_PORT", "tcp://10.0.0.2:80",
								"LOCK_AUDIT_SERVICE_HOST", "10.0.0.3", "LOCK_AUDIT_PORT_80_TCP", "tcp://10.0.0.3:80")))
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
	void variablesAreNamedOnlyWithinOurGroups() {
		try (Warnings warnings = new Warnings(UnknownPropertyCheck.class)) {
			this.runner
				.withInitializer(new Variables(Map.of("LOCK_TTL", "5s", "LOCK_LEADER_LEASE_TIME", "20s",
						"LOCK_CLOCK_DRIFT_RATIO", "0.02", "LOCK_LEADER_PRIORTY", "1", "LOCK_PROBLEMDETAILS_ON", "1")))
				.run((context) -> assertThat(warnings.messages())
					.containsExactly("Properties without an effect are set. LOCK_LEADER_PRIORTY: did you mean "
							+ "LOCK_LEADER_PRIORITY? LOCK_PROBLEMDETAILS_ON is unknown."));
		}
	}

}
