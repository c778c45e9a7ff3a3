package io.quorumlock.spring.lock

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
import java.util.concurrent.CompletableFuture
import java.util.concurrent.TimeUnit

/** Suspending functions that Spring's scheduler calls. */
internal class SuspendingScheduledTests {

	@Test
	fun functionKnowsItsDueTime() {
		ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration::class.java, LockAutoConfiguration::class.java))
			.withUserConfiguration(FakeLockManager::class.java, FakeLeaderElection::class.java, Reports::class.java)
			.run { context ->
				assertThat(context.getBean(Reports::class.java).seen.get(20, TimeUnit.SECONDS).dueAt().nano).isZero()
			}
	}

	@EnableScheduling
	open class Reports {

		open val seen = CompletableFuture<ScheduledRun>()

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("reports")
		open suspend fun write() {
			val run = ScheduledRun.current()
			delay(1)
			seen.complete(run)
		}

	}

}
