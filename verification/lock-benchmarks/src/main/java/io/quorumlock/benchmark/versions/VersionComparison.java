package io.quorumlock.benchmark.versions;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.RedisServer;

/**
 * What a locked call costs with this version and with the last release, each on a server
 * of its own. They take turns, round after round, so that other load on the machine hits
 * both.
 */
public final class VersionComparison {

	private static final String RELEASED = "1.0-rc1";

	private static final int WARM_UP_MILLIS = 6000;

	private VersionComparison() {
	}

	/**
	 * Measures on each type of server that is installed.
	 * @param rounds the number of rounds
	 * @param seconds the length of a measurement
	 * @param report receives the figures
	 */
	public static void run(int rounds, double seconds, Report report) {
		String present = System.getProperty("java.class.path");
		// What comes first counts
		String released = ReleasedVersion.jar(RELEASED) + ":" + present;
		Map<String, Supplier<Server>> stores = new LinkedHashMap<>();
		stores.put("Redis", VersionComparison::redis);
		stores.put("PostgreSQL", VersionComparison::postgres);
		if (Programs.find("mariadbd").isPresent()) {
			stores.put("MariaDB", VersionComparison::mariaDb);
		}
		stores.forEach((store, start) -> {
			try (Contestant former = Contestant.start(start.get(), released);
					Contestant current = Contestant.start(start.get(), present)) {
				List.of(former, current).forEach((each) -> each.client.tell("32 " + WARM_UP_MILLIS));
				List.of(former, current).forEach((each) -> each.client.reply());
				for (int threads : List.of(1, 32)) {
					report.table(store + ", threads: " + threads, compare(former, current, threads, rounds, seconds));
				}
			}
		});
	}

	private static Map<String, Map<String, List<Double>>> compare(Contestant former, Contestant current, int threads,
			int rounds, double seconds) {
		Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();
		for (int round = 0; round < rounds; round++) {
			Cost released = former.measure(threads, seconds);
			Cost present = current.measure(threads, seconds);
			released.addTo(rows, RELEASED);
			present.addTo(rows, "this version");
			new Cost(present.call / released.call, present.server / released.server).addTo(rows, "ratio");
		}
		return rows;
	}

	private static Server redis() {
		RedisServer server = RedisServer.start();
		return new Server("redis://127.0.0.1:" + server.port(), server.pid(), server::close);
	}

	private static Server postgres() {
		PostgresServer server = PostgresServer.start();
		return new Server(server.url(), server.pid(), server::close);
	}

	private static Server mariaDb() {
		InstalledServer server = InstalledServer.mariaDb();
		return new Server(server.url(), server.pid(), server::close);
	}

	/**
	 * What a call costs, in microseconds.
	 */
	private record Cost(double call, double server) {

		void addTo(Map<String, Map<String, List<Double>>> rows, String name) {
			Map<String, List<Double>> row = rows.computeIfAbsent(name, (key) -> new LinkedHashMap<>());
			row.computeIfAbsent("acquire and release [µs]", (key) -> new ArrayList<>()).add(this.call);
			row.computeIfAbsent("processor time of the server [µs]", (key) -> new ArrayList<>()).add(this.server);
		}

	}

	private record Server(String uri, long pid, Runnable end) {

		/** With the processes of its connections, as the scheduler of Linux counts it. */
		long processorNanos() {
			ProcessHandle process = ProcessHandle.of(this.pid).orElseThrow();
			return Stream.concat(Stream.of(process), process.descendants())
				.flatMap((each) -> Stream
					.of(Objects.requireNonNullElse(new File("/proc/" + each.pid() + "/task").listFiles(), new File[0])))
				.mapToLong(Server::processorNanos)
				.sum();
		}

		private static long processorNanos(File thread) {
			try {
				return Long.parseLong(Files.readString(thread.toPath().resolve("schedstat")).split(" ", 2)[0]);
			}
			catch (IOException ex) {
				// It has just ended
				return 0;
			}
		}

	}

	private record Contestant(Server server, ChildJvm client) implements AutoCloseable {

		static Contestant start(Server server, String classPath) {
			ProcessBuilder command = ChildJvm.command(VersionClient.class,
					List.of("-Xmx512m", "-XX:+UseSerialGC", "-Dlogback.configurationFile=logback.xml"));
			command.command().add(server.uri);
			command.environment().put("CLASSPATH", classPath);
			return new Contestant(server, ChildJvm.start(server.uri, command, (line) -> !line.matches("\\d+")));
		}

		Cost measure(int threads, double seconds) {
			long before = this.server.processorNanos();
			long start = System.nanoTime();
			double calls = Integer.parseInt(this.client.ask(threads + " " + (long) (1000 * seconds)));
			long end = System.nanoTime();
			return new Cost((end - start) / 1e3 / calls, (this.server.processorNanos() - before) / 1e3 / calls);
		}

		@Override
		public void close() {
			this.client.close();
			this.server.end.run();
		}

	}

}
