package io.quorumlock.kotlin

import io.quorumlock.Lease
import io.quorumlock.LeaseRequest
import io.quorumlock.spring.fake.FakeLockManager
import io.quorumlock.spring.lock.advice.DefaultLockTemplate
import io.quorumlock.template.LockTemplate
import io.quorumlock.time.Ticker
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import kotlin.jvm.optionals.getOrNull

/** Calls each method of the template without type arguments. */
internal class LockTemplateKotlinTests {

	private val locks: LockTemplate = DefaultLockTemplate.of(FakeLockManager(), Ticker.system())

	private val job = LeaseRequest.of("job")

	@Test
	fun blocksNeedNoTypeArguments() {
		var runs = 0
		locks.run(job) { locks.runUnder(Lease.current()) { runs++ } }
		assertThat(locks.tryRun(job) { runs++ }).isTrue()
		val name = locks.execute(job) { lease -> locks.executeUnder(lease) { it.lock().name() } }
		val length = locks.tryExecute(job) { name.length }.getOrNull()
		assertThat(listOf(runs, length)).containsExactly(2, 3)
	}

	@Test
	fun resultMayBeNull() {
		val length: Int? = locks.execute(job) { System.getProperty("no such property")?.length }
		assertThat(length).isNull()
		assertThat(locks.tryExecute(job) { System.getProperty("no such property")?.length }.isPresent).isFalse()
	}

	@Test
	fun anyThrowableReachesTheCaller() {
		val failure = Throwable("neither an exception nor an error")
		assertThatThrownBy { locks.run(job) { throw failure } }.isSameAs(failure)
	}

}
