package io.quorumlock.spring.lock

import io.quorumlock.Lease
import io.quorumlock.LeaseRequest
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.job.ScheduledRun
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration
import io.quorumlock.spring.fake.FakeLeaderElection
import io.quorumlock.spring.fake.FakeLockManager
import kotlinx.coroutines.delay
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.scheduling.config.ScheduledTaskHolder
import java.time.Year
import java.time.ZoneId
import java.util.concurrent.CompletableFuture

/** Suspending functions that Spring's scheduler calls. */
internal class SuspendingScheduledTests {

	@Test
	fun functionKnowsItsDueTime() {
		ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration::class.java, LockAutoConfiguration::class.java))
			.withUserConfiguration(HeldBackLocks::class.java, FakeLeaderElection::class.java, Reports::class.java)
			.run { context ->
				context.getBean(ScheduledTaskHolder::class.java).scheduledTasks.single().task.runnable.run()
				context.getBean(HeldBackLocks::class.java).mayGrant.complete(Unit)
				val due = context.getBean(Reports::class.java).seen.get().dueAt().atZone(ZoneId.systemDefault())
				assertThat(due).isEqualTo(Year.from(due).atDay(1).atStartOfDay(due.zone))
			}
	}

	/**
	 * Grants a lock only after the scheduler's call has returned, which is the usual order. If the lock comes
	 * sooner, the library starts the function without its run, and `dueAt()` is the present time.
	 */
	class HeldBackLocks : FakeLockManager() {

		val mayGrant = CompletableFuture<Unit>()

		override fun acquire(request: LeaseRequest): Lease {
			mayGrant.join()
			return super.acquire(request)
		}

	}

	@EnableScheduling
	open class Reports {

		open val seen = CompletableFuture<ScheduledRun>()

		@Scheduled(cron = "@yearly")
		@DistributedLock("reports")
		open suspend fun write() {
			val run = ScheduledRun.current()
			delay(1)
			seen.complete(run)
		}

	}

}
