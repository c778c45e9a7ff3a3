package io.quorumlock.benchmark.operation;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.testkit.PostgresServer;

import org.springframework.context.ConfigurableApplicationContext;

/** Measures how much an open snapshot slows down a busy lock on PostgreSQL. */
final class OpenSnapshot {

	/** Without it, the JIT compiler would favor the calls under the snapshot. */
	private static final Duration WARM_UP = Duration.ofSeconds(Scale.of(25));

	private OpenSnapshot() {
	}

	static Figures measure() throws SQLException {
		Figures table = new Figures("Call", "Time under the snapshot, relative to the usual time");
		try (PostgresServer server = Shop.startQuietServer();
				ConfigurableApplicationContext context = Shop.start(server.url(), Orders.class)) {
			Orders orders = context.getBean(Orders.class);
			table.add("Lock with a fenced transaction | %.1f", slowdown(server, orders::fenced));
			table.add("Writer with a fenced transaction | %.1f", slowdown(server, orders::write));
		}
		return table;
	}

	private static double slowdown(PostgresServer server, Consumer<String> call) throws SQLException {
		long start = System.nanoTime();
		while (System.nanoTime() - start < WARM_UP.toNanos()) {
			call.accept("busy");
		}
		double usual = millisAfterManyCalls(call);
		try (Connection report = server.dataSource().getConnection(); Statement statement = report.createStatement()) {
			statement.execute("begin isolation level repeatable read; select 1");
			return millisAfterManyCalls(call) / usual;
		}
	}

	private static double millisAfterManyCalls(Consumer<String> call) {
		Stream.generate(() -> "busy").limit(Scale.of(1000)).forEach(call);
		List<Long> nanos = new ArrayList<>();
		while (nanos.size() < 51) {
			long start = System.nanoTime();
			call.accept("busy");
			nanos.add(System.nanoTime() - start);
		}
		return Figures.millisAt(50, nanos);
	}

}
