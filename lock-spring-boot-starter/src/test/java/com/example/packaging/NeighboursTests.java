package com.example.packaging;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application behaves with the starter as it did without.
 */
@Tag("slow")
class NeighboursTests {

	/** What the starter brings that other starters do not. */
	private static final Pattern OURS = Pattern.compile("/lock-(core|spring(?!-boot-starter))[/-]"
			+ "|/[^/]*(lettuce|netty|reactor|reactive-streams|resilience4j|redis|keyvalue)[^/]*\\.jar$");

	@Test
	void beansOfOtherStartersStayAsTheyAre() throws Exception {
		Map<String, String> without = beans((entry) -> !OURS.matcher(entry.toString()).find());
		assertThat(without).containsEntry("cacheManager", "org.springframework.cache.caffeine.CaffeineCacheManager")
			.containsKeys("customers", "dataSource", "healthEndpoint");
		Map<String, String> with = beans((entry) -> true);
		assertThat(with).containsKey("io.quorumlock.quorumLockManager").containsAllEntriesOf(without);
		with.keySet().removeAll(without.keySet());
		// Lettuce brings Reactor, for which Actuator has one more registry
		assertThat(with).allSatisfy((name, type) -> assertThat(name + type)
			.containsPattern("^lock|^leadership|io\\.quorumlock\\.|eactiveHealthContributorRegistry"));
	}

	@SuppressWarnings("unchecked")
	private static Map<String, String> beans(Predicate<Path> classPath) throws Exception {
		return (Map<String, String>) OwnClassPath.call(OwnClassPath.ofTest().filter(classPath),
				NeighboursApplication.class, "beans");
	}

}
