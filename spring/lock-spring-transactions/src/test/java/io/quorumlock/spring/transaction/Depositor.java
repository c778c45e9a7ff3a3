package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockException;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Ticker;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A process that adds to accounts, again and again, each time under a lock.
 */
@RealTime
final class Depositor {

	static final Duration LEASE = Duration.ofMillis(600);

	static final int ACCOUNTS = 20;

	private final String instance;

	private final QuorumLockManager locks;

	private final TransactionTemplate transactions;

	private final JdbcTemplate jdbc;

	private Depositor(String url, String instance, boolean fenced, List<String> redis) {
		this.instance = instance;
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl(url);
		dataSource.setApplicationName(instance);
		QuorumSettings settings = new QuorumSettings("shop", instance,
				QuorumSettings.majority(Math.max(1, redis.size())), LEASE, Duration.ofSeconds(30), null,
				Duration.ofMillis(90), new ClockDrift(0.01, Duration.ofMillis(2)), RetrySettings.DEFAULTS);
		this.locks = redis.isEmpty() ? JdbcLocks.connect(settings, dataSource, JdbcNodeSettings.defaults())
				: RedisLocks.builder().nodes(redis.toArray(String[]::new)).settings(settings).connect();
		DataSourceTransactionManager manager = new DataSourceTransactionManager(dataSource);
		if (fenced) {
			TransactionFence fence = new TransactionFence(new Fence("lock_"), null, (any) -> null, settings::fullNames,
					Ticker.system(), (task) -> () -> {
					}, null);
			manager.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> fence)));
		}
		this.transactions = new TransactionTemplate(manager);
		this.jdbc = new JdbcTemplate(dataSource);
	}

	/**
	 * Works until it is killed.
	 * @param arguments URL of the database, name of this instance, whether transactions
	 * are fenced, and the Redis nodes that have the locks; if there are none, the
	 * database has them
	 */
	public static void main(String[] arguments) {
		Depositor depositor = new Depositor(arguments[0], arguments[1], Boolean.parseBoolean(arguments[2]),
				List.of(arguments).subList(3, arguments.length));
		System.out.println("ready at " + Instant.now());
		for (int i = 0; i < ACCOUNTS; i++) {
			int account = i;
			new Thread(() -> depositor.work(account)).start();
		}
	}

	private void work(int account) {
		while (true) {
			try {
				this.locks.execute(LeaseRequest.of("account", "" + account),
						(lease) -> this.transactions.execute((status) -> deposit(account)));
			}
			catch (LockException | DataAccessException | TransactionException | InterruptedException ex) {
				// Another instance has the lock now
			}
		}
	}

	private int deposit(int account) {
		LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
		int balance = this.jdbc.queryForObject("select balance from account where id = ?", Integer.class, account);
		LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
		this.jdbc.update("update account set balance = ? where id = ?", balance + 1, account);
		this.jdbc.update("insert into deposit (account, instance) values (?, ?)", account, this.instance);
		LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
		return balance;
	}

}
