package io.quorumlock.spring.versions;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.job.Jobs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances of the last release and of this version side by side, as during a rolling
 * update: on each store they share a lock, a role and the runs of a job.
 * {@code -Dminutes} says how long they are updated again and again.
 */
@Tag("once")
@Tag("slow")
class MixedVersionsTests {

	private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("minutes", 0));

	private static Ledger ledger;

	private static final List<AutoCloseable> processes = new ArrayList<>();

	@TempDir
	private static Path folder;

	private static VersionJvm released;

	private static VersionJvm present;

	private static List<Store> stores;

	private String name;

	private List<String> properties;

	@BeforeAll
	static void startAll() throws Exception {
		ledger = new Ledger(folder);
		released = launch("0.2");
		present = ledger.present();
		processes.add(present);
		stores = Store.startAll(3);
		stores.forEach((store) -> processes.add(store.servers()));

	}

	private static VersionJvm launch(String version) throws IOException, InterruptedException {
		VersionJvm jvm = ledger.released(version);
		processes.add(jvm);
		return jvm;
	}

	@AfterAll
	static void stopAll() throws Exception {
		for (AutoCloseable each : processes) {
			each.close();
		}
	}

	static List<Store> stores() {
		return stores;
	}

	@ParameterizedTest
	@MethodSource("stores")
	void presentJoinsReleased(Store store) throws IOException {
		use(store, "present_joins");
		start(released);
		ledger.add(released);
		start(present);
		ledger.add(present);
		updateAndBack();
		check();
	}

	@ParameterizedTest
	@MethodSource("stores")
	void releasedJoinsPresent(Store store) throws IOException {
		use(store, "released_joins");
		start(present);
		ledger.add(present);
		start(released);
		ledger.add(released);
		updateAndBack();
		check();
	}

	@ParameterizedTest
	@MethodSource("stores")
	void releasedWasIdleUntilThen(Store store) throws IOException {
		use(store, "released_idle");
		start(released);
		start(present);
		ledger.add(present);
		ledger.add(released);
		ledger.add(released, present);
		check();
	}

	/** Version 0.1 keeps its locks elsewhere, so the nodes must not be shared with it. */
	@Test
	void version01AndPresentRefuseEachOther() throws Exception {
		use(stores.get(0), "former");
		VersionJvm former = launch("0.1");
		start(former);
		ledger.add(former);
		start(present);
		assertThat(present.fail("try"))
			.contains("not used until instance released is gone: instance released keeps the same locks in format 0.1");
		former.run("stop");
		ledger.add(present);
		start(former);
		assertThat(former.fail("try"))
			.contains("not used until instance present is gone: instance present keeps the same locks in format 2");
		former.run("stop");
		present.run("stop");
	}

	@Test
	void pauseNamesTheReleasedInstanceWhichDoesNotKnowIt() throws IOException {
		use(stores.get(0), "pause");
		start(released);
		try (ConfigurableApplicationContext own = CounterApplication.start(this.properties.toArray(String[]::new))) {
			assertThat(own.getBean(Jobs.class).pause("runHourly", null))
				.contains("Instances of version 0.2 know no pause, and still run the job: released");
		}
		released.run("stop");
	}

	/** Begins with nothing stored. */
	private void use(Store store, String name) throws IOException {
		this.name = store + " " + name;
		this.properties = new ArrayList<>(store.properties());
		this.properties.addAll(List.of("--lock.namespace=" + name, "--lock.jdbc.table-prefix=" + name + "_",
				"--lock.wait-time=20s", "--lock.retry.max-interval=20ms", "--lock.leader.retry-interval=100ms"));
		ledger.reset();
	}

	private void start(VersionJvm version) {
		version.run("start " + String.join(" ", this.properties) + " --lock.instance-id="
				+ ((version == present) ? "present" : "released"));
	}

	private void updateAndBack() {
		long begin = System.nanoTime();
		do {
			ledger.add(released, present);
			restart(released, present);
			ledger.add(released, present);
			restart(present, released);
		}
		while (System.nanoTime() - begin < LENGTH.dividedBy(2 * stores.size()).toNanos());
	}

	private void restart(VersionJvm version, VersionJvm other) {
		ledger.addWhile(() -> version.run("stop"), other);
		other.run("lead");
		ledger.addWhile(() -> start(version), other);
	}

	private void check() throws IOException {
		released.run("stop");
		present.run("stop");
		ledger.check(this.name);
	}

}
