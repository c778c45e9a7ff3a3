package com.example.readme;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import org.json.JSONException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.skyscreamer.jsonassert.JSONCompare;
import org.skyscreamer.jsonassert.JSONCompareMode;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Runs the service of the README with the README's configuration on three servers. */
@Tag("gate")
@ExtendWith(OutputCaptureExtension.class)
class ReadmeTests {

	@AutoClose
	private final RedisQuorum redis = RedisQuorum.start(3);

	@Test
	void serviceLeadsReportsItsHealthAndLocksWithoutOneNode(@TempDir Path folder, CapturedOutput log) throws Exception {
		try (ConfigurableApplicationContext context = start(
				Files.writeString(folder.resolve("shop.yml"), Readme.block("yaml", this.redis)))) {
			String excerpt = Readme.block("json", this.redis);
			Await.sparinglyUntil("health says what the README shows", () -> Readme.health(context),
					(answer) -> includes(answer, excerpt));
			Await.until("the leader works", log::getAll,
					(text) -> text.contains("Leading inbox in term") && text.contains("Reading the inbox"));

			this.redis.server(0).kill();
			Shop shop = context.getBean(Shop.class);
			try (Lease lease = context.getBean(LockManager.class)
				.acquire(LeaseRequest.of("payments", "42").withWaitTime(TestTimeouts.LIMIT))) {
				assertThatException()
					.isThrownBy(
							CompletableFuture.runAsync(() -> shop.pay(42), (call) -> new Thread(call).start())::join)
					.withCauseInstanceOf(LockNotAcquiredException.class);
				shop.pay(43);
				assertThat(lease.isHeld()).isTrue();
			}
			assertThat(log).contains("Paying order 43").doesNotContain("Paying order 42");
		}
	}

	/** Overrides the times, so that the speed of the machine does not matter. */
	private static ConfigurableApplicationContext start(Path configuration) {
		return SpringApplication.run(Application.class, "--spring.config.additional-location=" + configuration.toUri(),
				"--server.address=127.0.0.1", "--server.port=0", "--lock.lease-time=" + TestTimeouts.LEASE_TIME,
				"--lock.node-timeout=" + TestTimeouts.NODE_TIMEOUT, "--lock.locks.payments.wait-time=0");
	}

	private static boolean includes(String answer, String excerpt) {
		try {
			return JSONCompare.compareJSON(excerpt, answer, JSONCompareMode.LENIENT).passed();
		}
		catch (JSONException ex) {
			throw new AssertionError(answer, ex);
		}
	}

	@SpringBootApplication
	@EnableScheduling
	static class Application {

	}

}
