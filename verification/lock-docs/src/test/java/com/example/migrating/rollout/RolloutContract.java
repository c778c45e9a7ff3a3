package com.example.migrating.rollout;

import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static com.example.migrating.rollout.Stage.BOTH;
import static com.example.migrating.rollout.Stage.NEW;
import static com.example.migrating.rollout.Stage.OLD;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the two rolling updates of the migration guide, with a rollback from each step.
 * A subclass has the application in its three {@linkplain Stage stages}.
 */
@RealTime
@ExtendWith(OutputCaptureExtension.class)
abstract class RolloutContract {

	Rollout rollout;

	/** Adds the beans and the properties of a stage to an application. */
	abstract void configure(Stage stage, SpringApplicationBuilder application);

	/** Returns a class of the former library, whose jar shows the version under test. */
	abstract Class<?> formerLibrary();

	@BeforeEach
	void createRollout() {
		this.rollout = new Rollout(this::configure);
	}

	@AfterEach
	void closeRollout() {
		this.rollout.close();
	}

	@Test
	void stepsOfTheGuideRunTheWorkOnceEachDay(CapturedOutput output) throws InterruptedException {
		this.rollout.deploy(OLD, OLD).runDays();
		// The first deployment, and a rollback from the middle of it
		this.rollout.deploy(OLD, BOTH).runDays().deploy(OLD, OLD).runDays();
		// The second attempt, and a rollback from the end of it
		this.rollout.deploy(OLD, BOTH).runDays().deploy(BOTH, BOTH).runDays();
		this.rollout.deploy(OLD, BOTH).runDays().deploy(OLD, OLD).runDays();
		// The third attempt and the second deployment, without a run between them
		this.rollout.deploy(BOTH, BOTH).deploy(BOTH, NEW).runDays();
		// A rollback from the middle of the second deployment, and from the end of it
		this.rollout.deploy(BOTH, BOTH).runDays().deploy(NEW, NEW).runDays();
		this.rollout.deploy(NEW, BOTH).runDays().deploy(BOTH, BOTH).runDays();
		// All the way back, and forward again
		this.rollout.deploy(OLD, OLD).runDays().deploy(BOTH, BOTH).deploy(NEW, NEW).runDays();
		Work.Counts counts = report("the guide");
		assertThat(counts).isEqualTo(new Work.Counts(counts.scheduledTimes(), 0, 0, 0));
		assertThat(output.getAll().lines()).noneMatch((line) -> line.matches(".* (WARN|ERROR) .* io?\\.q.*"));
	}

	@Test
	void leavingOutTheFirstDeploymentIsNoticed() throws InterruptedException {
		this.rollout.deploy(OLD, NEW).runDays();
		Work.Counts counts = report("old beside new");
		assertThat(counts.doubleRuns()).isPositive();
		assertThat(counts.overlaps()).isPositive();
	}

	private Work.Counts report(String steps) {
		Work.Counts counts = this.rollout.counts();
		String jar = formerLibrary().getProtectionDomain().getCodeSource().getLocation().getPath();
		System.out.printf("ROLLOUT %s, %s, Spring Boot %s, %s: %s%n", getClass().getSimpleName(),
				jar.substring(jar.lastIndexOf('/') + 1), SpringBootVersion.getVersion(), steps, counts);
		return counts;
	}

}
