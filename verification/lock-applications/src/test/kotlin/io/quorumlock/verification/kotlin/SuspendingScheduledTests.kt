package io.quorumlock.verification.kotlin

import java.time.Year
import java.time.ZoneId
import java.util.concurrent.CompletableFuture
import java.util.concurrent.ScheduledFuture

import io.quorumlock.annotation.DistributedLock
import io.quorumlock.job.ScheduledRun
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration
import io.quorumlock.spring.fake.FakeLeaderElection
import io.quorumlock.spring.fake.FakeLockManager
import io.quorumlock.testkit.Await
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import org.springframework.scheduling.Trigger
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler

/** Suspending functions that Spring's scheduler calls. */
internal class SuspendingScheduledTests {

	@Test
	fun functionKnowsItsDueTime() {
		ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration::class.java, LockAutoConfiguration::class.java))
			.withUserConfiguration(FakeLockManager::class.java, FakeLeaderElection::class.java, Reports::class.java)
			.withBean(TickingScheduler::class.java)
			.run { context ->
				val reports = context.getBean(Reports::class.java)
				// A trigger is skipped while the job's first poll has the lock
				Await.until("the job has run") {
					context.getBean(TickingScheduler::class.java).tick()
					reports.seen.isDone
				}
				val seen = reports.seen.get().map { it.dueAt().atZone(ZoneId.systemDefault()) }
				assertThat(seen).hasSize(3).containsOnly(Year.from(seen[0]).atDay(1).atStartOfDay(seen[0].zone))
			}
	}

	/** A scheduler that lets the test fire its one task. */
	class TickingScheduler : ThreadPoolTaskScheduler() {

		private val scheduled = CompletableFuture<Runnable>()

		override fun schedule(task: Runnable, trigger: Trigger): ScheduledFuture<*>? {
			scheduled.complete(task)
			return super.schedule(task, trigger)
		}

		fun tick() = scheduled.get().run()

	}

	@EnableScheduling
	open class Reports {

		open val seen = CompletableFuture<List<ScheduledRun>>()

		@Scheduled(cron = "@yearly")
		@DistributedLock("reports")
		open suspend fun write() {
			val first = ScheduledRun.current()
			delay(1)
			seen.complete(listOf(first, ScheduledRun.current(), withContext(Dispatchers.IO) { ScheduledRun.current() }))
		}

	}

}
