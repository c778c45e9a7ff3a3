package io.quorumlock.spring.transaction;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.DataSourceTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An instance whose cleanup takes a step only when the test says so. Its clock then jumps
 * to the time of that step.
 */
final class CleaningInstance implements Ticker {

	private final List<Scheduled> scheduled = new ArrayList<>();

	private final DataSource dataSource;

	private final TransactionFence fence;

	private long nanos;

	CleaningInstance(DataSource dataSource, @Nullable String schema) {
		this(dataSource, dataSource, schema);
	}

	/** Creates an instance that fences all databases unless it is given the only one. */
	CleaningInstance(DataSource dataSource, @Nullable DataSource only, @Nullable String schema) {
		this.dataSource = dataSource;
		this.fence = new TransactionFence(new Fence("lock_"), only, (any) -> schema,
				(lock) -> List.of("shop/" + lock.name()), this, TenantDatabase::never, null);
		start();
	}

	void start() {
		this.fence.cleanup().start((delay, task) -> {
			Scheduled next = new Scheduled(delay, task);
			this.scheduled.add(next);
			return () -> this.scheduled.remove(next);
		});
	}

	void prepare() throws SQLException {
		this.fence.prepare(this.dataSource);
	}

	void stop() {
		this.fence.cleanup().stop();
	}

	boolean isIdle() {
		return this.scheduled.isEmpty();
	}

	void step() {
		assertThat(this.scheduled).as("scheduled steps").hasSize(1);
		Scheduled next = this.scheduled.remove(0);
		pass(next.delay());
		next.task().run();
	}

	/** Takes steps until the cleanup has nothing more to do. */
	void finish() {
		while (!isIdle()) {
			step();
		}
	}

	void pass(Duration time) {
		this.nanos += time.toNanos();
	}

	void transact(String lock, long token) {
		TenantDatabase.locked(LockName.of(lock), token,
				TenantDatabase.fenced(new DataSourceTransactionManager(this.dataSource), this.fence), () -> {
				});
	}

	@Override
	public long nanos() {
		return this.nanos;
	}

	/** The clock of the instance is wrong, which must not matter. */
	@Override
	public long wallMicros() {
		return Long.MAX_VALUE / 2;
	}

	private record Scheduled(Duration delay, Runnable task) {
	}

}
