package io.quorumlock.spring.versions;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.NodeHealth;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.testkit.Await;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link CounterApplication} that holds a lock through a roll call, and tells
 * what the instance knows about the store. The argument {@value #ARGUMENT} adds it.
 */
class Vault {

	static final String ARGUMENT = "--vault";

	static final String VOTING = "voting";

	private static final LeaseRequest LOCK = LeaseRequest.of("vault");

	private final LockManager locks;

	private final LeaderElection election;

	private @Nullable Lease lease;

	Vault(LockManager locks, LeaderElection election) {
		this.locks = locks;
		this.election = election;
	}

	/** Carries out a command of a test, and returns the answer. */
	public String answer(String command) throws InterruptedException {
		switch (command) {
			case "await-known" -> {
				// A newcomer takes no role until it has been admitted
				Leadership own = this.election.campaign("known-" + this.election.instanceId());
				Await.until("the instance is in the roll call", own::isLeader);
			}
			case "acquire" -> {
				this.lease = this.locks.acquire(LOCK);
				return Long.toString(this.lease.fencingToken().value());
			}
			case "try" -> {
				return this.locks.tryAcquire(LOCK).isPresent() ? "granted" : "refused";
			}
			case "ensure-held" -> this.lease.ensureHeld();
			case "release" -> this.lease.close();
			case "health" -> {
				NodeHealth node = this.locks.health().toCompletableFuture().join().nodes().get(0);
				return node.voting() ? VOTING : node.detail();
			}
			default -> throw new IllegalArgumentException(command);
		}
		return CounterApplication.DONE;
	}

}
