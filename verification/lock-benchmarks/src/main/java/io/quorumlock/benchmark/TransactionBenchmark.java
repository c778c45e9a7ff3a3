package io.quorumlock.benchmark;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.LeaseRequest;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.transaction.LeaseTransactionListener;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.time.Ticker;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The cost that a fence adds to a transaction with one update, under a lock in the same
 * PostgreSQL.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 10, time = 1)
public class TransactionBenchmark {

	private final PostgresServer server = PostgresServer.start();

	private final HikariDataSource pool = new HikariDataSource();

	private final QuorumLockManager locks = JdbcLocks.connect("benchmark", this.server.dataSource());

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	private final TransactionTemplate plain = new TransactionTemplate(new DataSourceTransactionManager(this.pool));

	private final TransactionTemplate fenced;

	/**
	 * A database with one account.
	 */
	public TransactionBenchmark() {
		this.pool.setJdbcUrl(this.server.url());
		TransactionFence fence = new TransactionFence(new Fence("lock_"), this.pool, (dataSource) -> "public",
				this.locks.engine().settings()::fullNames, Ticker.system(), (task) -> () -> {
				}, null);
		DataSourceTransactionManager manager = new DataSourceTransactionManager(this.pool);
		manager.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> fence)));
		this.fenced = new TransactionTemplate(manager);
	}

	/**
	 * Creates the account.
	 * @throws SQLException if that fails
	 */
	@Setup
	public void create() throws SQLException {
		this.jdbc.execute("create table account (balance int)");
		this.jdbc.execute("insert into account values (0)");
	}

	/**
	 * Stops the database.
	 */
	@TearDown
	public void close() {
		this.locks.close();
		this.pool.close();
		this.server.close();
	}

	/**
	 * Without a lock.
	 */
	@Benchmark
	public void withoutLock() {
		deposit(this.fenced);
	}

	/**
	 * Under a lock, and not fenced.
	 * @throws InterruptedException if interrupted
	 */
	@Benchmark
	public void plain() throws InterruptedException {
		this.locks.execute(LeaseRequest.of("account"), (lease) -> deposit(this.plain));
	}

	/**
	 * Under a lock, and fenced.
	 * @throws InterruptedException if interrupted
	 */
	@Benchmark
	public void fenced() throws InterruptedException {
		this.locks.execute(LeaseRequest.of("account"), (lease) -> deposit(this.fenced));
	}

	private Integer deposit(TransactionTemplate transactions) {
		return transactions.execute((status) -> this.jdbc.update("update account set balance = balance + 1"));
	}

}
