package io.quorumlock.benchmark.contestant;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Setup;

/**
 * The lock service of etcd under a lease that is kept alive, after the
 * <a href="https://etcd.io/docs/v3.4/dev-guide/api_concurrency_reference_v3/">concurrency
 * API</a>. Its token is the revision of the grant.
 */
record JetcdLocks(Client client, Duration lease, boolean patient) implements Locks {

	JetcdLocks(Setup setup) {
		this(Client.builder().endpoints(setup.address()).build(), setup.lease(), setup.patient());
	}

	@Override
	public @Nullable Held acquire(String name) throws Exception {
		long id = this.client.getLeaseClient().grant(this.lease.toSeconds()).get(seconds(5), TimeUnit.SECONDS).getID();
		AtomicBoolean held = new AtomicBoolean(true);
		CloseableClient renewal = this.client.getLeaseClient()
			.keepAlive(id,
					Observers.<LeaseKeepAliveResponse>builder()
						.onError((failure) -> held.set(false))
						.onCompleted(() -> held.set(false))
						.build());
		AutoCloseable release = () -> {
			renewal.close();
			this.client.getLeaseClient().revoke(id).get(seconds(5), TimeUnit.SECONDS);
		};
		try {
			long revision = this.client.getLockClient()
				.lock(ByteSequence.from(name, StandardCharsets.UTF_8), id)
				.get(seconds(1), TimeUnit.SECONDS)
				.getHeader()
				.getRevision();
			return new Held(revision, held::get, release);
		}
		catch (TimeoutException | ExecutionException ex) {
			release.close();
			return null;
		}
	}

	/** The client has no timeouts of its own. */
	private long seconds(long usually) {
		return this.patient ? 60 : usually;
	}

}
