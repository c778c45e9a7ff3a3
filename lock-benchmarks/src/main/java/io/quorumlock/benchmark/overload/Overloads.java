package io.quorumlock.benchmark.overload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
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

	private Overloads() {
	}

	/** Takes about seven minutes. {@code -Dcontestant} selects some by their titles. */
	public static void run(Report report) throws Exception {
		List<String> missing = Stream.of("etcd", "mariadbd").filter((name) -> Programs.find(name).isEmpty()).toList();
		Assert.state(missing.isEmpty(), () -> "Install these programs first: " + missing);
		List<DistantStore> stores = new ArrayList<>();
		try {
			List<Entrant> entrants = new ArrayList<>();
			for (Kind kind : Kind.values()) {
				stores.add(new DistantStore(kind));
				entrants.addAll(Entrant.connectAll(kind, stores.get(stores.size() - 1)));
			}
			entrants.removeIf((entrant) -> !entrant.title().contains(System.getProperty("contestant", "")));
			measure(entrants, report);
		}
		finally {
			stores.forEach(DistantStore::close);
		}
	}

	private static void measure(List<Entrant> entrants, Report report) throws Exception {
		for (Entrant entrant : entrants) {
			for (int i = 0; i < WARM_UP_BURSTS; i++) {
				Burst.atOnce(WARM_UP_CALLERS, new Calls(entrant.locks()));
			}
		}
		report.section("Slow store", SlowStore.METHOD, SlowStore.COLUMNS, new SlowStore(entrants).run());
		List<List<String>> bursts = new ArrayList<>();
		List<List<String>> floods = new ArrayList<>();
		for (Entrant entrant : entrants) {
			bursts.add(Burst.run(entrant));
		}
		report.section("Burst", Burst.METHOD, Burst.COLUMNS, bursts);
		for (Entrant entrant : entrants) {
			QuorumLockManager manager = entrant.manager();
			if (manager != null) {
				Flood.warmUp(manager, entrant.kind().callers);
				floods.add(Flood.run(entrant, manager));
			}
		}
		report.section("Ten times the burst", Flood.METHOD, Flood.COLUMNS, floods);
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
