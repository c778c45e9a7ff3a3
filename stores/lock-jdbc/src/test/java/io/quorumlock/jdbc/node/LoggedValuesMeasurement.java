package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

/**
 * Prints what the logged copy of the values costs. Short rounds alternate between tables
 * with and without it, on one server that waits for its disk.
 */
@RealTime
class LoggedValuesMeasurement {

	private static final int ROUNDS = 101;

	private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	@Test
	void measure() {
		try (PostgresServer server = PostgresServer.start();
				QuorumLockManager with = connect(server, "logged_", true);
				QuorumLockManager without = connect(server, "former_", false)) {
			compare("A lock that saves nothing", LoggedValuesMeasurement::lock, with, without);
			compare("A save", LoggedValuesMeasurement::save, with, without);
			compare("A lock beside a thread that saves without a pause", (locks) -> {
				CompletableFuture<Double> saving = CompletableFuture.supplyAsync(() -> save(locks));
				double micros = lock(locks);
				saving.join();
				return micros;
			}, with, without);
		}
	}

	private static QuorumLockManager connect(PostgresServer server, String prefix, boolean logged) {
		server.execute(Schema.script(Dialect.POSTGRESQL, prefix) + (logged ? "" : "drop table " + prefix + "text"));
		return JdbcLocks.connect(PatientSettings.of("shop", prefix, 1), server.dataSource(),
				Managers.PATIENT.withTables(prefix, false));
	}

	private static void compare(String title, Function<QuorumLockManager, Double> round, QuorumLockManager with,
			QuorumLockManager without) {
		double[] logged = new double[ROUNDS];
		double[] unlogged = new double[ROUNDS];
		double[] ratios = new double[ROUNDS];
		for (int i = 0; i < ROUNDS; i++) {
			logged[i] = round.apply(with);
			unlogged[i] = round.apply(without);
			ratios[i] = logged[i] / unlogged[i];
		}
		System.out.printf("%s takes %.0f microseconds with the copy and %.0f without. The median ratio is %.2f%n",
				title, median(logged), median(unlogged), median(ratios));
	}

	private static double median(double[] values) {
		Arrays.sort(values);
		return values[values.length / 2];
	}

	private static double lock(QuorumLockManager locks) {
		return micros(() -> acquire(locks, "plain").close());
	}

	private static double save(QuorumLockManager locks) {
		try (Lease lease = acquire(locks, "import")) {
			return micros(() -> lease.checkpoint("page").save("17", Duration.ofDays(1)));
		}
	}

	private static Lease acquire(QuorumLockManager locks, String name) {
		return locks.acquireAsync(LeaseRequest.of(name)).toCompletableFuture().join();
	}

	/** Returns the median time of the calls of one round. */
	private static double micros(Runnable call) {
		long start = System.nanoTime();
		List<Long> nanos = new ArrayList<>();
		do {
			long before = System.nanoTime();
			call.run();
			nanos.add(System.nanoTime() - before);
		}
		while (System.nanoTime() - start < ROUND_NANOS);
		return median(nanos.stream().mapToDouble((each) -> each / 1000.0).toArray());
	}

}
