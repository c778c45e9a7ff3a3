package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.JobName;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The jobs of the random histories. Each annotated job has a subclass, which stands for
 * the same job after its class has been renamed.
 */
enum JobKind {

	INVOICES(Timing.CRON, Invoices.class, RenamedInvoices.class),

	REMINDERS(Timing.CRON, Reminders.class, RenamedReminders.class),

	PRICES(Timing.RATE, Prices.class, RenamedPrices.class),

	OUTBOX(Timing.DELAY, Outbox.class, RenamedOutbox.class),

	REPORT(Timing.CRON, Report.class, RenamedReport.class),

	CLEANUP(Timing.RATE, Cleanup.class, RenamedCleanup.class),

	SYNC(Timing.CRON, Sync.class, RenamedSync.class),

	POLL(Timing.DELAY, Poll.class, RenamedPoll.class),

	BILLS(Timing.CRON, Bills.class, Bills.class),

	QUOTES(Timing.RATE, Quotes.class, Quotes.class),

	FEEDS(Timing.DELAY, Feeds.class, Feeds.class);

	static final List<String> IDS = List.of("a", "b", "c", "d", "e");

	static final Duration INITIAL_DELAY = Duration.ofSeconds(4);

	private final Timing timing;

	private final Class<?> type;

	private final Class<?> renamed;

	JobKind(Timing timing, Class<?> type, Class<?> renamed) {
		this.timing = timing;
		this.type = type;
		this.renamed = renamed;
	}

	/** Returns the name of the method, of its lock, and of the work that it performs. */
	String job() {
		return name().toLowerCase(Locale.ROOT);
	}

	Timing timing() {
		return this.timing;
	}

	Class<?> type(boolean isRenamed) {
		return isRenamed ? this.renamed : this.type;
	}

	/** Returns the kinds that {@code Jobs.schedule} creates, or all other kinds. */
	static JobKind[] where(boolean isDynamic) {
		return Stream.of(values()).filter((kind) -> kind.isDynamic() == isDynamic).toArray(JobKind[]::new);
	}

	boolean isDynamic() {
		return Dynamic.class.isAssignableFrom(this.type);
	}

	boolean catchesUp() {
		return this != REMINDERS;
	}

	boolean hasItems() {
		return !steps().isEmpty();
	}

	/** Returns the names of the work that the items of one round consist of. */
	List<String> steps() {
		return switch (this) {
			case SYNC -> List.of("sync/a", "sync/b", "sync/c", "sync/d", "sync/e", "sync/a:index", "sync/b:index");
			case POLL -> IDS.stream().map((id) -> "poll/" + id).toList();
			default -> List.of();
		};
	}

	/** Returns the name of the last work that a call of the method performs itself. */
	String lastOfCall() {
		return (this == SYNC) ? "sync:page" : job();
	}

	boolean owns(Execution execution) {
		return execution.what().startsWith(job());
	}

	/** Returns whether some work is that of the method itself, which holds no lock. */
	boolean isCallWithItems(Execution execution) {
		return hasItems() && owns(execution) && !steps().contains(execution.what());
	}

	enum Timing {

		CRON, RATE, DELAY

	}

	static class Invoices extends JobBean {

		@Scheduled(cron = "${cron}", zone = "UTC")
		@DistributedLock("invoices")
		void invoices() {
			this.work.perform("invoices");
		}

	}

	static class Reminders extends JobBean {

		@Scheduled(cron = "${cron}", zone = "UTC")
		@DistributedLock(name = "reminders", onMissed = OnMissed.SKIP)
		void reminders() {
			this.work.perform("reminders");
		}

	}

	static class Prices extends JobBean {

		@Scheduled(fixedRateString = "${period}", initialDelay = 4000)
		@DistributedLock("prices")
		void prices() {
			this.work.perform("prices");
		}

	}

	static class Outbox extends JobBean {

		@Scheduled(fixedDelayString = "${period}", initialDelay = 4000)
		@DistributedLock("outbox")
		void outbox() {
			this.work.perform("outbox");
		}

	}

	static class Report extends JobBean {

		@Scheduled(cron = "${cron}", zone = "UTC")
		@LeaderOnly("report")
		void report() {
			this.work.perform("report");
		}

	}

	static class Cleanup extends JobBean {

		@Scheduled(fixedRateString = "${period}", initialDelay = 4000)
		@LeaderOnly("cleanup")
		void cleanup() {
			this.work.perform("cleanup");
		}

	}

	/** Passes two pages, and then a second step for two of the items. */
	static class Sync extends JobBean {

		@Scheduled(cron = "${cron}", zone = "UTC")
		@JobName("sync")
		void sync() {
			Consumer<String> load = (id) -> this.work.perform("sync/" + id);
			this.work.perform("sync");
			this.jobs.forEach("sync", IDS.subList(0, 3), 2, load);
			this.work.perform("sync:page");
			this.jobs.forEach("sync", IDS.subList(3, 5), 2, load);
			this.jobs.forEach("sync", IDS.subList(0, 2), 2, (id) -> this.work.perform("sync/" + id + ":index"));
		}

	}

	static class Poll extends JobBean {

		@Scheduled(fixedDelayString = "${period}", initialDelay = 4000)
		@JobName("poll")
		void poll() {
			this.work.perform("poll");
			this.jobs.forEach("poll", IDS, 1, (id) -> this.work.perform("poll/" + id));
		}

	}

	/** Schedules its job whenever it is created, so a refresh replaces the schedule. */
	abstract static class Dynamic extends JobBean implements InitializingBean {

		@Value("${cron}")
		private String cron;

		@Value("${period}")
		private String period;

		@Override
		public void afterPropertiesSet() {
			JobKind kind = valueOf(getClass().getSimpleName().toUpperCase(Locale.ROOT));
			this.jobs.schedule(kind.job(),
					(kind.timing == Timing.CRON) ? DynamicJobTests.cron(this.cron) : DynamicJobTests
						.periodic(Duration.parse(this.period), kind.timing == Timing.RATE, INITIAL_DELAY),
					() -> this.work.perform(kind.job()));
		}

	}

	static class Bills extends Dynamic {

	}

	static class Quotes extends Dynamic {

	}

	static class Feeds extends Dynamic {

	}

	static class RenamedInvoices extends Invoices {

	}

	static class RenamedReminders extends Reminders {

	}

	static class RenamedPrices extends Prices {

	}

	static class RenamedOutbox extends Outbox {

	}

	static class RenamedReport extends Report {

	}

	static class RenamedCleanup extends Cleanup {

	}

	static class RenamedSync extends Sync {

	}

	static class RenamedPoll extends Poll {

	}

}
