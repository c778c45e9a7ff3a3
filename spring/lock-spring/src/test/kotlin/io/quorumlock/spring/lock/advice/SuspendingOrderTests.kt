package io.quorumlock.spring.lock.advice

import io.quorumlock.LeaseRequest
import io.quorumlock.LockOrderPolicy
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.kotlin.executeAndAwait
import io.quorumlock.quorum.order.LockOrder
import io.quorumlock.spring.fake.Warnings
import io.quorumlock.testing.InlineEngine
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.launchIn
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test

/** Tests which places in Kotlin code the warning about the order of locks names. */
internal class SuspendingOrderTests {

	private val engine = InlineEngine()

	private val locks = engine.manager(LockOrderPolicy.WARN)

	private val shop = LockedProxies.of(locks, Shop())

	private val warnings = Warnings(LockOrder::class.java)

	@AfterEach
	fun close() {
		warnings.close()
		engine.close()
	}

	@Test
	fun suspendingFunctionsAreNamedOnAnyThread() = runBlocking<Unit> {
		shop.stock { withContext(Dispatchers.IO) { reserve() } }
		shop.prices { yield(); restock() }
		assertThat(warning()).contains("in ~\$Shop.stock(), called at ~.restock(SuspendingOrderTests.kt:",
			"in ~\$Shop.prices(), called at ~.reserve(SuspendingOrderTests.kt:")
	}

	@Test
	fun flowIsNamedAlthoughItsCallerIsNotOnTheStack() = runBlocking<Unit> {
		shop.stock { reserve() }
		shop.prices { coroutineScope { shop.articles().launchIn(this) } }
		assertThat(warning()).contains("'prices' before 'stock' in ~\$Shop.articles(), but earlier")
	}

	@Test
	fun callerOfExecuteAndAwaitIsNamed() = runBlocking<Unit> {
		shop.stock { reserve() }
		locks.executeAndAwait(LeaseRequest.of("prices")) { count() }
		assertThat(warning()).contains("'prices' before 'stock' at ~.count(SuspendingOrderTests.kt:")
	}

	@Test
	fun coroutinesOnOneThreadDoNotHoldEachOthersLocks() = runBlocking<Unit> {
		shop.stock { reserve() }
		val entered = CompletableDeferred<Unit>()
		val done = CompletableDeferred<Unit>()
		launch { shop.prices { entered.complete(Unit); done.await() } }
		entered.await()
		restock()
		done.complete(Unit)
		assertThat(warnings.messages()).isEmpty()
	}

	private suspend fun reserve() = shop.prices { }

	private suspend fun restock() = shop.stock { }

	private suspend fun count() = locks.executeAndAwait(LeaseRequest.of("stock")) { 7 }

	private fun warning() = warnings.messages().single().replace(javaClass.name, "~")

	open class Shop {

		@DistributedLock(name = "stock")
		open suspend fun stock(work: suspend () -> Unit) = work()

		@DistributedLock(name = "prices")
		open suspend fun prices(work: suspend () -> Unit) = work()

		@DistributedLock(name = "stock")
		open fun articles(): Flow<String> = flowOf("tea")

	}

}
