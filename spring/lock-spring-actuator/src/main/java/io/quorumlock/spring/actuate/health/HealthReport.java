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

	/** The health statuses of Spring Boot that the checks use. */
	public enum Status {

		UP, DOWN, OUT_OF_SERVICE

	}

}
