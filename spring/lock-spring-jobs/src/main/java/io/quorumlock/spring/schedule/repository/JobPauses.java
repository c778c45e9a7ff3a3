package io.quorumlock.spring.schedule.repository;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.schedule.stored.JobPause;
import io.quorumlock.spring.schedule.stored.PauseCommand;
import io.quorumlock.spring.schedule.stored.PauseScope;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads and saves the pause of one job.
 * <p>
 * Each pause or resume is a {@link PauseCommand} with a rising number, and every instance
 * remembers the latest command that it has seen. If the store shows an older command or
 * none, it has lost data, and the instance saves its command again. Thread-safe.
 */
public final class JobPauses {

	private static final Logger logger = Loggers.get(JobPauses.class);

	private final JobStateRepository repository;

	private final String name;

	private final PauseScope scope;

	private final AtomicBoolean repairing = new AtomicBoolean();

	/** The latest command that the store has ever shown or confirmed. */
	private @Nullable PauseCommand known;

	/** The command in force, which may also be one that version 0.3 has just given. */
	private @Nullable PauseCommand current;

	JobPauses(JobStateRepository repository, String name, PauseScope scope) {
		this.repository = repository;
		this.name = name;
		this.scope = scope;
	}

	/** Returns the pause as it was last seen, without asking the store. */
	public @Nullable JobPause current() {
		PauseCommand command;
		synchronized (this) {
			command = this.current;
		}
		return (command != null) ? command.pauseAt(this.repository.now()) : null;
	}

	/** Returns whether the job was last seen paused or resumed after a time. */
	public synchronized boolean hasChangedSince(Instant time) {
		return this.current != null && this.current.order() >= time.toEpochMilli();
	}

	/** Reads the pause from the store, and completes with whether the job is paused. */
	public CompletableFuture<Boolean> refresh() {
		return PauseValues
			.read(this.repository.keys(), this.scope,
					(key, valueKey) -> this.repository.store().query(LockName.ofJob(key), valueKey))
			.thenApply((stored) -> {
				PauseCommand latest = saw(stored);
				if (latest != null && !stored.lacking(latest).isEmpty()) {
					repair();
				}
				return current() != null;
			});
	}

	/** Pauses the job, or resumes it if the pause is {@code null}. */
	public CompletableFuture<?> save(@Nullable JobPause pause) {
		String text = (pause != null) ? pause.text() : JobPause.NONE;
		return change((stored, leases) -> {
			PauseCommand former = saw(stored);
			// A pause of an earlier version has stopped all jobs with this method, so its
			// end is meant for all of them too
			boolean endsSharedPause = pause == null && former != null && current() != null && stored.isShared(former);
			return write(PauseCommand.after(former, text, this.repository.now()),
					endsSharedPause ? PauseScope.of(null) : this.scope, stored.places(), leases);
		});
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void repair() {
		if (this.repairing.compareAndSet(false, true)) {
			// If the repair fails, the next refresh begins it again
			change(this::restore).whenComplete((done, failure) -> this.repairing.set(false));
		}
	}

	private CompletableFuture<Void> restore(PauseValues stored, Function<String, Lease> leases) {
		PauseCommand latest = saw(stored);
		if (latest == null || stored.lacking(latest).isEmpty()) {
			return CompletableFuture.completedFuture(null);
		}
		if (current() != null && !stored.mentions(latest)) {
			logger.atInfo()
				.addKeyValue("job", this.name)
				.log("The store has lost the pause of job {}, so this instance saves it again. The job stays paused",
						this.name);
		}
		return write(latest, this.scope, stored.lacking(latest), leases);
	}

	private CompletableFuture<Void> change(
			BiFunction<PauseValues, Function<String, Lease>, CompletableFuture<Void>> how) {
		return this.repository.store()
			.locked(this.repository.keys().control(),
					(leases) -> readAsHolder(leases).thenCompose((stored) -> how.apply(stored, leases)));
	}

	/** Saves the values again as they are, so that their retention begins anew. */
	CompletableFuture<?> renew(Function<String, Lease> leases) {
		return readAsHolder(leases).thenCompose(
				(stored) -> Futures.all(stored.all().stream().filter((value) -> value.saved() != null).toList(),
						(value) -> leases.apply(value.place().lock())
							.checkpoint(value.place().key())
							.saveAsync(Objects.requireNonNull(value.saved()), this.repository.retention().ofPause())));
	}

	CompletableFuture<PauseValues> readAsHolder(Function<String, Lease> leases) {
		return PauseValues.read(this.repository.keys(), this.scope,
				(key, valueKey) -> leases.apply(key).checkpoint(valueKey).readAsync());
	}

	/**
	 * Saves a command in one place after the other. A resume is kept for as long as a
	 * pause. Otherwise the older pause would reappear from a node that has missed the
	 * resume.
	 */
	private CompletableFuture<Void> write(PauseCommand command, PauseScope meantFor, List<PauseValues.Place> places,
			Function<String, Lease> leases) {
		PauseCommand labeled = new PauseCommand(command.order(), meantFor.label(command.pause()));
		CompletableFuture<Void> saved = CompletableFuture.completedFuture(null);
		for (PauseValues.Place place : places) {
			saved = saved
				.thenCompose((former) -> leases.apply(place.lock())
					.checkpoint(place.key())
					.saveAsync(place.valueFor(labeled), this.repository.retention().ofPause()))
				.thenRun(() -> saw(command, null));
		}
		return saved;
	}

	private @Nullable PauseCommand saw(PauseValues stored) {
		return saw(stored.command(), stored.ofLegacyVersion(this.repository.now()));
	}

	private synchronized @Nullable PauseCommand saw(@Nullable PauseCommand saved,
			@Nullable PauseCommand ofLegacyVersion) {
		this.known = PauseCommand.later(this.known, saved);
		this.current = PauseCommand.later(this.known, ofLegacyVersion);
		return this.current;
	}

}
