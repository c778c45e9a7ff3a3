package io.quorumlock.spring.health;

import java.util.Map;

/** What a health indicator has found, without the types of Spring Boot. */
public record HealthReport(Status status, Map<String, Object> details) {

	/** The codes of Spring Boot. */
	public enum Status {

		UP, DOWN, OUT_OF_SERVICE

	}

}
