package io.quorumlock.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.Nemesis;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances compete for one lock while their connections are cut, hang or are slow, and
 * the server crashes.
 */
@RealTime
@OpenEnded
class DatabaseChaosTests {

	private static final Duration LEASE = Duration.ofMillis(1500);

	private static final int INSTANCES = 4;

	private final Nemesis nemesis = new Nemesis(Duration.ofSeconds(20));

	private final Nemesis.Dice dice = this.nemesis.dice();

	private final AtomicReference<Lease> holder = new AtomicReference<>();

	private final AtomicLong highestToken = new AtomicLong();

	private final AtomicInteger acquired = new AtomicInteger();

	private final AtomicReference<String> violation = new AtomicReference<>();

	private final AtomicBoolean over = new AtomicBoolean();

	@Test
	void oneInstanceAtATimeHoldsTheLock() throws Exception {
		List<FaultProxy> proxies = new ArrayList<>();
		List<QuorumLockManager> managers = new ArrayList<>();
		List<Thread> workers = new ArrayList<>();
		try (PostgresServer server = PostgresServer.start()) {
			for (int i = 0; i < INSTANCES; i++) {
				proxies.add(FaultProxy.start(server.port()));
				QuorumLockManager manager = connect("instance-" + i, proxies.get(i).port());
				managers.add(manager);
				workers.add(new Thread(() -> work(manager), "worker-" + i));
			}
			workers.forEach(Thread::start);
			AtomicInteger faults = new AtomicInteger();
			this.nemesis.strike(List.of(() -> {
				do {
					proxies.forEach(FaultProxy::heal);
					strike(server, proxies.get(this.dice.random().nextInt(INSTANCES)));
					faults.incrementAndGet();
				}
				while (this.dice.await(100, 2500));
				return null;
			}));
			proxies.forEach(FaultProxy::heal);
			int before = this.acquired.get();
			Await.until("the lock goes round again", () -> this.acquired.get(), (seen) -> seen > before + 20);
			System.out.printf("%d acquisitions under %d faults, seed %d%n", this.acquired.get(), faults.get(),
					this.nemesis.seed());
		}
		finally {
			this.over.set(true);
			for (Thread each : workers) {
				each.join();
			}
			managers.forEach(QuorumLockManager::close);
			proxies.forEach(FaultProxy::close);
		}
		assertThat(this.violation.get()).as("seed " + this.nemesis.seed()).isNull();
	}

	private void strike(PostgresServer server, FaultProxy proxy) {
		switch (this.dice.random().nextInt(5)) {
			case 0 -> proxy.reset();
			case 1 -> proxy.stall();
			case 2 -> proxy.delay(Duration.ofMillis(this.dice.random().nextInt(1, 200)));
			case 3 -> server.execute("select pg_terminate_backend(pid) from pg_stat_activity "
					+ "where pid <> pg_backend_pid() and backend_type = 'client backend'");
			default -> {
				server.crash();
				server.restart();
			}
		}

	}

	private void work(QuorumLockManager manager) {
		while (!this.over.get()) {
			try (Lease lease = manager.acquire(LeaseRequest.of("chaos").withWaitTime(Duration.ofSeconds(1)))) {
				Lease former = this.holder.getAndSet(lease);
				if (former != null && former.isHeld() && lease.isHeld()) {
					this.violation.set("Held by two: " + former + " and " + lease);
				}
				if (this.highestToken.getAndAccumulate(lease.fencingToken().value(), Math::max) >= lease.fencingToken()
					.value() && lease.isHeld()) {
					this.violation.set("A token that did not rise: " + lease);
				}
				this.acquired.incrementAndGet();
				this.holder.compareAndSet(lease, null);
			}
			catch (LockNotAcquiredException | QuorumUnavailableException | LeaseLostException ex) {
				// That is what faults do
			}
			catch (InterruptedException ex) {
				return;
			}
		}
	}

	private static QuorumLockManager connect(String id, int port) {
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres&connectTimeout=1");
		QuorumSettings settings = new QuorumSettings("shop", id, 1, LEASE, Duration.ZERO, null, Duration.ofMillis(200),
				new ClockDrift(0.01, Duration.ofMillis(2)), RetrySettings.DEFAULTS);
		return JdbcLocks.connect(settings, dataSource, JdbcNodeSettings.defaults());
	}

}
