package io.quorumlock.benchmark.overload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.Versions;
import io.quorumlock.benchmark.contestant.Field;
import io.quorumlock.benchmark.overload.DistantStore.Kind;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Programs;
import org.springframework.util.Assert;

/**
 * Runs the faults "slow store" and "burst" for all contestants, and adds them to the
 * page. The clients of the other libraries are never closed, so the JVM has to exit
 * afterwards.
 */
public final class Overloads {

	private static final int WARM_UP_CALLERS = 500;

	private static final int WARM_UP_BURSTS = 4;

	private static final String SECOND_METHOD = """
			The method is the same as in the sections "Slow store", "Burst" and "Ten times the burst", for a
			single MongoDB server and one member of etcd. Both libraries on MongoDB wait for the journal. ShedLock
			has the driver's default pool of 100 connections.
			""";

	/** The value of {@code -Dfault} that selects only the burst at a greater distance. */
	private static final String DISTANT_BURST = "distant-burst";

	private static final Duration DISTANT_ROUND_TRIP = Duration.ofMillis(50);

	private static final String DISTANT_METHOD = """
			The method is the same as in the section "Burst", but a round trip to the store takes 50 ms.
			""";

	private Overloads() {
	}

	/**
	 * Takes about seven minutes, or three for MongoDB and etcd. {@code -Dcontestant}
	 * selects some contestants by their titles. For MongoDB and etcd,
	 * {@code -Dfault=distant-burst} measures only the burst at 50 ms.
	 */
	public static void run(Field field, Report report) throws Exception {
		boolean isFirst = field == Field.REDIS_AND_DATABASES;
		List<String> missing = Stream.of("etcd", isFirst ? "mariadbd" : "mongod")
			.filter((name) -> Programs.find(name).isEmpty())
			.toList();
		Assert.state(missing.isEmpty(), () -> "Install these programs first: " + missing);
		List<DistantStore> stores = new ArrayList<>();
		try {
			List<Entrant> entrants = new ArrayList<>();
			for (Kind kind : isFirst ? EnumSet.complementOf(EnumSet.of(Kind.MONGODB))
					: EnumSet.of(Kind.MONGODB, Kind.ETCD)) {
				stores.add(new DistantStore(kind));
				entrants.addAll(Entrant.connectAll(field, kind, stores.get(stores.size() - 1)));
			}
			entrants.removeIf((entrant) -> !entrant.title().contains(System.getProperty("contestant", "")));
			warmUp(entrants);
			if (isFirst || !DISTANT_BURST.equals(System.getProperty("fault"))) {
				measure(field, entrants, report);
			}
			if (!isFirst) {
				measureDistantBurst(entrants, report);
			}
		}
		finally {
			stores.forEach(DistantStore::close);
		}
	}

	private static void warmUp(List<Entrant> entrants) throws InterruptedException {
		for (Entrant entrant : entrants) {
			for (int i = 0; i < WARM_UP_BURSTS; i++) {
				Burst.atOnce(WARM_UP_CALLERS, new Calls(entrant.locks()));
			}
		}
	}

	private static void measure(Field field, List<Entrant> entrants, Report report) throws Exception {
		boolean isFirst = field == Field.REDIS_AND_DATABASES;
		if (!isFirst) {
			report.add(
					"\n## " + Field.TITLE + " under overload\n\n" + SECOND_METHOD + Versions.ofSecondField("overload"));
		}
		List<String> stores = isFirst ? List.of("PostgreSQL", "MariaDB", "Redis", "etcd") : List.of("MongoDB", "etcd");
		report.add(section(field, field.heading("Slow store", stores), SlowStore.METHOD, SlowStore.COLUMNS,
				new SlowStore(entrants).run()));
		List<List<String>> bursts = new ArrayList<>();
		List<List<String>> floods = new ArrayList<>();
		for (Entrant entrant : entrants) {
			bursts.add(Burst.run(entrant, entrant.kind().roundTrip));
		}
		report.add(section(field, field.heading("Burst", stores), Burst.METHOD, Burst.COLUMNS, bursts));
		for (Entrant entrant : entrants) {
			QuorumLockManager manager = entrant.manager();
			if (manager != null) {
				Flood.warmUp(manager, entrant.kind().callers);
				floods.add(Flood.run(entrant, manager));
			}
		}
		// In the first field, only another library runs on etcd
		List<String> ours = stores.stream().filter((store) -> !isFirst || !store.equals("etcd")).toList();
		report.add(section(field, field.heading("Ten times the burst", ours), Flood.METHOD, Flood.COLUMNS, floods));
	}

	/** Adds a section of its own, so that it can be published without the others. */
	private static void measureDistantBurst(List<Entrant> entrants, Report report) throws InterruptedException {
		List<List<String>> rows = new ArrayList<>();
		for (Entrant entrant : entrants) {
			rows.add(Burst.run(entrant, DISTANT_ROUND_TRIP));
		}
		report.add("\n## " + Field.TITLE + " in a distant burst\n\n" + DISTANT_METHOD
				+ Report.table(Burst.COLUMNS, rows.stream()));
	}

	/** The method is described only in the sections of the first field. */
	private static String section(Field field, String heading, String method, List<String> columns,
			List<List<String>> rows) {
		return heading + ((field == Field.REDIS_AND_DATABASES) ? "\n" + method : "")
				+ Report.table(columns, rows.stream());
	}

	/** Where servers keep their data. */
	static Path directory() throws IOException {
		return Files.createDirectories(Path.of(System.getProperty("target", "target"), "overload"));
	}

	static String number(long number) {
		return String.format(Locale.ROOT, "%,d", number);
	}

	static String seconds(long nanos) {
		return String.format(Locale.ROOT, "%.2f", nanos / 1e9);
	}

}
