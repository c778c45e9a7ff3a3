package com.example.demo;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
@Testcontainers(disabledWithoutDocker = true)
@SpringBootTest(properties = { "lock.restart-guard=0", "lock.lease-time=5m", "lock.wait-time=5m" })
@DirtiesContext
class RedisContainersTests {

	@Container
	private static final GenericContainer<?> first = redis();

	@Container
	private static final GenericContainer<?> second = redis();

	@Container
	private static final GenericContainer<?> third = redis();

	@Autowired
	private LockManager locks;

	private static GenericContainer<?> redis() {
		return new GenericContainer<>("redis:7.4-alpine").withExposedPorts(6379);
	}

	@DynamicPropertySource
	static void nodes(DynamicPropertyRegistry registry) {
		List<String> nodes = Stream.of(first, second, third)
			.map((redis) -> "redis://" + redis.getHost() + ":" + redis.getMappedPort(6379))
			.toList();
		registry.add("lock.nodes", () -> String.join(",", nodes));
	}

	@Test
	void locksKeepWorkingWhenOneServerStops() throws InterruptedException {
		LeaseRequest request = LeaseRequest.of("payments", "42");
		awaitVotingNodes(3);
		FencingToken earlier;
		try (Lease lease = this.locks.acquire(request)) {
			earlier = lease.fencingToken();
			first.stop();
			awaitVotingNodes(2);
			assertThat(lease.isHeld()).isTrue();
		}
		try (Lease lease = this.locks.acquire(request)) {
			assertThat(lease.fencingToken()).isGreaterThan(earlier);
		}
	}

	private void awaitVotingNodes(int expected) {
		await().atMost(Duration.ofMinutes(5))
			.until(() -> this.locks.health().toCompletableFuture().get().voting() == expected);
	}

}
