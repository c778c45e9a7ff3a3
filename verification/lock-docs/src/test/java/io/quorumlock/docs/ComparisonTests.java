package io.quorumlock.docs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the comparison has the versions that this build uses.
 */
class ComparisonTests {

	private static final String PAGE = Page.read(Page.FOLDER.resolve("migrating.adoc")).text();

	@ParameterizedTest
	@CsvSource({ "ShedLock, shedlock.version", "Redisson, redisson.version",
			"Spring Integration, spring-integration.version", "Lock4j, lock4j.version" })
	void versionsAreThoseOfTheBuild(String library, String property) {
		Matcher version = Pattern.compile("<" + property + ">([^<]+)<")
			.matcher(Page.read(Page.ROOT.resolve("pom.xml")).text());
		assertThat(version.find()).isTrue();
		assertThat(PAGE).contains("| " + library + " " + version.group(1));
	}

	@ParameterizedTest
	@CsvSource({ "ShedLock, pom.xml, <shedlock.version>, spring-boot-4.version",
			"ShedLock, src/boot3/names.sed, <shedlock.version>)[^<]*/\\1, spring-boot.version",
			"Spring Integration, pom.xml, <spring-integration.version>, spring-boot-4.version",
			"Redisson, pom.xml, <redisson.version>, spring-boot-4.version" })
	void triedVersionsAreThoseOfTheBuild(String library, String file, String before, String springBoot) {
		String start = "* On Spring Boot " + versionAfter("<" + springBoot + ">", "pom.xml") + ":";
		String tried = library + " " + versionAfter(before, file);
		assertThat(PAGE.lines()).anyMatch((line) -> line.startsWith(start) && line.contains(tried));
	}

	private static String versionAfter(String text, String file) {
		Matcher version = Pattern.compile(Pattern.quote(text) + "([0-9.]+)")
			.matcher(Page.read(Page.ROOT.resolve(file)).text());
		assertThat(version.find()).isTrue();
		return version.group(1);
	}

}
