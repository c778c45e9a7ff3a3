package com.example.migrating.rollout;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** Replaces {@code @SchedulerLock} with {@code @DistributedLock}. */
@RealTime
class ReplacedAnnotationsTests extends ShedLockRolloutContract {

	@Override
	void configure(Stage stage, SpringApplicationBuilder application) {
		switch (stage) {
			case OLD -> application.sources(Annotations.class, FormerProvider.class, AnnotatedJob.class);
			case BOTH -> application.sources(Annotations.class, FormerProvider.class, BothJob.class);
			case NEW -> application.sources(NewJob.class);
		}
	}

	@Test
	void missedRunsAreNoticed() throws InterruptedException {
		this.rollout.database
			.execute("insert into shedlock values ('report', now() + interval '1 year', now(), 'dead')");
		assertThat(this.rollout.deploy(Stage.OLD, Stage.BOTH).runDays().counts().missedRuns()).isEqualTo(4);
	}

	/** The library cannot know of the old instances then, so the guide warns of this. */
	@Test
	void secondAttemptWithoutBothAnnotationsRepeatsARun() throws InterruptedException {
		this.rollout.deploy(Stage.NEW, Stage.NEW).runDays().deploy(Stage.OLD, Stage.OLD).runDays();
		assertThat(this.rollout.counts().doubleRuns()).isZero();
		this.rollout.deploy(Stage.NEW, Stage.NEW);
		Await.until("the last run is repeated", this.rollout::counts, (counts) -> counts.doubleRuns() == 1);
	}

	static class BothJob {

		private final Work work;

		BothJob(Work work) {
			this.work = work;
		}

		@Scheduled(cron = Work.CRON, zone = "UTC")
		@SchedulerLock(name = "report")
		@DistributedLock("report")
		public void run() {
			this.work.run();
		}

	}

	static class NewJob {

		private final Work work;

		NewJob(Work work) {
			this.work = work;
		}

		@Scheduled(cron = Work.CRON, zone = "UTC")
		@DistributedLock("report")
		public void run() {
			this.work.run();
		}

	}

}
