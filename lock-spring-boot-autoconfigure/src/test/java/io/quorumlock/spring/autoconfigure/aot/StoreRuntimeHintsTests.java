package io.quorumlock.spring.autoconfigure.aot;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.quorumlock.redis.script.LeaseScript;
import org.junit.jupiter.api.Test;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.aot.AotServices;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link StoreRuntimeHints}. */
class StoreRuntimeHintsTests {

	@Test
	void scriptsAndOptionalClassesOfTheStoresHaveHints() {
		RuntimeHints hints = registeredHints();
		assertThat(hints)
			.matches(RuntimeHintsPredicates.resource().forResource("io/quorumlock/redis/script/node-sets.lua"))
			.matches(RuntimeHintsPredicates.resource().forResource("io/quorumlock/jdbc/schema-h2.sql"));
		assertThat(hints.reflection().typeHints().map((hint) -> hint.getType().getName())).contains(
				"io.quorumlock.etcd.client.EtcdRecords", "io.quorumlock.redis.client.RedisNodes",
				"io.lettuce.core.RedisClient",
				"org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory");
	}

	@Test
	void lockScriptAndEachFileThatItIncludesHaveHints() {
		List<String> included = Pattern.compile("^-- include (\\S+)$", Pattern.MULTILINE)
			.matcher(LeaseScript.read("lease-node.lua"))
			.results()
			.map((line) -> line.group(1))
			.toList();
		RuntimeHints hints = registeredHints();
		Predicate<String> hasHint = (file) -> RuntimeHintsPredicates.resource()
			.forResource("io/quorumlock/redis/script/" + file)
			.test(hints);
		assertThat("lease-node.lua").matches(hasHint);
		assertThat(included).isNotEmpty().allMatch(hasHint);
	}

	private RuntimeHints registeredHints() {
		RuntimeHints hints = new RuntimeHints();
		AotServices.factories()
			.load(RuntimeHintsRegistrar.class)
			.stream()
			.filter(StoreRuntimeHints.class::isInstance)
			.forEach((registrar) -> registrar.registerHints(hints, getClass().getClassLoader()));
		return hints;
	}

}
