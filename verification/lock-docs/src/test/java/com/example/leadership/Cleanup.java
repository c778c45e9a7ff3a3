package com.example.leadership;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.template.LockTemplate;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class Cleanup {

	private final LeaderElection election;

	private final LockTemplate locks;

	Cleanup(LeaderElection election, LockTemplate locks) {
		this.election = election;
		this.locks = locks;
	}

	// tag::campaign[]
	@EventListener(ApplicationReadyEvent.class)
	public void campaign() {
		this.election.campaign("cleanup");
	}

	public void cleanUpIfLeader() {
		this.election.leadership("cleanup").enter().ifPresent((workLease) -> {
			try (workLease) {
				this.locks.runUnder(workLease, this::deleteExpiredRows);
			}
		});
	}
	// end::campaign[]

	private void deleteExpiredRows() {
	}

}
