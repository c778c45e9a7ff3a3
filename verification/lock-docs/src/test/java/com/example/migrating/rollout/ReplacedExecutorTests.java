package com.example.migrating.rollout;

import io.quorumlock.LeaseRequest;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.junit.RealTime;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.scheduling.annotation.Scheduled;

/** Replaces ShedLock's {@code LockingTaskExecutor} with the template. */
@RealTime
class ReplacedExecutorTests extends ShedLockRolloutContract {

	@Override
	void configure(Stage stage, SpringApplicationBuilder application) {
		switch (stage) {
			case OLD -> application.sources(FormerProvider.class, ExecutorJob.class);
			case BOTH -> application.sources(FormerProvider.class, BothJob.class);
			case NEW -> application.sources(NewJob.class);
		}
	}

	private static LeaseRequest request(Work work) {
		return LeaseRequest.of(lockName(work)).withMinHold(AT_LEAST);
	}

	static class BothJob {

		private final LockTemplate locks;

		private final LockingTaskExecutor executor;

		private final Work work;

		BothJob(LockTemplate locks, LockProvider provider, Work work) {
			this.locks = locks;
			this.executor = new DefaultLockingTaskExecutor(provider);
			this.work = work;
		}

		@Scheduled(cron = Work.CRON, zone = "UTC")
		public void run() {
			this.locks.tryRun(request(this.work),
					() -> this.executor.executeWithLock((Runnable) this.work::run, configuration(this.work)));
		}

	}

	static class NewJob {

		private final LockTemplate locks;

		private final Work work;

		NewJob(LockTemplate locks, Work work) {
			this.locks = locks;
			this.work = work;
		}

		@Scheduled(cron = Work.CRON, zone = "UTC")
		public void run() {
			this.locks.tryRun(request(this.work), this.work::run);
		}

	}

}
