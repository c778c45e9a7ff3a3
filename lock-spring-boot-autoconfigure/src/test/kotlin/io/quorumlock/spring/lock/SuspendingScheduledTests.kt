package io.quorumlock.spring.lock

import io.quorumlock.Lease
import io.quorumlock.LeaseRequest
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.job.ScheduledRun
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration
import io.quorumlock.spring.fake.FakeLeaderElection
import io.quorumlock.spring.fake.FakeLockManager
import io.quorumlock.spring.schedule.ScheduledRuns
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import org.springframework.core.task.SimpleAsyncTaskExecutor
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.scheduling.config.ScheduledTaskHolder
import org.springframework.test.util.ReflectionTestUtils
import java.time.Year
import java.time.ZoneId
import java.util.concurrent.CompletableFuture
import kotlin.concurrent.thread

/** Suspending functions that Spring's scheduler calls. */
internal class SuspendingScheduledTests {

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun functionKnowsItsDueTime(lockArrivesFirst: Boolean) {
		ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration::class.java, LockAutoConfiguration::class.java))
			.withUserConfiguration(HeldBackLocks::class.java, FakeLeaderElection::class.java, Reports::class.java)
			.run { context ->
				val mayGrant = context.getBean(HeldBackLocks::class.java).mayGrant
				if (lockArrivesFirst) {
					mayGrant.complete(Unit)
					finishTasksBeforeReturning(context.getBean(ScheduledRuns::class.java))
				}
				context.getBean(ScheduledTaskHolder::class.java).scheduledTasks.single().task.runnable.run()
				mayGrant.complete(Unit)
				val seen = context.getBean(Reports::class.java).seen.get().map { it.dueAt().atZone(ZoneId.systemDefault()) }
				assertThat(seen).hasSize(3).containsOnly(Year.from(seen[0]).atDay(1).atStartOfDay(seen[0].zone))
			}
	}

	/** Makes the thread that acquires the lock finish before the scheduler's call goes on. */
	private fun finishTasksBeforeReturning(runs: ScheduledRuns) {
		(ReflectionTestUtils.getField(runs, "threads") as SimpleAsyncTaskExecutor).setTaskDecorator { task ->
			thread { task.run() }.join()
			Runnable { }
		}
	}

	/** Grants a lock only when the test allows it. */
	class HeldBackLocks : FakeLockManager() {

		val mayGrant = CompletableFuture<Unit>()

		override fun acquire(request: LeaseRequest): Lease {
			mayGrant.join()
			return super.acquire(request)
		}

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
