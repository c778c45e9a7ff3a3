package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.lettuce.core.RedisURI;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockException;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Ticker;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A replica takes over while the former master still serves one of two instances: the
 * worst that a failover can do. Both work all the time.
 */
@RealTime
class RedisFailoverTests {

	private static final Duration LEASE_TIME = Duration.ofMillis(600);

	private static final Duration TWO_MASTERS = Duration.ofSeconds(3);

	private static final int ACCOUNTS = 20;

	private final Map<Integer, Set<Lease>> holders = new ConcurrentHashMap<>();

	private final Set<Integer> heldTwice = ConcurrentHashMap.newKeySet();

	private final AtomicInteger deposits = new AtomicInteger();

	private final AtomicBoolean ended = new AtomicBoolean();

	private volatile long firstTwice;

	private volatile long lastTwice;

	@ParameterizedTest
	@CsvSource({ "0, false", "0, true", "1, false" })
	void twoMastersGrantTheSameLocksUnlessReplicasConfirmThem(int replicas, boolean fenced) throws Exception {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL(
				"jdbc:h2:mem:failover-" + replicas + fenced + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=" + TestTimeouts.MILLIS);
		JdbcTemplate jdbc = new JdbcTemplate(database);
		jdbc.execute("create table account (id int primary key, balance int)");
		jdbc.execute("insert into account select x, 0 from system_range(0, " + (ACCOUNTS - 1) + ")");
		List<Thread> threads = new ArrayList<>();
		try (RedisServer master = RedisServer.start("--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", "" + master.port());
				FaultProxy proxy = FaultProxy.start(master.port())) {
			Await.until("the replica is up to date", () -> master.execute("WAIT 1 100"), (seen) -> seen.equals(":1"));
			// Its data has another name since it has a replica
			master.letVote();
			try (QuorumLockManager one = connect("one", replicas, master.port(), replica.port());
					QuorumLockManager two = connect("two", replicas, proxy.port(), replica.port())) {
				TransactionTemplate transactions = transactions(database, one, fenced);
				for (int i = 0; i < ACCOUNTS; i++) {
					threads.add(work(one, transactions, jdbc, i));
					threads.add(work(two, transactions, jdbc, i));
				}
				Await.until("both work", () -> this.deposits.get(), (seen) -> seen > 10 * ACCOUNTS);
				replica.execute("REPLICAOF NO ONE");
				proxy.close();
				pass(TWO_MASTERS);
				// A slow machine needs longer to show what two masters do
				Await.until("a lock is held twice", () -> replicas > 0 || !this.heldTwice.isEmpty());
				master.execute("REPLICAOF 127.0.0.1 " + replica.port());
				int before = this.deposits.get();
				Await.until("they work on the new master", () -> this.deposits.get(),
						(seen) -> seen > before + 10 * ACCOUNTS);
				this.ended.set(true);
				for (Thread thread : threads) {
					thread.join();
				}
			}
		}
		finally {
			this.ended.set(true);
		}
		int balance = jdbc.queryForObject("select sum(balance) from account", Integer.class);
		System.out.printf(
				"Failover with two masters for %d ms, %d replicas confirm%s: %d of %d locks held twice, over %d ms; "
						+ "%d of %d deposits lost%n",
				TWO_MASTERS.toMillis(), replicas, fenced ? ", fenced" : "", this.heldTwice.size(), ACCOUNTS,
				(this.lastTwice - this.firstTwice) / 1_000_000, this.deposits.get() - balance, this.deposits.get());
		if (replicas > 0) {
			assertThat(this.heldTwice).isEmpty();
		}
		else {
			assertThat(this.heldTwice).as("or the other case proves nothing").isNotEmpty();
		}
		if (replicas > 0 || fenced) {
			assertThat(balance).isEqualTo(this.deposits.get());
		}
	}

	private static QuorumLockManager connect(String id, int replicas, int... ports) {
		RedisURI[] uris = new RedisURI[ports.length];
		for (int i = 0; i < ports.length; i++) {
			uris[i] = RedisURI.create("127.0.0.1", ports[i]);
		}
		return RedisLocks.builder()
			.node(RedisAddress.of("redis", uris))
			.nodeSettings(RedisNodeSettings.defaults().withFailover(true, replicas))
			.settings(new QuorumSettings("shop", id, 1, LEASE_TIME, Duration.ofSeconds(1), null, Duration.ofMillis(90),
					new ClockDrift(0.01, Duration.ofMillis(2)), RetrySettings.DEFAULTS))
			.connect();
	}

	private static TransactionTemplate transactions(JdbcDataSource database, QuorumLockManager locks, boolean fenced)
			throws Exception {
		DataSourceTransactionManager manager = new DataSourceTransactionManager(database);
		if (fenced) {
			TransactionFence fence = new TransactionFence(new Fence("lock_"), null, (any) -> null,
					locks.engine().settings()::fullNames, Ticker.system(), (task) -> () -> {
					}, null);
			fence.prepare(database);
			manager.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> fence)));
		}
		return new TransactionTemplate(manager);
	}

	private Thread work(QuorumLockManager locks, TransactionTemplate transactions, JdbcTemplate jdbc, int account) {
		Thread thread = new Thread(() -> {
			while (!this.ended.get()) {
				try {
					locks.execute(LeaseRequest.of("account", "" + account), (lease) -> hold(lease, account, () -> {
						transactions.execute((status) -> deposit(jdbc, account));
						// The call may still fail, if the lease is lost after the commit
						this.deposits.incrementAndGet();
					}));
				}
				catch (LockException | DataAccessException | TransactionException | InterruptedException ex) {
					// The other instance has the lock now, or nobody
				}
			}
		});
		thread.start();
		return thread;
	}

	private int hold(Lease lease, int account, Runnable work) {
		Set<Lease> present = this.holders.computeIfAbsent(account, (key) -> ConcurrentHashMap.newKeySet());
		present.add(lease);
		try {
			work.run();
			if (present.stream().filter(Lease::isHeld).count() > 1) {
				this.heldTwice.add(account);
				this.lastTwice = System.nanoTime();
				this.firstTwice = (this.firstTwice != 0) ? this.firstTwice : this.lastTwice;
			}
			return 0;
		}
		finally {
			present.remove(lease);
		}
	}

	private static int deposit(JdbcTemplate jdbc, int account) {
		int balance = jdbc.queryForObject("select balance from account where id = ?", Integer.class, account);
		pass(Duration.ofMillis(10));
		return jdbc.update("update account set balance = ? where id = ?", balance + 1, account);
	}

	private static void pass(Duration duration) {
		long end = System.nanoTime() + duration.toNanos();
		while (System.nanoTime() - end < 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
	}

}
