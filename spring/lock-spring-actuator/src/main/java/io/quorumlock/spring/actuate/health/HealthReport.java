package io.quorumlock.spring.actuate.health;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a health check, independent of the version of Spring Boot.
 */
public record HealthReport(Status status, Map<String, Object> details) {

	/** Returns this report with the detail {@code waiting}, unless nothing waits. */
	public HealthReport withWaits(List<String> waits) {
		Map<String, Object> all = new LinkedHashMap<>(this.details);
		all.put("waiting", waits);
		return waits.isEmpty() ? this : new HealthReport(this.status, all);
	}

	/**
	 * Returns this report as {@code OUT_OF_SERVICE} with the detail {@code fence}, unless
	 * there is no problem with a fence table.
	 */
	public HealthReport withFenceProblems(List<String> problems) {
		Map<String, Object> all = new LinkedHashMap<>(this.details);
		all.put("fence", problems);
		return problems.isEmpty() ? this
				: new HealthReport((this.status == Status.UP) ? Status.OUT_OF_SERVICE : this.status, all);
	}

	/** The health statuses of Spring Boot that the checks use. */
	public enum Status {

		UP, DOWN, OUT_OF_SERVICE

	}

}
