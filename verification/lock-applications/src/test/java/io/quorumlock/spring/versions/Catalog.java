package io.quorumlock.spring.versions;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.testkit.Await;

import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.spring.versions.Internals.call;
import static io.quorumlock.spring.versions.Internals.list;

/**
 * The part of {@link CounterApplication} that uses what version 0.3 has added: items,
 * pauses, the history of runs, and permits. The argument {@value #ARGUMENT} adds it. The
 * schedules are so far apart that only a test calls the methods.
 */
class Catalog {

	static final String ARGUMENT = "--catalog";

	static final String REFRESH = "Catalog.refresh";

	static final String INVOICES = "Catalog.sendInvoices";

	static final String EXPORT = "Catalog.export";

	static final String ERROR = "IllegalStateException: The disk is full";

	static final LeaseRequest PRINTERS = LeaseRequest.of("printers").withPermits(2);

	private final ApplicationContext context;

	private final Jobs jobs;

	private final List<String> products = new CopyOnWriteArrayList<>();

	private final List<String> work = new CopyOnWriteArrayList<>();

	Catalog(ApplicationContext context, Jobs jobs) {
		this.context = context;
		this.jobs = jobs;
	}

	@Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.DAYS)
	public void refresh() {
		this.jobs.forEach("product", this.products, this.work::add);
	}

	@Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.DAYS)
	@DistributedLock("invoices")
	public void sendInvoices() {
		this.work.add("invoices");
	}

	@Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.DAYS)
	@DistributedLock("export")
	public void export() {
		throw new IllegalStateException("The disk is full");
	}

	/** Carries out a command of a test, and returns the answer. */
	public String answer(List<String> words) throws InterruptedException {
		switch (words.get(0)) {
			case "refresh" -> refreshUntilDone(Integer.parseInt(words.get(1)), words.subList(2, words.size()));
			case "export" -> {
				this.jobs.run(EXPORT);
				Await.until("the export has ended", () -> hasEnded(runs(EXPORT)));
				// The lock is free once the run is saved
				this.context.getBean(LockManager.class).acquire(LeaseRequest.of("export")).close();
			}
			case "pause" -> this.jobs.pause(INVOICES, null);
			case "tick" -> this.context.getBean(TickingScheduler.class).tick("sendInvoices");
			case "await-invoices" -> Await.until("the invoices are sent", () -> hasEnded(runs(INVOICES)));
			case "resume" -> this.jobs.resume(INVOICES);
			case "permit" -> {
				return this.context.getBean(LockManager.class).tryAcquire(PRINTERS).isPresent() ? "granted" : "refused";
			}
			case "paused-by" -> {
				Object pause = call(Internals.status(this.context, INVOICES), "paused");
				return (pause != null) ? (String) call(pause, "instance") : "nobody";
			}
			case "last-export" -> {
				Object run = runs(EXPORT).get(0);
				return call(run, "outcome") + " on " + call(run, "instance") + " with " + call(run, "error");
			}
			case "work" -> {
				return this.work.stream().sorted().toList().toString();
			}
			default -> throw new IllegalArgumentException(words.get(0));
		}
		return CounterApplication.DONE;
	}

	/**
	 * Takes part in the round with these items, of which some are new. The history
	 * changes when this instance has looked at them all.
	 */
	private void refreshUntilDone(int newItems, List<String> items) {
		List<?> before = runs(REFRESH);
		this.products.addAll(items);
		Await.until("the round has ended", () -> {
			// A call is dropped while the one that follows the start is still under way
			this.context.getBean(TickingScheduler.class).tick("refresh");
			List<?> runs = runs(REFRESH);
			return hasEnded(runs) && !runs.equals(before) && this.work.size() >= newItems;
		});
	}

	private static boolean hasEnded(List<?> runs) {
		return !runs.isEmpty() && call(runs.get(0), "duration") != null;
	}

	private List<?> runs(String job) {
		return list(Internals.status(this.context, job), "runs");
	}

}
