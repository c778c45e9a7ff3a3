package io.quorumlock.spring.schedule.stored;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import io.quorumlock.node.LineCodec;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * One run in the history of a job, as the endpoint and the console show it. For a job
 * with items, an entry describes a round. The scheduled time and the start together
 * identify the run.
 * <p>
 * The instance and the error are shortened and masked once, when they enter an entry. The
 * canonical constructor only serves for copies, and takes them as they are.
 *
 * @param dueAt the scheduled time of the run
 * @param duration how long the run took, or {@code null} if its end is not known
 * @param missedSince the first missed time that this run catches up, or {@code null} if
 * it catches up none
 */
public record HistoryEntry(Instant dueAt, Instant startedAt, String instance, @Nullable Duration duration,
		Outcome outcome, @Nullable String error, @Nullable Instant missedSince) {

	public static final int MAX_INSTANCE_BYTES = 100;

	static final int MAX_ERROR_BYTES = 200;

	/** How much of a message is searched for passwords, before it is cut. */
	private static final int MAX_SEARCHED_BYTES = 4000;

	/**
	 * The prefix of a round's error if the scheduled method itself has failed, rather
	 * than an item.
	 */
	static final String METHOD_FAILED = "Method failed: ";

	/** The prefix of a round's error if both the method and an item have failed. */
	static final String METHOD_AND_ITEM_FAILED = "Method failed, and ";

	/**
	 * The most bytes that an outer exception may take, so that there is room for its root
	 * cause.
	 */
	private static final int MAX_WRAPPER_BYTES = 70;

	private static final Pattern CONTROL = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

	public HistoryEntry {
		dueAt = dueAt.truncatedTo(ChronoUnit.MILLIS);
		startedAt = startedAt.truncatedTo(ChronoUnit.MILLIS);

	}

	/**
	 * Creates an entry from any strings, which it shortens and whose passwords it masks.
	 */
	public HistoryEntry(Instant dueAt, Instant startedAt, String instance, @Nullable Duration duration, Outcome outcome,
			@Nullable String error) {
		this(dueAt, startedAt, firstLine(instance, MAX_INSTANCE_BYTES), duration, outcome, errorLineOrNull(error),
				null);
	}

	public static HistoryEntry begun(SavedRun run, @Nullable Instant missedSince) {
		return new HistoryEntry(run.dueAt(), run.startedAt(), firstLine(run.instance(), MAX_INSTANCE_BYTES), null,
				Outcome.RUNNING, null, missedSince);
	}

	/**
	 * Returns the first line of a text that is not blank, cut to a number of UTF-8 bytes.
	 * Control characters are replaced by question marks.
	 */
	public static String firstLine(String text, int maxBytes) {
		String first = text.lines().filter((each) -> !each.isBlank()).findFirst().orElse("");
		CharBuffer line = CharBuffer.wrap(CONTROL.matcher(first).replaceAll("?").strip());
		// The encoder stops before the first character that does not fit
		StandardCharsets.UTF_8.newEncoder().encode(line, ByteBuffer.allocate(maxBytes), true);
		return line.flip().toString().strip();
	}

	/**
	 * Returns an error as it is saved and shown. Its passwords are masked, also if an
	 * earlier version has saved it.
	 */
	static String errorLine(String error) {
		// What the cut leaves of a sentence can look like a password to the next reader
		String line = firstLine(error, MAX_SEARCHED_BYTES);
		String before;
		do {
			before = line;
			line = firstLine(PasswordMasker.mask(before), MAX_ERROR_BYTES);
		}
		while (!line.equals(before));
		return line;
	}

	private static @Nullable String errorLineOrNull(@Nullable String error) {
		return (error != null && !error.isBlank()) ? errorLine(error) : null;
	}

	/** Describes an exception and its root cause in one line, without passwords. */
	public static String describe(Throwable failure) {
		Throwable thrown = Futures.cause(failure);
		Throwable root = thrown;
		Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		for (Throwable cause = thrown; cause != null && seen.add(cause); cause = cause.getCause()) {
			root = cause;
		}
		return (seen.size() == 1) ? name(thrown)
				: firstLine(name(thrown), MAX_WRAPPER_BYTES) + ", caused by " + name(root);
	}

	private static String name(Throwable failure) {
		String message = messageOf(failure);
		return errorLine(
				ClassUtils.getShortName(failure.getClass()) + ((message != null) ? ": " + message.strip() : ""));
	}

	/** The message is the application's code, and may print entities in a cycle. */
	private static @Nullable String messageOf(Throwable failure) {
		try {
			return failure.getMessage();
		}
		catch (StackOverflowError ex) {
			return null;
		}
	}

	public boolean isSameRun(HistoryEntry other) {
		return this.dueAt.equals(other.dueAt) && this.startedAt.equals(other.startedAt);
	}

	boolean hasMethodFailed() {
		return this.error != null
				&& (this.error.startsWith(METHOD_FAILED) || this.error.startsWith(METHOD_AND_ITEM_FAILED));
	}

	/**
	 * Returns the error of the first item that failed in this round, or {@code null} if
	 * no item has failed.
	 */
	@Nullable String itemError() {
		if (this.error != null && this.error.startsWith(METHOD_AND_ITEM_FAILED)) {
			return this.error.substring(METHOD_AND_ITEM_FAILED.length());
		}
		return hasMethodFailed() ? null : this.error;
	}

	/**
	 * Returns whether a round is over, because all its items have a result or because its
	 * method has failed.
	 */
	public boolean hasEnded() {
		return this.duration != null || hasMethodFailed();
	}

	/**
	 * Returns whether an instance has done this run. An entry has only the beginning of a
	 * long id.
	 */
	public boolean isOf(String instanceId) {
		return firstLine(instanceId, MAX_INSTANCE_BYTES).equals(this.instance);
	}

	/** Returns a copy that catches up the missed times since the given one. */
	public HistoryEntry standingFor(Instant since) {
		return new HistoryEntry(this.dueAt, this.startedAt, this.instance, this.duration, this.outcome, this.error,
				since);
	}

	static @Nullable HistoryEntry read(String line) {
		return LineCodec.read(line,
				(fields) -> new HistoryEntry(Instant.ofEpochMilli(fields.number()),
						Instant.ofEpochMilli(fields.number()), fields.next(),
						fields.optional().map(Long::parseLong).map(Duration::ofMillis).orElse(null),
						Outcome.valueOf(fields.next()), fields.rest()));
	}

	String text() {
		return LineCodec.join(this.dueAt.toEpochMilli(), this.startedAt.toEpochMilli(), this.instance,
				(this.duration != null) ? this.duration.toMillis() : null, this.outcome,
				Objects.toString(this.error, ""));
	}

	HistoryEntry ended(@Nullable Instant at, Outcome how, @Nullable String why) {
		return new HistoryEntry(this.dueAt, this.startedAt, this.instance,
				(at != null) ? Duration.ofMillis(Math.max(0, Duration.between(this.startedAt, at).toMillis())) : null,
				how, Objects.equals(why, this.error) ? why : errorLineOrNull(why), this.missedSince);
	}

	/** The outcome of a run. */
	public enum Outcome {

		RUNNING, SUCCEEDED, FAILED,

		/**
		 * The run did not finish, because its instance died, was shut down or lost the
		 * lease.
		 */
		CUT_SHORT,

		/**
		 * The run has ended, but it is not known whether it succeeded. ShedLock, for
		 * example, does not report whether a method has failed.
		 */
		ENDED,

		/**
		 * No instance ran the job at this time, and the job does not catch up missed
		 * runs.
		 */
		SKIPPED

	}

}
