package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.quorumlock.Checkpoint;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.command.CommandRouter;
import io.quorumlock.quorum.command.MessageChannels;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.EndHandler;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;

/** Serves leader election and jobs from the parts of an engine. */
record EngineCoordination(LockEngine engine, EngineAssembly parts) implements Coordination {

	@Override
	public QuorumSettings settings() {
		return this.parts.settings;
	}

	@Override
	public EngineThread thread() {
		return this.parts.thread;
	}

	@Override
	public Entropy entropy() {
		return this.parts.entropy;
	}

	@Override
	public ActionContext actionContext() {
		return this.engine.actionContext();
	}

	@Override
	public void requireStore() {
		this.engine.store().require();
	}

	@Override
	public void acquire(LeaseRequest request, Duration wait, Consumer<AcquireResult> result) {
		this.parts.acquisitions.acquire(question(request, wait, 0), handOut(request, result), result);
	}

	@Override
	public Runnable acquireRole(LeaseRequest request, Duration wait, long above, Consumer<AcquireResult> result) {
		return new NewcomerCheck(question(request, wait, above), this.parts.acquisitions, this.parts.nodes,
				this.parts.rollCall, handOut(request, result), result)
			.start();
	}

	private QuorumRequest question(LeaseRequest request, Duration wait, long above) {
		return new QuorumRequest(request.lock(), settings().leaseTime(request), RequestValidator.requireWait(wait),
				above, 1, false);
	}

	private static Consumer<QuorumLease> handOut(LeaseRequest request, Consumer<AcquireResult> result) {
		return (lease) -> {
			CallerLease held = new CallerLease(lease, lease.token(), request, EndHandler.ROLE, "");
			lease.begin(held);
			result.accept(new AcquireResult.Acquired(held));
		};
	}

	@Override
	public boolean isKnownInRollCall() {
		return this.parts.rollCall.isKnown();
	}

	@Override
	public boolean isShortenedByRollCall(Duration leaseTime) {
		return this.parts.rollCall.shortens(leaseTime);
	}

	@Override
	public void queryAgreedOwner(LockName lock, Consumer<OwnerReport> result) {
		this.parts.monitor.queryAgreedOwner(lock, result);
	}

	@Override
	public CompletableFuture<Optional<Checkpoint.Saved>> queryValue(LockName lock, String key) {
		return this.parts.monitor.queryValue(lock, key);
	}

	@Override
	public MessageChannels channels() {
		return this.parts.channels;
	}

	@Override
	public CommandRouter commands() {
		return this.parts.commands;
	}

}
