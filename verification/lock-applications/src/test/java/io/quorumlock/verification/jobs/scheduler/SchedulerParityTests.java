package io.quorumlock.verification.jobs.scheduler;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.verification.jobs.scheduler.Probe.Surroundings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that whatever a job gets from its scheduler without the lock, it also gets with
 * the lock, in each kind of run. The applications of all {@linkplain Setup setups} run at
 * the same time, so that they wait for their takeovers together.
 */
@Tag("gate")
class SchedulerParityTests {

	private static final Map<Setup, Probe> withoutLock = new EnumMap<>(Setup.class);

	private static final Map<Setup, Probe> withLock = new EnumMap<>(Setup.class);

	private static Deployment deployment;

	static List<Setup> setups() {
		return List.of(Setup.values());
	}

	@BeforeAll
	static void causeEachKindOfRun() {
		deployment = new Deployment();
		for (Setup setup : setups()) {
			Instance plain = start(setup, new Probe(), Deployment.WITHOUT_LOCK);
			withoutLock.put(setup, plain.probe());

			// Its only thread hangs in the one job that it begins
			Instance former = start(Setup.BOOT, new Probe("takenOver"), "lock.namespace=" + setup, "test.delay=1d");
			former.probe().await("takenOver", 1);
			former.jobs().pause("caughtUp", null);

			Instance instance = start(setup, new Probe(), "lock.namespace=" + setup);
			withLock.put(setup, instance.probe());
			instance.awaitTick("takenOver");
			instance.awaitTick("caughtUp");
			// Standing by for another instance's run takes no thread from the other jobs
			instance.probe().await("ordinary", 1);
			assertThat(instance.probe().calls("takenOver")).isEmpty();
			assertThat(instance.probe().calls("caughtUp")).isEmpty();
			former.lose("takenOver");
			instance.jobs().resume("caughtUp");
			instance.jobs().run("operated");
		}
	}

	private static Instance start(Setup setup, Probe probe, String... properties) {
		return deployment.start(setup,
				(context) -> context.registerBean(Reports.class,
						() -> new Reports(probe, context.getBean(Jobs.class), setup.handlesErrors())),
				probe, properties);
	}

	@AfterAll
	static void stop() {
		deployment.close();
	}

	@ParameterizedTest
	@MethodSource("setups")
	void ordinaryRuns(Setup setup) {
		assertParity(setup, "ordinary", 4);
	}

	@ParameterizedTest
	@MethodSource("setups")
	void runThatIsCaughtUp(Setup setup) {
		assertParity(setup, "caughtUp", 1);
	}

	@ParameterizedTest
	@MethodSource("setups")
	@Tag("slow")
	void runThatIsTakenOver(Setup setup) {
		assertParity(setup, "takenOver", 1);
	}

	@ParameterizedTest
	@MethodSource("setups")
	void runOfAnOperator(Setup setup) {
		assertParity(setup, "operated", 1);
	}

	@ParameterizedTest
	@MethodSource("setups")
	void methodThatPassesItems(Setup setup) {
		assertThat(withoutLock.get(setup).await("items", 1)).containsOnly(setup.surroundings());
		assertThat(withLock.get(setup).await("items", 1)).containsOnly(setup.surroundings());
	}

	/** Items have threads of their own, and outlast the observation of their method. */
	@ParameterizedTest
	@MethodSource("setups")
	void itemsGetTheDecoratorTheUserAndTheErrorHandler(Setup setup) {
		Surroundings expected = setup.surroundings();
		for (Probe probe : List.of(withoutLock.get(setup), withLock.get(setup))) {
			assertThat(probe.await("item", 3)).allSatisfy((item) -> assertThat(item).usingRecursiveComparison()
				.comparingOnlyFields("virtual", "decorated", "user")
				.isEqualTo(expected));
			if (setup.handlesErrors()) {
				probe.awaitHandledError("item");
			}
		}
	}

	private static void assertParity(Setup setup, String job, int runs) {
		assertThat(withoutLock.get(setup).await("ordinary", 1)).as("without the lock")
			.containsOnly(setup.surroundings());
		assertThat(withLock.get(setup).await(job, runs)).as("with the lock").containsOnly(setup.surroundings());
		if (setup.handlesErrors()) {
			withoutLock.get(setup).awaitHandledError("ordinary");
			withLock.get(setup).awaitHandledError(job);
		}
	}

	static class Reports {

		private static final String SCHEDULER = "${test.scheduler}";

		private static final String DELAY = "${test.delay:0s}";

		private final Probe probe;

		private final Jobs jobs;

		private final boolean failing;

		Reports(Probe probe, Jobs jobs, boolean failing) {
			this.probe = probe;
			this.jobs = jobs;
			this.failing = failing;
		}

		@Scheduled(fixedRate = 250, initialDelayString = DELAY, scheduler = SCHEDULER)
		@DistributedLock("ordinary")
		public void ordinary() {
			work("ordinary");
		}

		@Scheduled(fixedRateString = "1h", initialDelayString = DELAY, scheduler = SCHEDULER)
		@DistributedLock("caughtUp")
		public void caughtUp() {
			work("caughtUp");
		}

		@Scheduled(fixedRateString = "1h", scheduler = SCHEDULER)
		@DistributedLock("takenOver")
		public void takenOver() {
			work("takenOver");
		}

		@Scheduled(cron = "0 0 0 29 2 *", scheduler = SCHEDULER)
		@DistributedLock("operated")
		public void operated() {
			work("operated");
		}

		@Scheduled(fixedRateString = "1h", initialDelayString = DELAY, scheduler = SCHEDULER)
		public void items() {
			this.probe.work("items");
			this.jobs.forEach("item", List.of(1, 2, 3), (item) -> work("item"));
		}

		private void work(String job) {
			this.probe.work(job);
			if (this.failing) {
				throw new IllegalStateException(job);
			}
		}

	}

}
