package io.quorumlock.spring.lock.advice

import io.quorumlock.Lease
import io.quorumlock.internal.LeaseScope
import io.quorumlock.LockName
import io.quorumlock.LockNotAcquiredException
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.annotation.ReactiveLease
import io.quorumlock.job.internal.RunScope
import io.quorumlock.job.ScheduledRun
import io.quorumlock.spring.fake.FakeLockManager
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.flowOn
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import reactor.core.publisher.Mono
import java.time.Duration
import java.time.Instant
import java.util.Optional
import java.util.concurrent.CompletableFuture
import kotlin.concurrent.thread
import kotlin.coroutines.Continuation
import kotlin.coroutines.EmptyCoroutineContext
import kotlin.coroutines.startCoroutine

/** Tests that the lease follows a locked coroutine, and reaches no other. */
internal class SuspendingLeaseTests {

	private val locks = FakeLockManager()

	private val jobs = LockedProxies.of(locks, Jobs())

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun leaseIsCurrentInTheWholeFunction(unconfined: Boolean) =
		runBlocking<Unit>(if (unconfined) Dispatchers.Unconfined else EmptyCoroutineContext) {
			val seen = jobs.locked("a") {
				val first = Lease.current()
				delay(1)
				listOf(first, Lease.current(), withContext(Dispatchers.IO) { Lease.current() },
					coroutineScope { async(Dispatchers.Default) { Lease.current() }.await() }, Lease.current())
			}
			assertThat(seen).hasSize(5).containsOnly(locks.lastLease())
			assertThat(LeaseScope.all()).isEmpty()
			jobs.locked("a") { jobs.locked("b") { withContext(Dispatchers.IO) { delay(5) } } }
			assertThat(LeaseScope.all()).isEmpty()
			jobs.locked("a") { withContext(Dispatchers.IO) { delay(5) } }
			assertThat(LeaseScope.all()).isEmpty()
			assertThat(runCatching { jobs.locked("a") { delay(1); error("meant") } }.exceptionOrNull()).hasMessage("meant")
			assertThat(LeaseScope.all()).isEmpty()
		}

	@Test
	fun nestedCallsShareTheSameLockAndStackOthers() = runBlocking<Unit> {
		jobs.locked("a") {
			val outer = Lease.current()
			jobs.locked("b") {
				withContext(Dispatchers.IO) {
					assertThat(names()).containsExactly("job/b", "job/a")
					assertThat(jobs.blocking("a") { Lease.current() }).isSameAs(outer)
					assertThat(jobs.locked("a") { yield(); Lease.current() }).isSameAs(outer)
					assertThat(runBlocking { jobs.locked("a") { Lease.current() } }).isSameAs(outer)
					assertThat(jobs.reactive("a").awaitSingle()).isSameAs(outer)
				}
			}
			assertThat(names()).containsExactly("job/a")
		}
		assertThat(locks.leases.map { it.releases() }).containsExactly(1, 1)
	}

	@Test
	fun leasesOfABlockingCallerAreCarriedAlong() {
		val run = ScheduledRun(Instant.EPOCH, Optional.empty())
		RunScope(run).use {
			jobs.blocking("a") {
				runBlocking {
					jobs.locked("b") {
						withContext(Dispatchers.IO) {
							assertThat(names()).containsExactly("job/b", "job/a")
							assertThat(jobs.reactive("a").awaitSingle()).isSameAs(locks.leases[0])
							assertThat(ScheduledRun.current()).isEqualTo(run)
						}
					}
				}
			}
		}
	}

	@Test
	fun outerCallThatHasEndedNoLongerCounts() = runBlocking<Unit> {
		val resume = CompletableDeferred<Unit>()
		val escaped = jobs.blocking("a") { async(Dispatchers.Unconfined) { jobs.locked("b") { resume.await(); names() } } }
		assertThat(locks.leases[0].releases()).isOne()
		resume.complete(Unit)
		assertThat(escaped.await()).containsExactly("job/b")
	}

	@Test
	fun coroutinesOnOneThreadSeeOnlyTheirOwnLease() = runBlocking<Unit> {
		val seen = (1..20).map { i ->
			async { if (i % 2 == 0) jobs.locked("k$i") { yield(); names() } else { yield(); yield(); names() } }
		}
		assertThat(seen.awaitAll()).isEqualTo((1..20).map { if (it % 2 == 0) listOf("job/k$it") else listOf() })
	}

	@Test
	fun callerWithoutADispatcherDoesNotSeeTheLease() {
		val resume = CompletableDeferred<Unit>()
		val waiting = CompletableFuture<Unit>()
		val after = CompletableFuture<Result<List<String>>>()
		suspend { jobs.locked("a") { waiting.complete(Unit); resume.await() }; names() }
			.startCoroutine(Continuation(EmptyCoroutineContext) { after.complete(it) })
		waiting.get()
		resume.complete(Unit)
		assertThat(after.get().getOrThrow()).isEmpty()
	}

