package com.example.reactive;

import java.time.Duration;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.ReactiveLease;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.stereotype.Service;

@Service
public class ImportService {

	// tag::import-prices[]
	@DistributedLock(name = "imports", key = "#supplier")
	public Mono<Long> importPrices(String supplier) {
		return download(supplier).concatMap(this::save).count();
	}

	private Mono<String> save(String article) {
		return ReactiveLease.current().map((lease) -> {
			lease.ensureHeld();
			// Stands for a write that stores the token beside the data
			return "Saved " + article + " with token " + lease.fencingToken().value();
		});
	}
	// end::import-prices[]

	@DistributedLock(name = "imports", key = "#supplier")
	public Flux<String> importWithProgress(String supplier) {
		return download(supplier).concatMap(this::save);
	}

	private Flux<String> download(String supplier) {
		// Stands for a call with WebClient, and takes nine seconds
		return Flux.just("coffee", "tea", "cocoa").delayElements(Duration.ofSeconds(3));
	}

}
