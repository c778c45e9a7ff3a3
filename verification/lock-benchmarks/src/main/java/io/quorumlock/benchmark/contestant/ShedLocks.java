package io.quorumlock.benchmark.contestant;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.quorumlock.benchmark.library.RecordClients;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Setup;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * ShedLock with its keep-alive and the time of the database, after its
 * <a href="https://github.com/lukas-krecan/ShedLock">README</a>.
 */
final class ShedLocks implements Locks {

	private final LockProvider provider;

	private final Duration lease;

	private ShedLocks(ExtensibleLockProvider provider, Duration lease) {
		this.provider = new KeepAliveLockProvider(provider, Executors.newScheduledThreadPool(8));
		this.lease = lease;
	}

	static Locks onDatabase(Setup setup) {
		return new ShedLocks(new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
			.withJdbcTemplate(new JdbcTemplate(setup.pool()))
			.usingDbTime()
			// The name of the host, otherwise, which holder and rival share here
			.withLockedByValue("process-" + ProcessHandle.current().pid())
			.build()), setup.lease());
	}

	static Locks onMongoDb(Setup setup) {
		String timeouts = "?socketTimeoutMS=5000&connectTimeoutMS=5000&serverSelectionTimeoutMS=5000";
		MongoClient client = MongoClients.create(setup.address() + (setup.patient() ? "" : timeouts));
		return new ShedLocks(RecordClients.shedLockProvider(client), setup.lease());
	}

	static Locks onRedis(Setup setup) {
		return new ShedLocks(new RedisLockProvider.Builder(setup.redis()).safeUpdate(true).build(), setup.lease());
	}

	@Override
	public @Nullable Held acquire(String name) {
		return this.provider.lock(new LockConfiguration(Instant.now(), name, this.lease, Duration.ZERO))
			.map((lock) -> new Held(0, () -> true, lock::unlock))
			.orElse(null);
	}

}
