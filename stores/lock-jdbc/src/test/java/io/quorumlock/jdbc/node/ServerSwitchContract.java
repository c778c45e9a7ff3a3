package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.NodeVote;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What has to hold for servers that have exact copies of each other's tables, when an
 * address moves between them or a proxy uses both at once. Each store has tables with a
 * prefix of its own.
 */
@RealTime
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ServerSwitchContract extends MarkerContract {

	private static final LeaseRequest NUMBER = LeaseRequest.of("number");

	/** Returns the address that leads to the server which takes the writes. */
	abstract MovingAddress address();

	abstract String primaryUrl();

	/** Starts a second server unless there is one, and returns its URL. */
	abstract String standby();

	/** Waits until the second server has all that was written. */
	abstract void awaitStandby();

	/** Lets the second server take over, and moves the address to it. */
	abstract void switchOver();

	/** Creates the tables of a store if they differ from the usual ones. */
	void prepare(String prefix) {
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		prepare(tables(store).tablePrefix());
		return JdbcLocks.connect(settings, address().dataSource(settings.instanceId()), tables(store));
	}

	static JdbcNodeSettings tables(int store) {
		return Managers.WITHOUT_ROLL_CALL.withTables("s" + store + "_", true);
	}

	/**
	 * The holder has read the number when the address moves, and does not reach the new
	 * server. It writes as late as it may.
	 */
	@Test
	void instancesThatAddToOneNumberWithoutAFenceLoseNoAddition() throws InterruptedException {
		SharedNumber number = new SharedNumber();
		AtomicBoolean over = new AtomicBoolean();
		List<Thread> workers = new ArrayList<>();
		try (QuorumLockManager slow = start(100, shortLeases("slow"));
				QuorumLockManager second = start(100, shortLeases("second"));
				QuorumLockManager third = start(100, shortLeases("third"))) {
			for (QuorumLockManager each : List.of(second, third)) {
				workers.add(new Thread(() -> keepAdding(each, number, over)));
			}
			try {
				workers.forEach(Thread::start);
				Await.until("the others add", () -> number.read(), (last) -> last > 0);
				standby();
				letPass(SHORT_LEASE);
				try (Lease lease = slow.acquire(NUMBER)) {
					long seen = number.read();
					address().setExcluded("slow", true);
					switchOver();
					Await.until("the lease ends, or another instance adds",
							() -> !lease.isHeld() || number.read() > seen);
					number.writeIfHeld(lease, seen + 1);
					address().setExcluded("slow", false);
				}
				catch (LeaseLostException ex) {
					// The holder could not renew its lease
				}
				long before = number.read();
				Await.until("the others add again", () -> number.read(), (last) -> last > before + 2);
			}
			finally {
				over.set(true);
				for (Thread each : workers) {
					each.join();
				}
			}
		}
		assertThat(number.read()).isEqualTo(number.additions);
	}

	private static void keepAdding(QuorumLockManager manager, SharedNumber number, AtomicBoolean over) {
		while (!over.get()) {
			try (Lease lease = manager.acquire(NUMBER.withWaitTime(Duration.ofMillis(300)))) {
				long seen = number.read();
				letPass(Duration.ofMillis(10));
				number.writeIfHeld(lease, seen + 1);
			}
			catch (LockNotAcquiredException | QuorumUnavailableException | LeaseLostException ex) {
				// The lock is taken, or the address is moving
			}
			catch (InterruptedException ex) {
				return;
			}
		}
	}

	@Test
	void instanceWhoseQueriesReachAReplicaIsRefusedAndDisturbsNobody() throws InterruptedException {
		requireRefusalOfSplitting(101);
	}

	final void requireRefusalOfSplitting(int store) throws InterruptedException {
		try (QuorumLockManager direct = connect(store, "direct"); Lease held = direct.acquire(NUMBER)) {
			SplittingProxy proxy = new SplittingProxy(primaryUrl(), standby(), (sql) -> true);
			awaitStandby();
			try (DatabaseClient client = new DatabaseClient(proxy, tables(store))) {
				client.node.start().toCompletableFuture().join();
				assertThat(client.node.problem().map(NodeProblem::reason).orElse("none"))
					.contains("read/write splitting", "lock.jdbc.url");
			}
			assertThat(ask(direct, LeaseRequest.of("free"))).isEqualTo(NodeVote.Vote.GRANTED);
			held.ensureHeld();
		}
	}

	/** A number that does not check tokens. */
	private static final class SharedNumber {

		private long value;

		private long additions;

		synchronized long read() {
			return this.value;
		}

		/** No stall can come between the check of the lease and the write. */
		synchronized void writeIfHeld(Lease lease, long next) {
			if (lease.isHeld()) {
				this.value = next;
				this.additions++;
			}
		}

	}

}
