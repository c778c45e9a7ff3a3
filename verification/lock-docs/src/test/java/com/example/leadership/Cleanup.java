package com.example.leadership;

import io.quorumlock.election.LeaderElection;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class Cleanup {

	private final LeaderElection election;

	Cleanup(LeaderElection election) {
		this.election = election;
	}

	// tag::campaign[]
	@EventListener(ApplicationReadyEvent.class)
	public void campaign() {
		this.election.campaign("cleanup");
	}

	public void cleanUpIfLeader() {
		this.election.leadership("cleanup").enter().ifPresent((workLease) -> {
			try (workLease) {
				deleteExpiredRows(workLease.fencingToken().value());
			}
		});
	}
	// end::campaign[]

	private void deleteExpiredRows(long term) {
	}

}
