package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.quorumlock.NodeVote;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.rollcall.RollCall;

/**
 * Acquires the lease of a role after checking that this instance is no newcomer in the
 * roll call, whose leases are too short for long work. A newcomer waits briefly to be
 * admitted, and otherwise reports the store as unavailable. Only the engine thread uses
 * this class, unless a method says otherwise.
 */
final class NewcomerCheck {

	private final QuorumRequest request;

	private final AcquisitionRegistry acquisitions;

	private final VotingNodes nodes;

	private final RollCall rollCall;

	private final Consumer<QuorumLease> granted;

	private final Consumer<AcquireResult> refused;

	private Runnable cancel = () -> {
	};

	private boolean isCancelled;

	NewcomerCheck(QuorumRequest request, AcquisitionRegistry acquisitions, VotingNodes nodes, RollCall rollCall,
			Consumer<QuorumLease> granted, Consumer<AcquireResult> refused) {
		this.request = request;
		this.acquisitions = acquisitions;
		this.nodes = nodes;
		this.rollCall = rollCall;
		this.granted = granted;
		this.refused = refused;
	}

	/**
	 * Starts the acquisition. Any thread may call this method.
	 * @return a task that cancels the acquisition from any thread
	 */
	Runnable start() {
		this.nodes.thread().run(this::acquire, () -> this.refused.accept(new AcquireResult.Closed()));
		return () -> this.nodes.thread().run(() -> {
			this.isCancelled = true;
			this.cancel.run();
		});
	}

	private void acquire() {
		if (this.rollCall.isNewcomer() && wouldBeShortened()) {
			awaitAdmission();
		}
		else {
			this.cancel = this.acquisitions.acquire(this.request, this::won, this.refused);
		}
	}

	/** A grant may come before the news that a quarantine has ended. */
	private void won(QuorumLease lease) {
		if (wouldBeShortened()) {
			lease.release(0);
			awaitAdmission();
		}
		else {
			this.granted.accept(lease);
		}
	}

	private boolean wouldBeShortened() {
		return this.rollCall.shortens(this.request.leaseTime());
	}

	private void awaitAdmission() {
		this.rollCall.whenKnown(this.rollCall.shortNanos(), () -> {
			if (this.isCancelled) {
				return;
			}
			if (this.rollCall.isKnown()) {
				acquire();
			}
			else {
				this.refused
					.accept(new AcquireResult.Unavailable(Duration.ofNanos(this.rollCall.shortNanos()), votes()));
			}
		});
	}

	private List<NodeVote> votes() {
		return IntStream.range(0, this.nodes.size())
			.mapToObj((node) -> new NodeVote(this.nodes.name(node), NodeVote.Vote.NOT_ASKED,
					this.nodes.guard().describe(node)))
			.toList();
	}

}
