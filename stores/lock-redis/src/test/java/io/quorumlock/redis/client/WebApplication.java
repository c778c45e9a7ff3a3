package io.quorumlock.redis.client;

import java.util.List;
import java.util.function.BiFunction;

import io.netty.util.internal.InternalThreadLocalMap;
import io.quorumlock.LeaseRequest;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;

/**
 * The application in a {@link WebContainer}. Each step returns whether Netty has left a
 * value on the calling thread.
 */
public final class WebApplication implements BiFunction<String, List<String>, Boolean> {

	private QuorumLockManager locks;

	private QuorumLeaderElection election;

	@Override
	public Boolean apply(String step, List<String> uris) {
		switch (step) {
			case "deploy" -> deploy(uris);
			case "request" -> request();
			default -> undeploy();
		}
		return InternalThreadLocalMap.getIfSet() != null;
	}

	private void deploy(List<String> uris) {
		this.locks = PatientNodes.locks("war", uris).connect();
		Voters.awaitAll(this.locks);
		this.election = new QuorumLeaderElection(this.locks, (role) -> RoleSettings.defaults(), (event) -> {
		});
		this.election.campaign("reports");
	}

	private void request() {
		try {
			this.locks.execute(LeaseRequest.of("orders"), (lease) -> lease.fencingToken());
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		this.locks.acquireAsync(LeaseRequest.of("invoices")).toCompletableFuture().join().close();
		this.locks.health().toCompletableFuture().join();
		Leadership leadership = this.election.leadership("reports");
		Await.until("it leads", leadership::isLeader);
		leadership.enter().orElseThrow().close();
	}

	private void undeploy() {
		this.election.stop().toCompletableFuture().join();
		this.locks.close();
	}

}
