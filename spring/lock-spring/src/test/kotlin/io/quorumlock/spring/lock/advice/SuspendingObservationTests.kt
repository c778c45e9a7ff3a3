package io.quorumlock.spring.lock.advice

import io.micrometer.observation.Observation
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.spring.fake.FakeLockManager
import io.quorumlock.spring.fake.RecordedSpans
import io.quorumlock.spring.method.call.AmbientTransaction
import io.quorumlock.spring.observation.call.CallObservations
import io.quorumlock.time.Ticker
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.reactor.ReactorContext
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/**
 * Tests for the observation of suspending functions, which travels with the coroutine.
 */
internal class SuspendingObservationTests {

	private val spans = RecordedSpans()

	private val target = Jobs(spans)

	private val jobs = LockedProxies.observed(FakeLockManager(), target, AmbientTransaction.NONE,
		CallObservations(spans.registry, null, Ticker.system()))

	@Test
	fun observationIsTheParentOfTheFunctionsWork() {
		runBlocking(Dispatchers.Default) { assertThat(jobs.run()).isEqualTo("done") }
		assertThat(spans.ended()).containsExactly("lock job", "body")
		assertThat(spans.parent("body")).isEqualTo("lock job")
	}

	open class Jobs(private val spans: RecordedSpans) {

		@DistributedLock("job")
		open suspend fun run(): String = withContext(Dispatchers.IO) {
			val observation: Observation = currentCoroutineContext()[ReactorContext]!!.context[ObservationThreadLocalAccessor.KEY]
			Observation.createNotStarted("body", spans.registry).parentObservation(observation).observe(Runnable { })
			"done"
		}

	}

}
