package io.quorumlock.verification.operations;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * An instance with a pool of two connections. One thread keeps booking in fenced
 * transactions with new keys, and another in transactions without a lock.
 */
@RealTime
final class FencedShop implements AutoCloseable {

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	final List<RuntimeException> failures = new CopyOnWriteArrayList<>();

	final AtomicLong booked = new AtomicLong();

	private final ConfigurableApplicationContext context;

	private List<CompletableFuture<Void>> threads = List.of();

	private volatile boolean isOpen = true;

	FencedShop(String url, String... properties) {
		this.context = new SpringApplicationBuilder(Bookings.class).web(WebApplicationType.NONE)
			.initializers(new Unhurried())
			.properties("spring.application.name=shop", "spring.datasource.url=" + url, "lock.nodes=datasource",
					"lock.restart-guard=0", "spring.flyway.enabled=false",
					"spring.datasource.hikari.maximum-pool-size=2",
					"spring.datasource.hikari.connection-timeout=" + TestTimeouts.MILLIS)
			.run(Stream.of(properties).map("--"::concat).toArray(String[]::new));
	}

	/** Keeps the cleanup from beginning, until {@link #resumeCleanup()} is called. */
	FencedShop suspendCleanup() {
		cleanup().stop();
		return this;
	}

	void resumeCleanup() {
		cleanup().start();
	}

	private Lifecycle cleanup() {
		return this.context.getBean("lockFenceCleanup", Lifecycle.class);
	}

	FencedShop beginBooking() {
		Bookings bookings = this.context.getBean(Bookings.class);
		this.threads = Stream.<Runnable>of(() -> bookings.fenced(UUID.randomUUID()), bookings::unlocked)
			.map((booking) -> CompletableFuture.runAsync(() -> repeat(booking), (task) -> new Thread(task).start()))
			.toList();
		return this;
	}

	private void repeat(Runnable booking) {
		while (this.isOpen) {
			try {
				booking.run();
				this.booked.incrementAndGet();
			}
			catch (RuntimeException ex) {
				this.failures.add(ex);
			}
			LockSupport.parkNanos(PAUSE_NANOS);
		}
	}

	@Override
	public void close() {
		this.isOpen = false;
		this.threads.forEach(CompletableFuture::join);
		this.context.close();
	}

	@EnableAutoConfiguration(exclude = DataRedisAutoConfiguration.class)
	static class Bookings {

		private final JdbcTemplate jdbc;

		Bookings(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Transactional
		@DistributedLock(name = "orders", key = "#order")
		public void fenced(UUID order) {
			this.jdbc.update("insert into booking values (1)");
		}

		@Transactional
		public void unlocked() {
			this.jdbc.update("insert into booking values (0)");
		}

	}

}
