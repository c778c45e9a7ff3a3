package com.example.shop;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.template.LockTemplate;

import org.springframework.stereotype.Service;

@Service
class Imports {

	private final LockTemplate locks;

	private final LockManager lockManager;

	Imports(LockTemplate locks, LockManager lockManager) {
		this.locks = locks;
		this.lockManager = lockManager;
	}

	@DistributedLock(name = "imports", key = "#supplier", onContention = OnContention.SKIP)
	public Optional<Integer> importPrices(String supplier) {
		return Optional.of(read(supplier).size());
	}

	// tag::long-work[]
	@DistributedLock(name = "imports", key = "#supplier", maxHold = "10m")
	public void importAll(String supplier) {
		for (String line : read(supplier)) {
			Lease.current().ensureHeld();
			store(line, Lease.current().fencingToken().value());
		}
	}
	// end::long-work[]

	// tag::passed-lease[]
	CompletionStage<Void> startImport(String supplier) throws InterruptedException {
		Lease lease = this.lockManager.acquire(LeaseRequest.of("imports", supplier));
		return CompletableFuture.runAsync(() -> this.locks.runUnder(lease, () -> read(supplier)))
			.whenComplete((result, failure) -> lease.close());
	}
	// end::passed-lease[]

	// tag::lock-manager-async[]
	CompletionStage<Integer> importLater(String supplier) {
		return this.lockManager.executeAsync(LeaseRequest.of("imports", supplier),
				(lease) -> readLater(supplier).thenApply(List::size));
	}
	// end::lock-manager-async[]

	// tag::several-keys[]
	@DistributedLock(name = "accounts", key = "{#from, #to}")
	public void transfer(String from, String to, long amount) {
		withdraw(from, amount);
		deposit(to, amount);
	}
	// end::several-keys[]

	private List<String> read(String supplier) {
		return List.of(supplier);
	}

	private CompletionStage<List<String>> readLater(String supplier) {
		return CompletableFuture.completedFuture(read(supplier));
	}

	private void withdraw(String account, long amount) {
	}

	private void deposit(String account, long amount) {
	}

	private void store(String line, long token) {
	}

}
