package io.quorumlock.spring.leader

import io.quorumlock.annotation.LeaderOnly
import io.quorumlock.annotation.NotLeaderException
import io.quorumlock.annotation.OnFollower.THROW
import io.quorumlock.spring.fake.FakeLeaderElection
import io.quorumlock.spring.method.SelfCallFinder
import io.quorumlock.spring.method.call.BeanMethod
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.support.StaticListableBeanFactory

/**
 * Functions that look different in byte code than in their source.
 */
internal class KotlinFunctionTests {

	private val election = FakeLeaderElection()

	private val target = Jobs()

	private val jobs = LeaderProxies.of(election, target)

	@Test
	fun suspendingFunctionIsCalledInTheBackground() {
		election.led.add("default")
		BeanMethod("jobs", Jobs::class.java.methods.first { it.name == "warmUp" })
			.call(StaticListableBeanFactory(mapOf("jobs" to jobs)))
		assertThat(target.runs).isOne()
		assertThat(election.lastPermit().releases()).isOne()
	}

	@Test
	fun fallbacksAreFound() = runBlocking<Unit> {
		assertThat(jobs.byValue(Id("7"))).isEqualTo("value 7")
		assertThat(jobs.byInternal()).isEqualTo("internal")
		assertThat(jobs.bySuspending(Id("7"))).isEqualTo("suspending 7")
		assertThat(jobs.byPlain()).isEqualTo("internal")
	}

	@Test
	fun callsOnThisAreFound() {
		assertThat(SelfCallFinder.find(Careless::class.java).map { it.substringBefore("()").substringAfterLast(".") })
			.containsExactly("inCoroutine", "inLambda", "suspending", "withDefault")
	}

	@JvmInline
	value class Id(val text: String)

	open class Jobs {

		var runs = 0

		@LeaderOnly(runOnGrant = true)
		open suspend fun warmUp() {
			yield()
			runs++
		}

		@LeaderOnly(onFollower = THROW, fallbackMethod = "withValue")
		open fun byValue(id: Id) = "led"

		@LeaderOnly(onFollower = THROW, fallbackMethod = "ofModule")
		open fun byInternal() = "led"

		@LeaderOnly(onFollower = THROW, fallbackMethod = "suspending")
		open suspend fun bySuspending(id: Id) = "led"

		@LeaderOnly(onFollower = THROW, fallbackMethod = "ofModule")
		open suspend fun byPlain() = "led"

		fun withValue(id: Id) = "value ${id.text}"

		internal fun ofModule() = "internal"

		private suspend fun suspending(id: Id, refusal: NotLeaderException): String {
			yield()
			return "suspending ${id.text}"
		}

	}

	open class Careless(private val other: Careless) {

		@LeaderOnly
		open fun report(page: Int = 1) {
		}

		@LeaderOnly
		open suspend fun leading() = report(2)

		open fun withDefault() = report()

		open fun inLambda() = Runnable { report(2) }

		open fun inCoroutine() = runBlocking { leading() }

		open suspend fun suspending() = report(2)

		open fun onAnother() = other.report()

	}

}
