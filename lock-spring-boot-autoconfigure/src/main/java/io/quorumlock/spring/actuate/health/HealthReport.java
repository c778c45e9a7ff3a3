package io.quorumlock.spring.actuate.health;

import java.util.Map;

/**
 * The result of a health check, independent of the version of Spring Boot.
 */
public record HealthReport(Status status, Map<String, Object> details) {

	/** The health statuses of Spring Boot that the checks use. */
	public enum Status {

		UP, DOWN, OUT_OF_SERVICE

	}

}
