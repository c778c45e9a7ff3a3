package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.spring.schedule.stored.JobPause;
import io.quorumlock.spring.schedule.stored.PauseCommand;
import io.quorumlock.spring.schedule.stored.PauseScope;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * The values about the pause of a job, as one read has found them. A {@link PauseCommand}
 * is saved in up to three places, in this order:
 * <ol>
 * <li>With the job's id, under a key that has the digest of its {@link PauseScope}. No
 * other job writes there.</li>
 * <li>With the job's id, under the key that version 0.4 uses.</li>
 * <li>With the class and method name, and without the command's number, for version
 * 0.3.</li>
 * </ol>
 * The order matters, because a younger value for version 0.3 that differs from the
 * command counts as a command of that version. A value that is meant for another job is
 * neither obeyed nor repaired.
 */
record PauseValues(List<Value> all) {

	private static final String COMMAND = "command";

	private static final String PAUSE = "pause";

	/**
	 * Reads all values at once.
	 * @param reader reads a value, given the key of the control lock and that of the
	 * value
	 */
	static CompletableFuture<PauseValues> read(JobKeys keys, PauseScope scope,
			BiFunction<String, String, CompletionStage<Optional<Checkpoint.Saved>>> reader) {
		List<Place> places = new ArrayList<>();
		if (scope.digest() != null) {
			places.add(new Place(keys.controlOfId(), COMMAND + ":" + scope.digest()));
		}
		places.add(new Place(keys.controlOfId(), COMMAND));
		keys.legacy().forEach((key) -> places.add(new Place(key, PAUSE)));
		return Futures
			.all(places,
					(place) -> reader.apply(place.lock(), place.key())
						.thenApply((saved) -> saved
							.map((found) -> new Value(place, found.text(), scope.unlabel(found.text()), found.age()))
							.orElseGet(() -> new Value(place, null, null, Duration.ZERO))))
			.thenApply(PauseValues::new);
	}

	/** Returns the latest command that is saved with its number. */
	@Nullable PauseCommand command() {
		return this.all.stream()
			.flatMap((value) -> Stream.ofNullable(value.command()))
			.max(Comparator.comparingLong(PauseCommand::order))
			.orElse(null);
	}

	/** Returns a later command that version 0.3 has saved, if there is one. */
	@Nullable PauseCommand ofLegacyVersion(Instant now) {
		PauseCommand command = command();
		Optional<Duration> age = this.all.stream()
			.filter((value) -> command != null && command.equals(value.command()))
			.map(Value::age)
			.max(Duration::compareTo);
		return this.all.stream()
			.filter((value) -> !value.place().isNumbered() && value.content() != null)
			.filter((value) -> command == null || (!value.has(command) && value.age().compareTo(age.orElseThrow()) < 0))
			.min(Comparator.comparing(Value::age))
			.map((value) -> PauseCommand.after(command, Objects.requireNonNull(value.content()),
					now.minus(value.age())))
			.orElse(null);
	}

	/**
	 * Returns whether the pause of a command is saved without a label, so that other jobs
	 * obey it too.
	 */
	boolean isShared(PauseCommand command) {
		return this.all.stream()
			.anyMatch((value) -> !value.place().isNumbered() && command.pause().equals(value.saved()));
	}

	List<Place> places() {
		return this.all.stream().map(Value::place).toList();
	}

	/** Returns the places in which a command has to be restored. */
	List<Place> lacking(PauseCommand latest) {
		return this.all.stream().anyMatch(Value::isOfNewerVersion) ? List.of()
				: this.all.stream()
					.filter((value) -> !value.isOfOtherJob() && !value.has(latest))
					.map(Value::place)
					.toList();
	}

	/** Returns whether any place has the pause of a command. */
	boolean mentions(PauseCommand latest) {
		return this.all.stream()
			.flatMap((value) -> Stream.ofNullable(value.content()))
			.anyMatch((content) -> content.endsWith(latest.pause()));
	}

	/** The key of a control lock, and the key of a value that is kept with it. */
	record Place(String lock, String key) {

		private boolean isNumbered() {
			return !this.key.equals(PAUSE);
		}

		String valueFor(PauseCommand command) {
			return isNumbered() ? command.text() : command.pause();
		}

	}

	/**
	 * What one place has.
	 *
	 * @param saved the value as it is saved, or {@code null} if there is none
	 * @param content the value without its label, or {@code null} if there is none for
	 * this job
	 */
	record Value(Place place, @Nullable String saved, @Nullable String content, Duration age) {

		private @Nullable PauseCommand command() {
			return (this.content != null && this.place.isNumbered()) ? PauseCommand.read(this.content) : null;
		}

		private boolean has(PauseCommand command) {
			return this.place.valueFor(command).equals(Objects.requireNonNullElse(this.content, JobPause.NONE));
		}

		private boolean isOfOtherJob() {
			return this.saved != null && this.content == null;
		}

		private boolean isOfNewerVersion() {
			return this.content != null && this.place.isNumbered()
					&& StoredFormat.newerThan(1, this.content).isPresent();
		}

	}

}
