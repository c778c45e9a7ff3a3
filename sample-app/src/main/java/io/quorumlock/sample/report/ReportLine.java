package io.quorumlock.sample.report;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import tools.jackson.databind.json.JsonMapper;

/**
 * Converts a report to and from a line of text, which an instance prints among its other
 * output. A pipe needs no port and no password, and the launcher still gets the line if
 * the process is killed right after printing it.
 */
public final class ReportLine {

	private static final String PREFIX = "@report ";

	private static final JsonMapper JSON = JsonMapper.builder().build();

	private static final Map<String, Class<? extends Report>> TYPES = types();

	private ReportLine() {
	}

	/**
	 * Formats a report.
	 * @param report the report
	 * @return the line, without a line break
	 */
	public static String write(Report report) {
		return PREFIX + report.getClass().getSimpleName() + " " + JSON.writeValueAsString(report);
	}

	/**
	 * Parses a line of an instance's output.
	 * @param line the line
	 * @return the report, or empty if the line is ordinary output
	 */
	public static Optional<Report> read(String line) {
		int space = line.indexOf(' ', PREFIX.length());
		if (!line.startsWith(PREFIX) || space < 0) {
			return Optional.empty();
		}
		return Optional.ofNullable(TYPES.get(line.substring(PREFIX.length(), space)))
			.map((type) -> JSON.readValue(line.substring(space + 1), type));
	}

	private static Map<String, Class<? extends Report>> types() {
		Map<String, Class<? extends Report>> types = new LinkedHashMap<>();
		for (Class<?> type : Report.class.getPermittedSubclasses()) {
			types.put(type.getSimpleName(), type.asSubclass(Report.class));
		}
		return Map.copyOf(types);
	}

}
