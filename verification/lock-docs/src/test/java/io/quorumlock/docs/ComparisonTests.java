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

}
