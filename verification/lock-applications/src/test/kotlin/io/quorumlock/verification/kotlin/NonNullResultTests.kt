package io.quorumlock.verification.kotlin

import java.util.Optional

import io.quorumlock.LockName
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.annotation.LeaderOnly
import io.quorumlock.annotation.OnContention
import io.quorumlock.annotation.OnUnavailable
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration
import io.quorumlock.spring.fake.FakeLeaderElection
import io.quorumlock.spring.fake.FakeLockManager
import io.quorumlock.spring.fake.Warnings
import io.quorumlock.spring.lock.advice.LockedProxies
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatIllegalStateException
import org.junit.jupiter.api.Test

import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import org.springframework.context.event.EventListener
import org.springframework.scheduling.annotation.Scheduled

/** Tests calls that have no result for a Kotlin function that must return one. */
internal class NonNullResultTests {

	private val locks = FakeLockManager().apply { heldElsewhere(LockName.of("job")) }

	private val jobs = LockedProxies.of(locks, Jobs())

	@Test
	fun skippedCallExplainsWhyItHasNoResult() {
		for (call in listOf({ jobs.text() }, { runBlocking { jobs.number() } }, { jobs.bounded("a") })) {
			assertThatIllegalStateException().isThrownBy { call() }
				.withMessageContainingAll("NonNullResultTests\$Jobs.", "was skipped", "Make the return type nullable")
		}
		locks.loseQuorum()
		assertThatIllegalStateException().isThrownBy { jobs.unavailable() }.withMessageContaining("was skipped")
	}

	@Test
	fun fallbackThatReturnsNullIsExplainedToo() {
		for (call in listOf({ jobs.replaced() }, { runBlocking { jobs.replacedLater() } })) {
			assertThatIllegalStateException().isThrownBy { call() }.withMessageContaining("its fallback returned null")
		}
	}

	@Test
	fun otherFunctionsAreSkippedAsUsual() = runBlocking<Unit> {
		jobs.unit()
		jobs.unitLater()
		jobs.listener("event")
		jobs.scheduled()
		assertThat(listOf(jobs.nullable(), jobs.nullableLater(), jobs.platform(), jobs.generic<String?>("a")))
			.containsOnlyNulls()
		assertThat(jobs.optional()).isEmpty()
		assertThat(jobs.pages().toList() + jobs.pagesLater().toList()).isEmpty()
	}

	@Test
	fun startupWarnsOnceForEachFunction() {
		Warnings(Class.forName("io.quorumlock.spring.method.call.KotlinNullability")).use { warnings ->
			ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(AopAutoConfiguration::class.java, LockAutoConfiguration::class.java))
				.withUserConfiguration(FakeLockManager::class.java, FakeLeaderElection::class.java, Started::class.java)
				.run { context ->
					val atStartup = warnings.messages()
					assertThat(atStartup.map { it.substringAfter("Started.").substringBefore("(") }).containsExactlyInAnyOrder(
						"text", "number", "bounded", "unavailable", "replaced", "replacedLater", "leading", "leadingLater")
					assertThat(atStartup.single { ".leading(" in it }).contains("onFollower = SKIP", "onFollower = THROW")
					val started = context.getBean(Started::class.java)
					assertThatIllegalStateException().isThrownBy { started.leading() }
					assertThatIllegalStateException().isThrownBy { runBlocking { started.leadingLater() } }
					assertThat(started.text()).isEqualTo("ran")
					assertThat(warnings.messages()).isEqualTo(atStartup)
				}
		}
	}

	open class Jobs {

		@DistributedLock("job", onContention = OnContention.SKIP, onUnavailable = OnUnavailable.SKIP)
		open fun text(): String = "ran"

		@DistributedLock("job", onContention = OnContention.SKIP)
		open suspend fun number(): Int = 1

		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun <T : Any> bounded(value: T): T = value

		@DistributedLock("job", onUnavailable = OnUnavailable.SKIP)
		open fun unavailable(): String = "ran"

		@DistributedLock("job", fallbackMethod = "nothing")
		open fun replaced(): String = "ran"

		@DistributedLock("job", fallbackMethod = "nothing")
		open suspend fun replacedLater(): String = "ran"

		fun nothing(): String? = null

		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun unit() = Unit

		@DistributedLock("job", onContention = OnContention.SKIP)
		open suspend fun unitLater() = Unit

		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun nullable(): String? = "ran"

		@DistributedLock("job", onContention = OnContention.SKIP)
		open suspend fun nullableLater(): Int? = 1

		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun platform() = System.lineSeparator()

		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun <T> generic(value: T): T = value

		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun optional(): Optional<String> = Optional.of("ran")

		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun pages(): Flow<String> = flowOf("ran")

		@DistributedLock("job", onContention = OnContention.SKIP)
		open suspend fun pagesLater(): Flow<String> = flowOf("ran")

		@EventListener
		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun listener(event: String): String = "ran"

		@Scheduled(cron = "@yearly")
		@DistributedLock("job", onContention = OnContention.SKIP)
		open fun scheduled(): String = "ran"

	}

	open class Started : Jobs() {

		@LeaderOnly
		open fun leading(): String = "ran"

		@LeaderOnly
		open suspend fun leadingLater(): String = "ran"

	}

}
