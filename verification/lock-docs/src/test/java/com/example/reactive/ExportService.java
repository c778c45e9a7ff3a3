package com.example.reactive;

import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.stereotype.Service;

@Service
public class ExportService {

	// tag::export[]
	@DistributedLock(name = "exports", key = "#customer")
	public CompletableFuture<String> export(String customer) {
		// Read the lease here: Lease.current() does not find it on other threads
		Lease lease = Lease.current();
		return CompletableFuture.supplyAsync(() -> {
			lease.ensureHeld();
			return "Exported " + customer + " with token " + lease.fencingToken().value();
		});
	}
	// end::export[]

}
