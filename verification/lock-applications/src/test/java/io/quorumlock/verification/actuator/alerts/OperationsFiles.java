package io.quorumlock.verification.actuator.alerts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

import io.quorumlock.testkit.Project;

/**
 * The alert rules and the dashboard in {@code src/ops}.
 */
final class OperationsFiles {

	private static final String RULES = "prometheus/lock-rules.yml";

	private OperationsFiles() {
	}

	/** Returns the names of the alerts. */
	static List<String> alerts() {
		return find("- alert: (\\w+)", read(RULES));
	}

	/** Returns the expressions of the alerts and of the panels. */
	static List<String> expressions() {
		return find("\\bexpr\"?: (.*)", read(RULES) + read("grafana/locks.json").replace("\\\"", "\""));
	}

	/** Returns the rules with all their times shortened to seconds. */
	static String shortenedRules() {
		return read(RULES).replaceAll("for: \\d+[smh]", "for: 2s")
			.replaceAll("\\[\\d+[smh]]", "[20s]")
			.replaceAll("offset \\d+[smh]", "offset 20s")
			.replaceAll("_seconds\\) > [1-9]\\d*", "_seconds) > 2");
	}

	/** Returns the first group of each match. */
	static List<String> find(String pattern, String text) {
		return Pattern.compile(pattern).matcher(text).results().map((match) -> match.group(1)).toList();
	}

	private static String read(String file) {
		try {
			return Files.readString(Project.ROOT.resolve("src/ops").resolve(file));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
