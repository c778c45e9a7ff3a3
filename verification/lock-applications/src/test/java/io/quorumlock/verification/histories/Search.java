package io.quorumlock.verification.histories;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.RealTime;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs seeded histories. .ci/README.md describes the options. */
@RealTime
final class Search {

	private Search() {
	}

	/** Runs histories on some stores, unless {@code -Dstores} names others. */
	static void run(int usualCount, StoreKind... usualStores) throws InterruptedException {
		String named = System.getProperty("stores");
		List<StoreKind> stores = (named == null) ? List.of(usualStores)
				: Stream.of(named.split(",", -1))
					.map((name) -> StoreKind.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
					.toList();
		List<String> mixes = List.of(System
			.getProperty("versions",
					"present,present+1.0-rc3,present+1.0-rc2,present+1.0-rc1,present+0.5,present+0.4,present+0.3")
			.split(",", -1));
		int count = Integer.getInteger("service-histories", Cases.count(1, usualCount));
		List<Callable<String>> histories = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			StoreKind store = stores.get(i % stores.size());
			List<String> possible = mixes.stream()
				.filter((mix) -> Stream.of(mix.split("\\+", -1)).allMatch(store::isSupportedBy))
				.toList();
			assertThat(possible).as("the versions that support %s", store).isNotEmpty();
			String versions = possible.get(i / stores.size() % possible.size());
			long seed = Cases.seed() + i;
			histories.add(() -> attempt(store, versions, seed));
		}
		List<String> failures = failuresOf(histories);
		System.out.printf("HISTORIES %d of %d passed%n", count - failures.size(), count);
		assertThat(failures).as("the histories that failed").isEmpty();
	}

	private static List<String> failuresOf(List<Callable<String>> histories) throws InterruptedException {
		ExecutorService threads = Executors.newFixedThreadPool(Integer.getInteger("at-once", 1));
		try {
			List<String> failures = new ArrayList<>();
			for (Future<String> history : threads.invokeAll(histories)) {
				failures.add(history.get());
			}
			failures.removeIf(String::isEmpty);
			return failures;
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException(ex.getCause());
		}
		finally {
			threads.shutdownNow();
		}
	}

	/** Returns why a history failed and how to repeat it, or an empty text. */
	private static String attempt(StoreKind store, String versions, long seed) throws InterruptedException {
		long seconds = Long.getLong("seconds", 25);
		String baseline = System.getProperty("baseline", "1.0-rc3");
		Plan plan = Plan.seeded(store, seed, Duration.ofSeconds(seconds));
		String title = store + "-" + seed;
		try {
			if (baseline.equals("none") || baseline.equals(versions) || !store.isSupportedBy(baseline)) {
				Judge.requireSafe(title, plan, versions);
			}
			else {
				Judge.requireNoWorse(title, plan, versions, baseline);
			}
			return "";
		}
		catch (AssertionError | RuntimeException ex) {
			String failure = ("FAILED -Dservice-histories=1 -Dstores=%s -Dversions=%s "
					+ "-Dbaseline=%s -Dseconds=%d -Dseed=%d")
				.formatted(store, versions, baseline, seconds, seed);
			System.out.println(failure);
			ex.printStackTrace(System.out);
			return failure + ": " + ex.getMessage();
		}
	}

}
