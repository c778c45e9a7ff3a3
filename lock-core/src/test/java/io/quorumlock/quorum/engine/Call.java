package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionStrategy;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.legacy.LegacyKeyStrategy;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One acquisition on virtual time, and what came of it.
 */
public final class Call {

	private final Client client;

	private final Runnable cancellation;

	private @Nullable AcquireResult result;

	public Call(Client client) {
		this(client, LeaseRequest.of("orders", "42"), Duration.ZERO);
	}

	public Call(Client client, LeaseRequest request) {
		this(client, request, Duration.ZERO);
	}

	public Call(Client client, LeaseRequest request, Duration wait) {
		this(client, request, List.of(), wait);
	}

	public Call(Client client, LeaseRequest request, List<String> oneOf, Duration wait) {
		this.client = client;
		this.cancellation = client.manager()
			.engine()
			.acquire(request, strategy(request, oneOf), wait, (outcome) -> this.result = outcome);
	}

	/** Returns the strategy for a call that needs one of some legacy keys, if any. */
	public static AcquisitionStrategy strategy(LeaseRequest request, List<String> oneOf) {
		return oneOf.isEmpty() ? AcquisitionStrategy.EXACT : LegacyKeyStrategy.of(request, oneOf);
	}

	public Client client() {
		return this.client;
	}

	public @Nullable AcquireResult result() {
		return this.result;
	}

	public void cancel() {
		this.cancellation.run();
	}

	public AcquireResult after(Cluster cluster, Duration duration) {
		cluster.pass(duration);
		assertThat(this.result).isNotNull();
		return this.result;
	}

	public CallerLease lease() {
		assertThat(this.result).isInstanceOf(AcquireResult.Acquired.class);
		return ((AcquireResult.Acquired) this.result).lease();
	}

}
