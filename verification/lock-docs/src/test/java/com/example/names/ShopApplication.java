package com.example.names;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.time.Duration;

import com.example.readme.Readme;
import com.example.readme.Shop;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.testkit.junit.RealTime;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * One instance of the README's service, with the README's configuration except for the
 * nodes and the lease time. It obeys the commands of an {@link Instance} on its input,
 * and writes its log to the standard error.
 */
@RealTime
final class ShopApplication {

	/** For how long the JVM keeps the result of a look-up, also a failure. */
	static final Duration CACHE_TIME = Duration.ofSeconds(2);

	static final Duration LEASE_TIME = Duration.ofSeconds(6);

	static final String CHECKPOINT = "saved-before-the-name-moved";

	static final String DONE = "done";

	static final String STOPPED = "stopped";

	private final String[] arguments;

	private final Reporter reporter;

	private @Nullable ConfigurableApplicationContext context;

	private @Nullable Customers customers;

	private @Nullable Lease heldLock;

	private ShopApplication(String[] arguments, Reporter reporter) {
		this.arguments = arguments;
		this.reporter = reporter;
	}

	public static void main(String[] arguments) throws IOException {
		Security.setProperty("networkaddress.cache.ttl", Long.toString(CACHE_TIME.toSeconds()));
		Security.setProperty("networkaddress.cache.negative.ttl", Long.toString(CACHE_TIME.toSeconds()));
		PrintStream output = System.out;
		System.setOut(System.err);
		ShopApplication application = new ShopApplication(arguments, new Reporter(output));
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			try {
				output.println(application.obey(line.split(" ", -1)));
			}
			catch (Exception ex) {
				ex.printStackTrace();
				output.println(NestedExceptionUtils.getMostSpecificCause(ex).toString().replace('\n', ' '));
			}
		}
		System.exit(0);
	}

	private String obey(String[] words) throws InterruptedException {
		switch (words[0]) {
			case "start" -> start(words[1]);
			case "hold" -> holdLock();
			case "release" -> releaseLock();
			case "save" -> saveCheckpoint();
			case "health" -> {
				return Readme.health(context());
			}
			case "stop" -> {
				stop();
				return STOPPED;
			}
			default -> throw new IllegalArgumentException("Unknown command " + words[0]);
		}
		return DONE;
	}

	private void start(String nodes) {
		this.context = new SpringApplicationBuilder(Service.class)
			.initializers((created) -> created.getBeanFactory().registerSingleton("reporter", this.reporter))
			.properties("server.address=127.0.0.1", "server.port=0", "spring.main.banner-mode=off",
					"logging.level.com.example.readme=warn")
			.run(StringUtils.concatenateStringArrays(this.arguments,
					new String[] { "--lock.nodes=" + nodes, "--lock.lease-time=" + LEASE_TIME }));
		this.customers = new Customers(this.context.getBean(Till.class), this.reporter);
	}

	private void holdLock() throws InterruptedException {
		if (this.heldLock == null) {
			this.heldLock = lock("held-" + ProcessHandle.current().pid());
			this.heldLock.onLost(this.reporter::lostLock);
		}
	}

	private void releaseLock() {
		if (this.heldLock != null) {
			this.heldLock.release().toCompletableFuture().join();
			this.heldLock = null;
		}
	}

	private void saveCheckpoint() throws InterruptedException {
		try (Lease lease = lock("import")) {
			lease.checkpoint("page").save(CHECKPOINT, Duration.ofDays(1));
		}
	}

	private Lease lock(String name) throws InterruptedException {
		return context().getBean(LockManager.class).acquire(LeaseRequest.of(name));
	}

	private void stop() {
		if (this.context != null && this.customers != null) {
			this.customers.close();
			if (this.heldLock != null) {
				this.heldLock.release();
			}
			this.context.close();
		}
		this.context = null;
		this.customers = null;
		this.heldLock = null;
	}

	private ConfigurableApplicationContext context() {
		Assert.state(this.context != null, "The application does not run");
		return this.context;
	}

	@EnableAutoConfiguration
	@EnableScheduling
	@Import({ Shop.class, Till.class })
	static class Service {

	}

}
