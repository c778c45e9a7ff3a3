package io.quorumlock.verification.histories;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a hundred instances with the default settings through a rolling update and a crash
 * of their store, and prints what a user would count. {@code -Dminutes} repeats both for
 * that long on each of the {@code -Dstores}, and {@code -Dinstances} changes the size.
 * The logs, the events and the time series are left in {@code target/fleet}.
 */
@RealTime
class FleetTests {

	private static final Path FOLDER = Path.of("target", "fleet").toAbsolutePath();

	static Stream<String> stores() {
		return Stream.of(System.getProperty("stores", "postgresql,redis").split(",", -1));
	}

	@OpenEnded
	@ParameterizedTest
	@MethodSource("stores")
	void aFleetOutlastsUpdatesAndCrashes(String name) throws IOException, InterruptedException {
		int instances = Integer.parseInt(System.getProperty("instances", "100"));
		Duration length = Duration.ofMinutes(Long.parseLong(System.getProperty("minutes", "0")));
		Random random = new Random(Cases.seed());
		Path folder = FOLDER.resolve(name);
		Consumer<String> output = (line) -> System.out.println("FLEET " + name + " " + line);
		output.accept("%d instances, -Dseed=%d, see %s".formatted(instances, Cases.seed(), folder));
		try (FleetStore store = FleetStore.start(name, instances);
				Fleet fleet = new Fleet(store, folder, random);
				FleetMonitor monitor = new FleetMonitor(fleet, store, folder.resolve("samples.tsv"))) {
			FleetRun run = new FleetRun(fleet, store, monitor, random, output);
			try {
				run.play(instances, length);
			}
			finally {
				run.report().summary().forEach(output);
			}
			output.accept(store.lostUpdates() + " lost updates");
			assertThat(run.report().doubleRuns(store.forgetsSavedRuns())).as("the double runs").isEmpty();
			assertThat(store.lostUpdates()).as("the lost updates").isZero();
			assertThat(run.report().disturbances()).as("the disturbances without a crash").isEmpty();
		}
	}

	@Test
	void anInstanceInAnotherNamespaceCausesEveryKindOfDoubleRun() throws IOException, InterruptedException {
		try (FleetStore store = FleetStore.start("postgresql", 2);
				Fleet fleet = new Fleet(store, FOLDER.resolve("two-namespaces"), new Random(Cases.seed()))) {
			fleet.deploy(Run.PRESENT, 1);
			fleet.start(1, "shop.mean-pause-millis=20");
			fleet.start(1, "shop.mean-pause-millis=20", "lock.namespace=another");
			for (String expected : List.of(Safety.TWO_HOLDERS + ": '" + Event.HOT,
					Safety.TWO_HOLDERS + ": '" + Event.ROLE, FleetReport.REPEATED_RUN)) {
				Await.sparinglyUntil("the report says: " + expected,
						() -> new FleetReport(fleet.events(), List.of(), List.of(), FleetShop.JOB_SECONDS)
							.doubleRuns(false)
							.stream()
							.anyMatch((found) -> found.startsWith(expected)));
			}
			Await.sparinglyUntil("an update is lost", store::lostUpdates, (lost) -> lost > 0);
		}
	}

}
