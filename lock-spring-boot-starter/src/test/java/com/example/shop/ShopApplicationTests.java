package com.example.shop;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import com.example.shop.OrderService.Order;
import io.quorumlock.LockManager;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an application as a newcomer writes it.
 */
@SpringBootTest
class ShopApplicationTests {

	@AutoClose
	private static RedisQuorum quorum;

	@Autowired
	private OrderService orders;

	@Autowired
	private LockManager lockManager;

	@BeforeAll
	static void startRedis() {
		// Not shared, because the context stays open after this class, and would connect
		// again
		quorum = RedisQuorum.start(3);
	}

	@DynamicPropertySource
	static void nodes(DynamicPropertyRegistry registry) {
		registry.add("lock.nodes", () -> String.join(",", quorum.uris()));
		TestTimeouts.propertyMap().forEach((name, value) -> registry.add(name, () -> value));
	}

	@Test
	void oneThreadAtATimePaysAnOrder() throws Exception {
		Voters.awaitAll(this.lockManager);
		ExecutorService executor = Executors.newFixedThreadPool(4);
		try {
			List<Callable<Object>> calls = IntStream.range(0, 20)
				.mapToObj((i) -> Executors.callable(() -> this.orders.pay(new Order(42))))
				.toList();
			for (Future<Object> call : executor.invokeAll(calls)) {
				call.get();
			}
		}
		finally {
			executor.shutdown();
		}
		assertThat(this.orders.getMostInside()).isOne();
	}

	@Test
	void theOnlyInstanceLeads() {
		Await.until("it leads", () -> "report".equals(this.orders.nightlyReport()));
	}

}
