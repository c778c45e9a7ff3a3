package io.quorumlock.kotlin

import io.quorumlock.Lease
import io.quorumlock.LeaseLostException
import io.quorumlock.LeaseRequest
import io.quorumlock.internal.LeaseScope
import io.quorumlock.LockName
import io.quorumlock.LockNotAcquiredException
import io.quorumlock.annotation.ReactiveLease
import io.quorumlock.spring.fake.FakeLease
import io.quorumlock.spring.fake.FakeLockManager
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import java.io.IOException
import java.util.concurrent.CopyOnWriteArrayList
import kotlin.concurrent.thread
import kotlin.reflect.jvm.kotlinFunction

/** Tests the suspending variant of `execute`. Each test runs on one thread, so a blocked thread would hang it. */
internal class ExecuteAndAwaitTests {

	private val locks = FakeLockManager()

	private val job = LeaseRequest.of("job")

	@Test
	fun metadataDescribesTheMethod() {
		val method = Class.forName("io.quorumlock.kotlin.LockManagerExtensions").methods.single { it.name == "executeAndAwait" }
		assertThat(method.kotlinFunction?.isSuspend).isTrue()
		assertThat(method.kotlinFunction?.parameters?.map { it.name }).containsExactly(null, "request", "action")
	}

	@Test
	fun leaseIsCurrentAndHeldUntilTheChildrenHaveEnded() = runBlocking<Unit> {
		val seen = CopyOnWriteArrayList<Lease>()
		val result: Int = locks.executeAndAwait(job) { lease ->
			launch(Dispatchers.IO) { delay(1); Lease.current().ensureHeld(); seen.add(Lease.current()) }
			yield()
			seen.addAll(listOf(lease, Lease.current(), ReactiveLease.current().awaitSingle()))
			7
		}
		assertThat(result).isEqualTo(7)
		assertThat(seen).hasSize(4).containsOnly(locks.lastLease())
		assertThat(locks.lastLease().releases()).isOne()
		assertThat(LeaseScope.all()).isEmpty()
	}

	@Test
	fun resultMayBeNullOrAFailureAsAValue() = runBlocking<Unit> {
		assertThat(locks.executeAndAwait<String?>(job) { yield(); null }).isNull()
		assertThat(locks.executeAndAwait(job) { yield(); runCatching { error("value") } }.isFailure).isTrue()
	}

	@Test
	fun nestedCallTakesOnlyTheMissingKeys() = runBlocking<Unit> {
		fun keys(vararg keys: String) = LeaseRequest.of(LockName.of("job", keys.toList()))
		locks.heldElsewhere(LockName.of("job", "taken"))
		locks.executeAndAwait(keys("7", "8")) { outer ->
			val inner = locks.executeAndAwait(keys("7", "9")) { withContext(Dispatchers.IO) { Lease.current() } }
			assertThat(inner.lock().keys()).containsExactly("7", "9")
			assertThat(locks.lastLease().lock().keys()).containsExactly("9")
			assertThat(runCatching { locks.executeAndAwait(keys("7", "taken")) { } }.exceptionOrNull())
				.isInstanceOf(LockNotAcquiredException::class.java)
			assertThat(outer.isHeld).isTrue()
		}
		assertThat(locks.leases.map { it.releases() }).containsExactly(1, 1)
	}

	@Test
	fun nestedCallSharesTheLease() = runBlocking<Unit> {
		locks.executeAndAwait(job) { outer ->
			locks.executeAndAwait(LeaseRequest.of("other")) { other ->
				withContext(Dispatchers.IO) { assertThat(locks.executeAndAwait(job) { Lease.current() }).isSameAs(outer) }
				assertThat(Lease.current()).isSameAs(other)
			}
			assertThat(Lease.current().isHeld).isTrue()
		}
		assertThat(locks.leases.map { it.releases() }).containsExactly(1, 1)
	}

	@Test
	fun unconfinedCallerDoesNotSeeTheLeaseAfterwards() = runBlocking<Unit>(Dispatchers.Unconfined) {
		locks.executeAndAwait(job) { withContext(Dispatchers.IO) { delay(5) } }
		assertThat(LeaseScope.all()).isEmpty()
		locks.executeAndAwait(job) { launch(Dispatchers.IO) { delay(5) } }
		assertThat(LeaseScope.all()).isEmpty()
	}

	@Test
	fun coroutineThatOutlivesTheActionSeesTheReleasedLease() = runBlocking<Unit> {
		val escaped = locks.executeAndAwait(job) {
			CoroutineScope(coroutineContext + Job()).async { coroutineScope { yield() }; Lease.current() }
		}
		assertThat(escaped.await()).isSameAs(locks.lastLease())
		assertThat(locks.lastLease().releases()).isOne()
	}

	@Test
	fun exceptionsReachTheCaller() = runBlocking<Unit> {
		assertThat(runCatching { locks.executeAndAwait(job) { yield(); throw IOException("body") } }.exceptionOrNull())
			.isInstanceOf(IOException::class.java)
		assertThat(locks.lastLease().releases()).isOne()
		locks.heldElsewhere(job.lock())
		assertThat(runCatching { locks.executeAndAwait(job) { } }.exceptionOrNull())
			.isInstanceOf(LockNotAcquiredException::class.java)
	}

	@Test
	fun waiterContinuesOnItsOwnDispatcher() = runBlocking<Unit> {
		val call = waiter { Thread.currentThread() }
		thread { locks.lastWait().complete(FakeLease(job.lock(), 2, null) { }) }
		assertThat(call.await()).isSameAs(Thread.currentThread())
	}

	@Test
	fun cancellationEndsTheWait() = runBlocking<Unit> {
		waiter { }.cancelAndJoin()
		assertThat(locks.lastWait()).isCancelled()
	}

	@Test
	fun leaseThatArrivesTogetherWithTheCancellationIsReleased() = runBlocking<Unit> {
		var ran = false
		val call = waiter { ran = true }
		val lease = FakeLease(job.lock(), 2, null) { }
		locks.lastWait().complete(lease)
		call.cancelAndJoin()
		assertThat(ran).isFalse()
		assertThat(lease.releases()).isOne()
	}

	@Test
	fun cancelledActionCleansUpUnderTheLock() = runBlocking<Unit> {
		var held = false
		val call = launch(start = CoroutineStart.UNDISPATCHED) {
			locks.executeAndAwait(job) {
				try {
					awaitCancellation()
				}
				finally {
					held = withContext(NonCancellable) { yield(); Lease.current().isHeld }
				}
			}
		}
		call.cancelAndJoin()
		assertThat(held).isTrue()
		assertThat(locks.lastLease().releases()).isOne()
	}

	@Test
	fun lossCancelsTheActionOrReplacesItsResult() = runBlocking<Unit> {
		for (rest in listOf<suspend () -> Unit>({ awaitCancellation() }, { })) {
			assertThat(runCatching { locks.executeAndAwait(job) { locks.lastLease().lose(); rest() } }.exceptionOrNull())
				.isInstanceOf(LeaseLostException::class.java)
			assertThat(locks.lastLease().releases()).isOne()
		}
	}

	private fun <T> CoroutineScope.waiter(action: () -> T) = async(start = CoroutineStart.UNDISPATCHED) {
		locks.waitForEver()
		locks.heldElsewhere(job.lock())
		locks.executeAndAwait(job) { action() }
	}

}
