package io.quorumlock.spring.schedule.item;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Checkpoint;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.repository.RunRepository;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RoundProgress;
import io.quorumlock.spring.schedule.stored.RoundReport;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes what this instance knows about a job's rounds into the stored history and
 * progress, under the job's control locks. Only one write is in progress at a time, and a
 * write that fails is retried. No method blocks. Thread-safe.
 */
final class RoundReportWriter {

	private static final Logger logger = Loggers.get(RoundReportWriter.class);

	private static final Duration RETRY = Duration.ofSeconds(1);

	private final JobState job;

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final ApplicationState application;

	private final Function<ItemRound, RoundReport> reports;

	private final Supplier<RoundProgress.@Nullable Worker> worker;

	/** Is told about each round whose report has been saved. */
	private final Consumer<ItemRound> reported;

	private final Set<ItemRound> changed = new LinkedHashSet<>();

	/** Completes when nothing is left to write, or a write has failed. */
	private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

	private boolean writing;

	RoundReportWriter(JobState job, Supplier<JobStore> store, TimeSource time, ApplicationState application,
			Function<ItemRound, RoundReport> reports, Supplier<RoundProgress.@Nullable Worker> worker,
			Consumer<ItemRound> reported) {
		this.job = job;
		this.store = store;
		this.time = time;
		this.application = application;
		this.reports = reports;
		this.worker = worker;
		this.reported = reported;
	}

	void report(Collection<ItemRound> rounds) {
		synchronized (this) {
			this.changed.addAll(rounds);
			// During a long outage, only the rounds that the history will show are kept
			for (Iterator<ItemRound> oldest = this.changed.iterator(); this.changed.size() > RunHistory.LENGTH;) {
				oldest.next();
				oldest.remove();
			}
			if (this.writing || this.changed.isEmpty()) {
				return;
			}
			this.written = new CompletableFuture<>();
			this.writing = true;
		}
		try {
			write();
		}
		catch (VirtualMachineError ex) {
			this.time.reportLostTimers(ex);
			throw ex;
		}
	}

	synchronized CompletableFuture<Void> written() {
		return this.written;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void write() {
		List<ItemRound> rounds;
		CompletableFuture<Void> done;
		synchronized (this) {
			rounds = List.copyOf(this.changed);
			this.changed.clear();
			this.writing = !rounds.isEmpty();
			done = this.written;
		}
		if (rounds.isEmpty()) {
			done.complete(null);
			return;
		}
		Instant now = this.job.now();
		Futures.attempt(() -> this.job.repository().underControlLocks((repository) -> write(rounds, now, repository)))
			.whenComplete(Futures.settingTimers(this.time, (saved, failure) -> {
				if (failure != null) {
					logger.debug("The history of {} could not be saved", this.job.name(), failure);
					synchronized (this) {
						this.changed.addAll(rounds);
					}
					done.complete(null);
				}
				else {
					rounds.forEach(this.reported);
				}
				if (failure == null || !this.application.isEnding()) {
					this.time.schedule((failure == null) ? Duration.ZERO : RETRY, this::write);
				}
			}));
	}

	private CompletableFuture<Void> write(List<ItemRound> rounds, Instant now, RunRepository repository) {
		Checkpoint progress = repository.progress();
		CompletionStage<Optional<Checkpoint.Saved>> reading = progress.readAsync();
		return repository.read().thenCompose((read) -> reading.thenCompose((savedProgress) -> {
			List<RoundReport> made = rounds.stream()
				.map(this.reports)
				.sorted(Comparator.comparing((report) -> report.entry().startedAt()))
				.toList();
			JobView view = this.job.sawAsHolder(read, repository.token());
			RunHistory history = view.history();
			for (RoundReport report : made) {
				history = report.addTo(history, now);
			}
			RunHistory changedHistory = history;
			CompletableFuture<?> noted = history.equals(view.history()) ? CompletableFuture.completedFuture(null)
					: repository.save(history).thenRun(() -> {
						this.job.sawAsHolder(view.with(changedHistory), repository.token());
						announceEnds(made, view.history(), changedHistory, now);
					});
			return CompletableFuture.allOf(noted, save(made, savedProgress, progress));
		}));
	}

	private CompletableFuture<Void> save(List<RoundReport> made, Optional<Checkpoint.Saved> saved,
			Checkpoint checkpoint) {
		if (saved.filter((value) -> StoredFormat.newerThan(1, value.text()).isPresent()).isPresent()) {
			return CompletableFuture.completedFuture(null);
		}
		RoundProgress progress = saved.map((value) -> RoundProgress.read(value.text())).orElseGet(this.job::progress);
		for (RoundReport report : made) {
			progress = RoundProgress.with(progress, report, this.store.get().instance(), this.worker.get(),
					this.job.now());
		}
		this.job.sawProgress(progress);
		return checkpoint.saveAsync(Objects.requireNonNull(progress).text(), SavedRun.RETENTION).toCompletableFuture();
	}

	private void announceEnds(List<RoundReport> made, RunHistory before, RunHistory after, Instant now) {
		for (RoundReport report : made) {
			boolean hadEnded = before.find(report.entry()).filter(HistoryEntry::hasEnded).isPresent();
			after.find(report.entry())
				.filter((run) -> run.hasEnded() && !hadEnded)
				.ifPresent((run) -> this.job.announceEnd(run.outcome(), Duration.between(run.startedAt(), now).abs()));
		}
	}

}
