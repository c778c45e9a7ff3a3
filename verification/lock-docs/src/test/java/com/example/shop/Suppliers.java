package com.example.shop;

import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.template.LockTemplate;

import org.springframework.stereotype.Service;

@Service
class Suppliers {

	// tag::template[]
	private final LockTemplate locks;

	Suppliers(LockTemplate locks) {
		this.locks = locks;
	}

	int importNow(String supplier) {
		return this.locks.execute(LeaseRequest.of("imports", supplier), (lease) -> read(supplier).size());
	}

	boolean importUnlessRunning(String supplier) {
		return this.locks.tryRun(LeaseRequest.of("imports", supplier), () -> read(supplier));
	}
	// end::template[]

	private List<String> read(String supplier) {
		return List.of(supplier);
	}

}
