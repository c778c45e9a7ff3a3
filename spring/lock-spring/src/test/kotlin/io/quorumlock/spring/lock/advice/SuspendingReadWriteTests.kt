package io.quorumlock.spring.lock.advice

import io.quorumlock.Lease
import io.quorumlock.LeaseRequest
import io.quorumlock.LockAccess
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.kotlin.executeAndAwait
import io.quorumlock.spring.fake.FakeLockManager
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** Tests that the access of a lease follows a coroutine to other threads. */
internal class SuspendingReadWriteTests {

	private val locks = FakeLockManager()

	private val tenants = LockedProxies.of(locks, Tenants())

	private val write = LeaseRequest.of("tenant").withAccess(LockAccess.EXCLUSIVE)

	@Test
	fun readWithinAWriteJoinsIt() = runBlocking<Unit> {
		val access = tenants.write { withContext(Dispatchers.IO) { tenants.read { Lease.current().access() } } }
		assertThat(access).isEqualTo(LockAccess.EXCLUSIVE)
		assertThat(locks.requests.map { it.access() }).containsExactly(LockAccess.EXCLUSIVE)
	}

	@Test
	fun upgradeIsRefusedWithoutAsking() = runBlocking<Unit> {
		val failures = tenants.read {
			withContext(Dispatchers.IO) {
				listOf(runCatching { tenants.write { } }, runCatching { locks.executeAndAwait(write) { } })
			}
		}
		failures.forEach { assertThat(it.exceptionOrNull()).hasMessageContaining("cannot be upgraded") }
		assertThat(locks.requests.map { it.access() }).containsExactly(LockAccess.SHARED)
		assertThat(locks.lastLease().releases()).isOne()
	}

	open class Tenants {

		@DistributedLock(name = "tenant", access = LockAccess.SHARED)
		open suspend fun <T> read(work: suspend () -> T): T = work()

		@DistributedLock(name = "tenant", access = LockAccess.EXCLUSIVE)
		open suspend fun <T> write(work: suspend () -> T): T = work()

	}

}
