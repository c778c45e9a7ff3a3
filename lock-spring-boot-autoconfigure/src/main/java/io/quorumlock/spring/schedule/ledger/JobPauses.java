package io.quorumlock.spring.schedule.ledger;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.spring.schedule.stored.JobPause;
import io.quorumlock.spring.schedule.stored.PauseCommand;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and saves the pause of one job.
 * <p>
 * Each pause or resume is a {@link PauseCommand} with a rising number, and every instance
 * remembers the latest command that it has seen. If the store shows an older command or
 * none, it has lost data, and the instance saves its command again. Thread-safe.
 */
public final class JobPauses {

	private static final Logger logger = LoggerFactory.getLogger(JobPauses.class);

	/** The key of the {@link PauseCommand}, which is saved with the job's id. */
	static final String COMMAND = "command";

	/**
	 * The key under which version 0.3 reads and saves a pause. That text has no number by
	 * which it could be ordered.
	 */
	static final String PAUSE = "pause";

	private final JobLedger ledger;

	private final String name;

	private final AtomicBoolean repairing = new AtomicBoolean();

	/** The latest command that the store has ever shown or confirmed. */
	private @Nullable PauseCommand known;

	/** The command in force, which may also be one that version 0.3 has just given. */
	private @Nullable PauseCommand current;

	JobPauses(JobLedger ledger, String name) {
		this.ledger = ledger;
		this.name = name;
	}

	/** Returns the pause as it was last seen, without asking the store. */
	public @Nullable JobPause current() {
		PauseCommand command;
		synchronized (this) {
			command = this.current;
		}
		return (command != null) ? command.pauseAt(this.ledger.now()) : null;
	}

	/** Reads the pause from the store, and completes with whether the job is paused. */
	public CompletableFuture<Boolean> refresh() {
		return read((key, text) -> this.ledger.store().query(LockName.ofJob(key), text)).thenApply((stored) -> {
			PauseCommand latest = saw(stored);
			if (latest != null && !stored.has(latest) && !stored.isOfNewerVersion()) {
				repair();
			}
			return current() != null;
		});
	}

	/** Pauses the job, or resumes it if the pause is {@code null}. */
	public CompletableFuture<?> save(@Nullable JobPause pause) {
		String text = (pause != null) ? pause.text() : JobPause.NONE;
		return change((stored) -> PauseCommand.after(saw(stored), text, this.ledger.now()));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void repair() {
		if (this.repairing.compareAndSet(false, true)) {
			// If the repair fails, the next refresh begins it again
			change(this::missing).whenComplete((done, failure) -> this.repairing.set(false));
		}
	}

	private @Nullable PauseCommand missing(Stored stored) {
		PauseCommand latest = saw(stored);
		if (latest == null || stored.has(latest) || stored.isOfNewerVersion()) {
			return null;
		}
		if (current() != null && stored.texts().noneMatch(latest.pause()::equals)) {
			logger.atWarn()
				.addKeyValue("job", this.name)
				.log("The store has lost the pause of job {}, so this instance saves it again", this.name);
		}
		return latest;
	}

	private CompletableFuture<?> change(Function<Stored, @Nullable PauseCommand> decision) {
		return this.ledger.store()
			.locked(this.ledger.keys().control(),
					(leases) -> read((key, text) -> leases.apply(key).checkpoint(text).readAsync())
						.thenCompose((stored) -> {
							PauseCommand command = decision.apply(stored);
							return (command != null) ? write(command, leases)
									: CompletableFuture.completedFuture(List.of());
						}));
	}

	/**
	 * Saves a command, and then its text for version 0.3. The order matters, because a
	 * younger text for version 0.3 that differs from the command counts as a command of
	 * that version. A resume is kept for as long as a pause. Otherwise the older pause
	 * would reappear from a node that has missed the resume.
	 */
	private CompletableFuture<List<Void>> write(PauseCommand command, Function<String, Lease> leases) {
		JobKeys where = this.ledger.keys();
		return leases.apply(where.controlOfId())
			.checkpoint(COMMAND)
			.saveAsync(command.text(), Checkpoint.MAX_RETENTION)
			.toCompletableFuture()
			.thenCompose((done) -> {
				saw(new Stored(command, null, List.of(), false));
				return Futures.all(where.former(),
						(key) -> leases.apply(key)
							.checkpoint(PAUSE)
							.saveAsync(command.pause(), Checkpoint.MAX_RETENTION));
			});
	}

	private synchronized @Nullable PauseCommand saw(Stored stored) {
		this.known = PauseCommand.later(this.known, stored.command());
		this.current = PauseCommand.later(this.known, stored.ofFormerVersion());
		return this.current;
	}

	private CompletableFuture<Stored> read(
			BiFunction<String, String, CompletionStage<Optional<Checkpoint.Saved>>> reader) {
		JobKeys where = this.ledger.keys();
		return Futures.all(where.former(), (key) -> reader.apply(key, PAUSE))
			.thenCombine(reader.apply(where.controlOfId(), COMMAND),
					(pauses, command) -> Stored.of(command.orElse(null), pauses, this.ledger.now()));
	}

	/**
	 * The texts about the pause that one read has found in the store.
	 *
	 * @param ofFormerVersion a later command that version 0.3 has saved, if there is one
	 * @param pauses the texts for version 0.3
	 */
	private record Stored(@Nullable PauseCommand command, @Nullable PauseCommand ofFormerVersion,
			List<Optional<Checkpoint.Saved>> pauses, boolean isOfNewerVersion) {

		static Stored of(Checkpoint.@Nullable Saved saved, List<Optional<Checkpoint.Saved>> pauses, Instant now) {
			PauseCommand command = (saved != null) ? PauseCommand.read(saved.text()) : null;
			PauseCommand former = pauses.stream()
				.flatMap(Optional::stream)
				.filter((pause) -> saved == null || command == null
						|| (!pause.text().equals(command.pause()) && pause.age().compareTo(saved.age()) < 0))
				.min(Comparator.comparing(Checkpoint.Saved::age))
				.map((pause) -> PauseCommand.after(command, pause.text(), now.minus(pause.age())))
				.orElse(null);
			return new Stored(command, former, pauses,
					saved != null && StoredFormat.newerThan(1, saved.text()).isPresent());
		}

		boolean has(PauseCommand latest) {
			return latest.equals(this.command) && this.pauses.stream()
				.allMatch((pause) -> pause.map(Checkpoint.Saved::text).orElse(JobPause.NONE).equals(latest.pause()));
		}

		Stream<String> texts() {
			return Stream.concat(Stream.ofNullable(this.command).map(PauseCommand::pause),
					this.pauses.stream().flatMap(Optional::stream).map(Checkpoint.Saved::text));
		}

	}

}
