package com.example.prices

import io.quorumlock.Lease
import io.quorumlock.LeaseRequest
import io.quorumlock.LockManager
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.annotation.OnContention
import io.quorumlock.kotlin.executeAndAwait
import io.quorumlock.template.LockTemplate
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.withContext
import org.springframework.stereotype.Service

@Service
open class PriceImports(
	private val lockManager: LockManager,
	private val locks: LockTemplate,
	private val prices: Prices,
) {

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
		locks.execute(LeaseRequest.of("imports", supplier)) { lease ->
			prices.save(emptyList(), lease.fencingToken())
		}

}
