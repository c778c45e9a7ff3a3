package io.quorumlock.spring.schedule;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.CompletionException;

import io.quorumlock.node.Words;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * One of the last runs of a job, as people see it. It has no duration if its end is not
 * known.
 */
public record PastRun(Instant dueAt, Instant startedAt, String instance, @Nullable Duration duration, Outcome outcome,
		@Nullable String error) {

	private static final int MAX_INSTANCE_BYTES = 100;

	private static final int MAX_ERROR_BYTES = 200;

	public PastRun {
		dueAt = dueAt.truncatedTo(ChronoUnit.MILLIS);
		startedAt = startedAt.truncatedTo(ChronoUnit.MILLIS);
		instance = firstLine(instance, MAX_INSTANCE_BYTES);
		error = (error != null && !error.isBlank()) ? firstLine(error, MAX_ERROR_BYTES) : null;
	}

	private static String firstLine(String text, int maxBytes) {
		CharBuffer line = CharBuffer.wrap(text.lines()
			.filter((each) -> !each.isBlank())
			.findFirst()
			.orElse("")
			.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?")
			.strip());
		// Ends before the first character that does not fit
		StandardCharsets.UTF_8.newEncoder().encode(line, ByteBuffer.allocate(maxBytes), true);
		return line.flip().toString().strip();
	}

	static String describe(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		return ClassUtils.getShortName(cause.getClass())
				+ ((cause.getMessage() != null) ? ": " + cause.getMessage().strip() : "");
	}

	static @Nullable PastRun read(String line) {
		return Words.read(line,
				(words) -> new PastRun(Instant.ofEpochMilli(words.number()), Instant.ofEpochMilli(words.number()),
						words.next(), words.optional().map(Long::parseLong).map(Duration::ofMillis).orElse(null),
						Outcome.valueOf(words.next()), words.rest()));
	}

	String text() {
		return Words.join(this.dueAt.toEpochMilli(), this.startedAt.toEpochMilli(), this.instance,
				(this.duration != null) ? this.duration.toMillis() : null, this.outcome,
				Objects.toString(this.error, ""));
	}

	PastRun ended(@Nullable Instant at, Outcome how, @Nullable String why) {
		return new PastRun(this.dueAt, this.startedAt, this.instance,
				(at != null) ? Duration.ofMillis(Math.max(0, Duration.between(this.startedAt, at).toMillis())) : null,
				how, why);
	}

	/** What has become of a run. */
	public enum Outcome {

		RUNNING, SUCCEEDED, FAILED,

		/** Its instance has died, was shut down or has lost the lease. */
		CUT_SHORT,

		/** ShedLock does not tell whether a method fails. */
		ENDED,

		/** No instance ran the job at this time, and it does not catch up. */
		SKIPPED

	}

}
