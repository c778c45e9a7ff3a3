package com.example.prices

import io.quorumlock.FencingToken
import io.quorumlock.Lease
import io.quorumlock.LeaseRequest
import io.quorumlock.LockManager
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.annotation.OnContention
import io.quorumlock.kotlin.executeAndAwait
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.withContext
import org.springframework.stereotype.Service
import java.util.concurrent.CopyOnWriteArrayList

/** The example of the reference. Its members are open because the tests are compiled without Spring's plugin. */
// tag::kotlin[]
@Service
open class PriceImports(private val lockManager: LockManager, private val prices: Prices) {

	@DistributedLock(name = "imports", key = "#supplier", onContention = OnContention.SKIP)
	open suspend fun importUnlessRunning(supplier: String): Int? {
		val list = prices.download(supplier)
		return withContext(Dispatchers.IO) { prices.save(list, Lease.current().fencingToken()) }
	}

	open suspend fun importNext(supplier: String): Int =
		lockManager.executeAndAwait(LeaseRequest.of("imports", supplier)) { lease ->
			val list = prices.download(supplier)
			withContext(Dispatchers.IO) { prices.save(list, lease.fencingToken()) }
		}

	open fun clear(supplier: String): Int =
		lockManager.execute(LeaseRequest.of("imports", supplier)) { lease ->
			prices.save(emptyList(), lease.fencingToken())
		}

}
// end::kotlin[]

class Prices {

	val tokens = CopyOnWriteArrayList<FencingToken>()

	suspend fun download(supplier: String): List<String> {
		delay(1)
		return listOf("$supplier: 5", "$supplier: 7")
	}

	fun save(list: List<String>, token: FencingToken): Int {
		tokens.add(token)
		return list.size
	}

}
