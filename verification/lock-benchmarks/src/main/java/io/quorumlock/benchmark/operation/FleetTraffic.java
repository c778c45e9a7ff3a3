package io.quorumlock.benchmark.operation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisServer;
import org.postgresql.ds.PGSimpleDataSource;

/** Measures what a fleet costs its store while it is idle, and when one more starts. */
final class FleetTraffic {

	/** Everything that an idle instance does is repeated within this time. */
	private static final int IDLE_SECONDS = Scale.of(60);

	private static final int STARTS = Scale.of(5);

	private static final Pattern SCRIPT_CALLS = Pattern.compile("cmdstat_eval(?:sha)?:calls=(\\d+)");

	private final Supplier<QuorumLockManager> connect;

	private final Callable<Usage> total;

	/** For how long after a start all traffic is put down to it. */
	private final int startSeconds;

	private FleetTraffic(Supplier<QuorumLockManager> connect, Callable<Usage> total, int startSeconds) {
		this.connect = connect;
		this.total = total;
		this.startSeconds = startSeconds;
	}

	static Figures measure() throws Exception {
		Figures table = new Figures("Store", "Instances", "Each idle instance [bytes per second]",
				"One start [requests]", "One start [kB]");
		try (RedisServer server = RedisServer.start(); RedisClient client = RedisClient.create(server.uri())) {
			server.letVoteWithRollCall();
			RedisCommands<String, String> redis = client.connect().sync();
			new FleetTraffic(() -> RedisLocks.connect(server.uri()),
					() -> new Usage(RedisInfo.traffic(server), scriptCalls(redis)), 3)
				.addRows(table, "Redis", 10, 100, 1000);
		}
		try (PostgresServer server = PostgresServer.start()) {
			PGSimpleDataSource plain = new PGSimpleDataSource();
			plain.setUrl(server.url());
			plain.setSocketFactory(CountingSockets.class.getName());
			LongAdder statements = new LongAdder();
			DataSource counted = (DataSource) counting(DataSource.class, plain, statements);
			new FleetTraffic(() -> JdbcLocks.connect("shop", counted),
					() -> new Usage((double) CountingSockets.bytes(), statements.sum()), 5)
				.addRows(table, "PostgreSQL", 10, 100);
		}
		return table;
	}

	private void addRows(Figures table, String store, int... sizes) throws Exception {
		List<QuorumLockManager> fleet = new ArrayList<>();
		try {
			for (int size : sizes) {
				while (fleet.size() < Scale.of(size)) {
					fleet.add(this.connect.get());
				}
				fleet.forEach(FleetTraffic::awaitKnown);
				// Lets PostgreSQL's driver prepare the statements on the server first
				TimeUnit.SECONDS.sleep(IDLE_SECONDS);
				Usage before = this.total.call();
				TimeUnit.SECONDS.sleep(IDLE_SECONDS);
				double idle = this.total.call().minus(before).bytes() / IDLE_SECONDS / fleet.size();
				Usage start = medianStart();
				table.add("%s | %,d | %.0f | %,d | %,.0f", store, fleet.size(), idle, start.requests(),
						start.bytes() / 1000);
			}
		}
		finally {
			fleet.forEach(QuorumLockManager::close);
		}
	}

	private Usage medianStart() throws Exception {
		List<Usage> starts = new ArrayList<>();
		while (starts.size() < STARTS) {
			Usage before = this.total.call();
			try (QuorumLockManager added = this.connect.get()) {
				awaitKnown(added);
				TimeUnit.SECONDS.sleep(this.startSeconds);
				starts.add(this.total.call().minus(before));
			}
			TimeUnit.SECONDS.sleep(this.startSeconds);
		}
		starts.sort(Comparator.comparingDouble(Usage::bytes));
		return starts.get(STARTS / 2);
	}

	private static void awaitKnown(QuorumLockManager manager) {
		Await.until("the instance is known", () -> manager.engine().rollCall().isKnown());
	}

	static long scriptCalls(RedisCommands<String, String> redis) {
		return SCRIPT_CALLS.matcher(redis.info("commandstats"))
			.results()
			.mapToLong((calls) -> Long.parseLong(calls.group(1)))
			.sum();
	}

	/** Counts the prepared statements and the tests of a connection. */
	private static Object counting(Class<?> type, Object target, LongAdder count) {
		return Proxy.newProxyInstance(FleetTraffic.class.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> {
					if (method.getName().startsWith("execute") || method.getName().equals("isValid")) {
						count.increment();
					}
					try {
						Object result = method.invoke(target, arguments);
						Class<?> returned = method.getReturnType();
						return (returned == Connection.class || returned == PreparedStatement.class)
								? counting(returned, result, count) : result;
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	/** The bytes in both directions, and the calls of scripts or the statements. */
	private record Usage(double bytes, long requests) {

		Usage minus(Usage other) {
			return new Usage(this.bytes - other.bytes, this.requests - other.requests);
		}

	}

}
