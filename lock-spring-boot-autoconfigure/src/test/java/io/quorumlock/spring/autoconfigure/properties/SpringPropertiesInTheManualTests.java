package io.quorumlock.spring.autoconfigure.properties;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that Spring Boot has each of its properties that the text of the manual names.
 * The test is in this module because it has most of Spring Boot on its class path, and
 * also runs on Spring Boot 3.5.
 */
class SpringPropertiesInTheManualTests {

	private static final Pattern NAME = Pattern
		.compile("`((?:spring|management|server|logging)(?:\\.[a-z0-9-]+)+)(?:\\.\\*)?[`:=]");

	private static final Pattern NOT_ON_THE_CLASS_PATH = Pattern
		.compile("spring\\.(cloud|jpa|quartz|redis\\.redisson|security)\\..*");

	/** The manual says that these exist only in the other version of Spring Boot. */
	private static final Pattern OF_THE_OTHER_VERSION = Pattern.compile(SpringBootVersion.getVersion().startsWith("3")
			? "spring[.]mongodb\\..*|.*[.]masterreplica" : "spring\\.data\\.mongodb\\..*");

	@Test
	void eachNameIsAPropertyOrAGroupOfProperties() throws IOException {
		Map<String, String> types = properties();
		assertThat(namesInTheManual()).contains("spring.lifecycle.timeout-per-shutdown-phase")
			.filteredOn(NOT_ON_THE_CLASS_PATH.asMatchPredicate().or(OF_THE_OTHER_VERSION.asMatchPredicate()).negate())
			.filteredOn((name) -> types.entrySet().stream().noneMatch((known) -> covers(known, name)))
			.isEmpty();
	}

	private static boolean covers(Map.Entry<String, String> known, String name) {
		return (known.getKey() + ".").startsWith(name + ".")
				|| (known.getValue().startsWith("java.util.Map") && name.startsWith(known.getKey() + "."));
	}

	private static Set<String> namesInTheManual() throws IOException {
		Set<String> names = new TreeSet<>();
		try (Stream<Path> files = Files.walk(Project.ROOT.resolve("src/docs"))) {
			// On the page about the architecture, such names are packages
			for (Path page : files.filter((file) -> file.toString().endsWith(".adoc"))
				.filter((file) -> !file.endsWith("architecture.adoc"))
				.toList()) {
				NAME.matcher(Files.readString(page)).results().forEach((name) -> names.add(name.group(1)));
			}
		}
		return names;
	}

	/** Returns the types of all properties that are not deprecated, by their names. */
	@SuppressWarnings("unchecked")
	private static Map<String, String> properties() throws IOException {
		Map<String, String> types = new HashMap<>();
		for (Resource file : new PathMatchingResourcePatternResolver()
			.getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
			Map<String, Object> metadata = JsonParserFactory.getJsonParser()
				.parseMap(file.getContentAsString(StandardCharsets.UTF_8));
			for (Map<String, Object> property : (List<Map<String, Object>>) metadata.get("properties")) {
				if (!property.containsKey("deprecation")) {
					types.put((String) property.get("name"), (String) property.getOrDefault("type", ""));
				}
			}
		}
		return types;
	}

}
