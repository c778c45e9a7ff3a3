package io.quorumlock.benchmark.operation;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/** Measures the rows, the WAL and the transaction ids that a call costs PostgreSQL. */
final class CallSizes implements AutoCloseable {

	/** Few enough for less than a minute, after which the cleanup removes rows. */
	private static final int CALLS = Scale.of(3000);

	private static final int RUNS = Scale.of(200);

	private static final int IDLE_SECONDS = Scale.of(120);

	private static final String TOTALS = """
			select concat_ws(' ', pg_current_wal_insert_lsn() - '0/0', pg_snapshot_xmax(pg_current_snapshot()),
				(select count(*) from lock_name), pg_total_relation_size('lock_name'),
				(select count(*) from lock_fence) + (select count(*) from lock_text),
				pg_total_relation_size('lock_fence') + pg_total_relation_size('lock_text'))""";

	private final PostgresServer server = Shop.startQuietServer();

	private final ConfigurableApplicationContext context;

	private CallSizes(Class<?> bean) {
		// Otherwise, a release may share its statement with the next call
		this.context = Shop.start(this.server.url(), bean, "lock.confirm-release=true");
	}

	static Figures measure() {
		Figures table = new Figures("Call", "Rows for a minute or two", "Rows for a week",
				"WAL, for a known and a new key", "Transaction ids");
		calls(table, "Lock", Orders::plain);
		calls(table, "Lock with a fenced transaction", Orders::fenced);
		calls(table, "Reader with a fenced transaction", Orders::read);
		calls(table, "Writer with a fenced transaction", Orders::write);
		jobRuns(table);
		jobItems(table);
		idleMinutes(table);
		return table;
	}

	private static void calls(Figures table, String title, BiConsumer<Orders, String> method) {
		try (CallSizes shop = new CallSizes(Orders.class)) {
			Orders orders = shop.context.getBean(Orders.class);
			Consumer<String> call = (key) -> method.accept(orders, key);
			String key = newKey();
			call.accept(key);
			Cost known = shop.costOf(CALLS, () -> Stream.generate(() -> key).limit(CALLS).forEach(call));
			Cost added = shop.costOf(CALLS, () -> Stream.generate(CallSizes::newKey).limit(CALLS).forEach(call));
			table.add("%s | %s | %s | %.1f and %.1f kB | %.0f", title, rows(added.names(), added.nameBytes()),
					rows(added.others(), added.otherBytes()), known.wal() / 1000, added.wal() / 1000, added.ids());
		}
	}

	private static void jobRuns(Figures table) {
		try (CallSizes shop = new CallSizes(Reports.class)) {
			Semaphore runs = shop.context.getBean(Reports.class).runs();
			runs.acquireUninterruptibly(20);
			runs.drainPermits();
			addKept(table, "Run of a job", shop.costOf(RUNS, () -> runs.acquireUninterruptibly(RUNS)));
		}
	}

	private static void jobItems(Figures table) {
		try (CallSizes shop = new CallSizes(Billing.class)) {
			addKept(table, "Item of a job", shop.costOf(CALLS,
					() -> shop.context.getBean(Jobs.class).runAndWait("billing", Duration.ofMinutes(10))));
		}
	}

	private static void idleMinutes(Figures table) {
		try (CallSizes shop = new CallSizes(Orders.class)) {
			pause(Scale.of(30));
			addKept(table, "A minute of an idle instance", shop.costOf(IDLE_SECONDS / 60.0, () -> pause(IDLE_SECONDS)));
			Leadership role = shop.context.getBean(LeaderElection.class).campaign("reports");
			Await.until("the instance leads", role::isLeader);
			// Leaves out what a new leader writes once
			pause(5);
			addKept(table, "A minute of an idle leader", shop.costOf(IDLE_SECONDS / 60.0, () -> pause(IDLE_SECONDS)));
		}
	}

	/** Adds work whose rows have saved state, so that they stay in every table. */
	private static void addKept(Figures table, String title, Cost cost) {
		table.add("%s | None | %s | %.1f kB | %.0f", title,
				rows(cost.names() + cost.others(), cost.nameBytes() + cost.otherBytes()), cost.wal() / 1000,
				cost.ids());
	}

	private static String rows(double count, double bytes) {
		return (count <= 0.5) ? "None" : String.format(Locale.ROOT, "%.0f (%.1f kB)", count, bytes / 1000);
	}

	private Cost costOf(double count, Runnable work) {
		double[] before = totals();
		work.run();
		double[] each = totals();
		Arrays.setAll(each, (i) -> (each[i] - before[i]) / count);
		return new Cost(each[0], each[1], each[2], each[3], each[4], each[5]);
	}

	private double[] totals() {
		return Stream.of(this.server.query(TOTALS).get(0).split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
	}

	private static String newKey() {
		return UUID.randomUUID().toString();
	}

	private static void pause(int seconds) {
		try {
			TimeUnit.SECONDS.sleep(seconds);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void close() {
		this.context.close();
		this.server.close();
	}

	/** What one call adds, with the rows of {@code lock_name} apart from the others. */
	private record Cost(double wal, double ids, double names, double nameBytes, double others, double otherBytes) {
	}

	static class Reports {

		private final Semaphore runs = new Semaphore(0);

		@Scheduled(fixedRate = 200)
		@DistributedLock("report")
		public void write() {
			this.runs.release();
		}

		Semaphore runs() {
			return this.runs;
		}

	}

	static class Billing {

		private final List<String> accounts = Stream.generate(CallSizes::newKey).limit(CALLS).toList();

		private final Jobs jobs;

		Billing(Jobs jobs) {
			this.jobs = jobs;
		}

		@Scheduled(cron = "0 0 0 29 2 *")
		@JobName("billing")
		public void billAll() {
			this.jobs.forEach("bill", this.accounts, 1, (account) -> {
			});
		}

	}

}
