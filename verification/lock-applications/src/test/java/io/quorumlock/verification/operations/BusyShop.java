package io.quorumlock.verification.operations;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.FencingAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.TransactionFenceAutoConfiguration;
import io.quorumlock.testkit.Await;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/**
 * An application that keeps its locks in its database. It takes orders all the time, runs
 * a job, and counts what its users would notice.
 */
final class BusyShop implements AutoCloseable {

	private final ConfigurableApplicationContext context;

	private final AtomicInteger succeeded = new AtomicInteger();

	private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();

	private final Thread customer = new Thread(this::placeOrders);

	private volatile boolean isFenced = true;

	BusyShop(String url, String... properties) {
		this.context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "spring.application.name=shop", "spring.datasource.url=" + url,
					"spring.datasource.hikari.maximum-pool-size=4", "lock.wait-time=60s")
			.run(Stream.of(properties).map((each) -> "--" + each).toArray(String[]::new));
		jdbc().execute("create table if not exists stock (id int primary key, sold bigint not null)");
		if (jdbc().queryForList("select id from stock").isEmpty()) {
			jdbc().update("insert into stock values (1, 0)");
		}
		this.customer.start();
		awaitOrders();
		this.failures.clear();
	}

	JdbcTemplate jdbc() {
		return this.context.getBean(JdbcTemplate.class);
	}

	/** Takes a lock, as a long batch does. */
	Lease hold(String name) throws InterruptedException {
		return this.context.getBean(LockManager.class).acquire(LeaseRequest.of(name));
	}

	/** Lets the orders take their lock without touching the application's tables. */
	void stopTransactions() {
		this.isFenced = false;
		awaitOrders();
	}

	/** Waits until further orders have succeeded. */
	void awaitOrders() {
		int before = this.succeeded.get();
		Await.until("orders succeed", this.succeeded::get, (count) -> count > before + 10);
	}

	/** Waits until the job has run again. */
	void awaitJob() {
		Orders orders = this.context.getBean(Orders.class);
		int before = orders.runs();
		Await.until("the job runs", orders::runs, (runs) -> runs > before);
	}

	/** Returns the exceptions of the orders that have failed. */
	List<RuntimeException> failures() {
		return List.copyOf(this.failures);
	}

	private void placeOrders() {
		Orders orders = this.context.getBean(Orders.class);
		while (!Thread.currentThread().isInterrupted()) {
			try {
				if (this.isFenced) {
					orders.sell();
				}
				else {
					orders.reserve();
				}
				this.succeeded.incrementAndGet();
			}
			catch (RuntimeException ex) {
				this.failures.add(ex);
			}
			try {
				// Holds at any speed: the pause only limits the load
				Thread.sleep(10);
			}
			catch (InterruptedException ex) {
				return;
			}
		}
	}

	@Override
	public void close() throws InterruptedException {
		this.customer.interrupt();
		this.context.close();
		this.customer.join();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@EnableTransactionManagement(proxyTargetClass = true)
	@Import(Orders.class)
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
			JdbcTemplateAutoConfiguration.class, JdbcLockAutoConfiguration.class, LockAutoConfiguration.class,
			TransactionFenceAutoConfiguration.class, FencingAutoConfiguration.class })
	static class Application {

	}

	static class Orders {

		private final JdbcTemplate jdbc;

		private final AtomicInteger runs = new AtomicInteger();

		Orders(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@DistributedLock("stock")
		@Transactional
		public void sell() {
			this.jdbc.update("update stock set sold = sold + 1");
		}

		@DistributedLock("stock")
		public void reserve() {
			Lease.current().ensureHeld();
		}

		@Scheduled(fixedDelay = 500)
		@DistributedLock("report")
		public void report() {
			this.runs.incrementAndGet();
		}

		public int runs() {
			return this.runs.get();
		}

	}

}
