package io.quorumlock.spring.autoconfigure.legacy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockProperties;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.PropertyMetadata;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LegacyProperties}.
 */
class LegacyPropertiesTests {

	private static final String LOGGER = "io.quorumlock.spring.autoconfigure.LegacyProperties";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class))
		.withUserConfiguration(OfRedis.class)
		.withBean(FakeLockManager.class);

	@Test
	void renamedPropertyWorksUnlessThatOfTodayIsSet() {
		this.runner.withPropertyValues("lock.allowSentinel=true")
			.run((context) -> assertThat(context.getBean(RedisLockProperties.class).allowFailover()).isTrue());
		this.runner.withPropertyValues("lock.allow-sentinel=true", "lock.allow-failover=false")
			.run((context) -> assertThat(context.getBean(RedisLockProperties.class).allowFailover()).isFalse());
	}

	@Test
	void oneWarningNamesEachProperty() {
		try (Warnings warnings = new Warnings(LOGGER)) {
			this.runner
				.withPropertyValues("lock.allow-sentinel=true", "lock.restart-guard-strict=true",
						"lock.audit.max-records=5", "lock.wait-time=1s")
				.run((context) -> assertThat(warnings.messages()).singleElement()
					.asString()
					.contains("'lock.allow-sentinel' is deprecated: use 'lock.allow-failover'.",
							"'lock.restart-guard-strict' has no effect. A new server is quarantined",
							"'lock.audit.*' has no effect without 'lock.audit.type'")
					.doesNotContain("wait-time", "bootstrap-window"));
		}
	}

	@Test
	void missingAuditTypeIsNotBlamedOnAnEarlierVersion() {
		try (Warnings warnings = new Warnings(LOGGER)) {
			this.runner.withPropertyValues("lock.audit.max-records=5")
				.run((context) -> assertThat(warnings.messages()).singleElement()
					.asString()
					.contains("Properties without an effect are set. 'lock.audit.*' has no effect")
					.doesNotContain("version"));
		}
	}

	@Test
	void nothingIsSaidAboutPropertiesOfToday() {
		try (Warnings warnings = new Warnings(LOGGER)) {
			this.runner
				.withPropertyValues("lock.allow-failover=true", "lock.audit.type=none", "lock.audit.max-records=5")
				.run((context) -> assertThat(warnings.messages()).isEmpty());
		}
	}

	@Test
	@SuppressWarnings("unchecked")
	void theMetadataSaysTheSame() {
		Map<String, String> renamed = new TreeMap<>();
		Map<String, String> removed = new TreeMap<>();
		for (String json : PropertyMetadata.documents()) {
			for (Object each : (List<Object>) JsonParserFactory.getJsonParser().parseMap(json).get("properties")) {
				Map<String, Object> property = (Map<String, Object>) each;
				Map<String, String> deprecation = (Map<String, String>) property.getOrDefault("deprecation", Map.of());
				String name = (String) property.get("name");
				switch (deprecation.getOrDefault("level", "none")) {
					case "warning" -> renamed.put(name, deprecation.get("replacement"));
					case "error" -> removed.put(name, deprecation.get("reason"));
					// Spring Boot 3.5 deprecates a property of each endpoint
					default ->
						assertThat(deprecation.isEmpty() || name.startsWith("management.endpoint.")).as(name).isTrue();
				}
			}
		}
		assertThat(renamed).isEqualTo(LegacyProperties.RENAMED);
		assertThat(removed).isEqualTo(LegacyProperties.REMOVED);
	}

	@EnableConfigurationProperties(RedisLockProperties.class)
	static class OfRedis {

	}

}