	@Test
	fun unrelatedCoroutineThatIsResumedInPlaceDoesNotShareTheLock() = runBlocking<Unit> {
		val resume = CompletableDeferred<Unit>()
		val others = listOf(suspend { jobs.locked("a") { } }, suspend { jobs.reactive("a").awaitSingle() })
			.map { call -> async(Dispatchers.Unconfined) { resume.await(); runCatching { call() }.exceptionOrNull() } }
		val failures = jobs.locked("a") { resume.complete(Unit); others.awaitAll() }
		assertThat(failures).hasOnlyElementsOfType(LockNotAcquiredException::class.java).doesNotContainNull()
	}

	@Test
	fun cancelledFunctionKeepsAllItsLocksUntilItHasEnded() = runBlocking<Unit> {
		val cleanUp = CleanUp()
		val call = launch { jobs.locked("a") { jobs.locked("b") { cleanUp.afterCancellation() } } }
		cleanUp.running.await()
		call.cancelAndJoin()
		assertThat(cleanUp.lease.await()).isSameAs(locks.lastLease())
		repeat(10) { yield() }
		assertThat(locks.leases.map { it.releases() }).containsExactly(0, 0)
		cleanUp.mayEnd.complete(Unit)
		repeat(10) { yield() }
		assertThat(locks.leases.map { it.releases() }).containsExactly(1, 1)
	}

	@Test
	fun fallbacksRunUnderTheLeaseOfTheCaller() = runBlocking<Unit> {
		locks.waitForEver()
		locks.heldElsewhere(LockName.of("taken"))
		jobs.locked("a") {
			for (call in listOf(suspend { jobs.withSuspendingFallback() }, suspend { jobs.withPlainFallback() })) {
				coroutineScope {
					val seen = async(start = CoroutineStart.UNDISPATCHED) { call() }
					thread { locks.lastWait().completeExceptionally(LockNotAcquiredException(LockName.of("taken"), Duration.ZERO)) }
					assertThat(seen.await()).containsExactly("job/a")
				}
			}
		}
	}

	@Test
	fun flowIsCollectedUnderItsLease() = runBlocking<Unit> {
		val seen = mutableListOf<List<String>>()
		jobs.pages().collect { seen.add(it); assertThat(names()).isEmpty() }
		assertThat(seen).containsExactly(listOf("pages"), listOf("pages"))
		assertThat(locks.lastLease().releases()).isOne()
		assertThat(jobs.locked("a") { jobs.pages().toList() }).containsOnly(listOf("pages", "job/a"))
	}

	@Test
	fun suspendingFunctionMayReturnAFlow() = runBlocking<Unit> {
		assertThat(jobs.laterPages().toList()).containsExactly("true", "true")
		assertThat(locks.lastLease().releases()).isOne()
		locks.heldElsewhere(LockName.of("pages"))
		assertThat(jobs.laterPages().toList()).containsExactly("no", "pages")
	}

	class CleanUp {

		val running = CompletableDeferred<Unit>()

		val lease = CompletableDeferred<Lease>()

		val mayEnd = CompletableDeferred<Unit>()

		suspend fun afterCancellation() {
			try {
				running.complete(Unit)
				awaitCancellation()
			}
			finally {
				withContext(NonCancellable) {
					lease.complete(Lease.current())
					mayEnd.await()
				}
			}
		}

	}

	open class Jobs {

		@DistributedLock(name = "job", key = "#p0")
		open suspend fun <T> locked(key: String, work: suspend () -> T): T = work()

		@DistributedLock(name = "job", key = "#p0")
		open fun <T> blocking(key: String, work: () -> T): T = work()

		@DistributedLock(name = "job", key = "#p0")
		open fun reactive(key: String): Mono<Lease> = ReactiveLease.current()

		@DistributedLock(name = "taken", fallbackMethod = "suspending")
		open suspend fun withSuspendingFallback(): List<String> = listOf()

		@DistributedLock(name = "taken", fallbackMethod = "plain")
		open suspend fun withPlainFallback(): List<String> = listOf()

		suspend fun suspending(): List<String> = withContext(Dispatchers.IO) { names() }

		fun plain(): List<String> = names()

		@DistributedLock("pages")
		open fun pages(): Flow<List<String>> = flow {
			emit(names())
			delay(1)
			emit(names())
		}.flowOn(Dispatchers.IO)

		@DistributedLock(name = "pages", fallbackMethod = "noPages")
		open suspend fun laterPages(): Flow<String> {
			yield()
			val lease = Lease.current()
			return flow { repeat(2) { delay(1); emit(lease.isHeld.toString()) } }
		}

		fun noPages(): Flow<String> = flowOf("no", "pages")

	}

	companion object {

		private fun names() = LeaseScope.all().map { it.lock().toString() }

	}

}
