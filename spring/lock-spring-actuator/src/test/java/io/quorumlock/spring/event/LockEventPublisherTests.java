package io.quorumlock.spring.event;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.LossCause;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LeaseEvent.Reason;
import io.quorumlock.event.LeaseEvent.Source;
import io.quorumlock.event.LockEvent;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockEventPublisher} and {@link LockAuditor}.
 */
class LockEventPublisherTests {

	private static final LockName ORDER = LockName.of("orders", "42");

	private static final Duration MILLI = Duration.ofMillis(1);

	private static final Duration LEASE_TIME = Duration.ofSeconds(30);

	private final Queue<Object> published = new ConcurrentLinkedQueue<>();

	@Test
	void publishesAllEventsAndAuditsTransitions() {
		try (LockEventPublisher publisher = publisher(this.published::add)) {
			publisher.onEvent(new LeaseEvent.Requested(ORDER));
			publisher.onEvent(acquired(7, Source.NODES));
			publisher.onEvent(new LeaseEvent.Released(ORDER, new FencingToken(7), MILLI));
			publisher.onEvent(acquired(8, Source.HANDED_ON));
			publisher.onEvent(new LeaseEvent.Lost(ORDER, new FencingToken(8), MILLI, LossCause.NOT_RENEWED, ""));
			publisher.onEvent(new NodeEvent.Renewed("a:1", Duration.ofSeconds(20), LEASE_TIME));
			publisher.onEvent(new NodeEvent.Renewed("a:1", Duration.ofSeconds(9), LEASE_TIME));
			publisher.onEvent(new NodeEvent.Restarted("a:1", LEASE_TIME));
			publisher.onEvent(new NodeEvent.QuarantineEnded("a:1"));
			awaitPublished(9);
		}
		assertThat(audited()).map(AuditEvent::getType)
			.containsExactly("LOCK_ACQUIRED", "LOCK_RELEASED", "LOCK_HANDED_ON", "LOCK_LOST", "NODE_RENEWED_LATE",
					"NODE_QUARANTINED", "NODE_QUARANTINE_ENDED");
		assertThat(audited().get(3).getPrincipal()).isEqualTo("shop-1");
		assertThat(audited().get(3).getData()).containsEntry("lock", "orders/42")
			.containsEntry("token", "8")
			.containsEntry("held", "1 ms")
			.containsEntry("reason", LossCause.NOT_RENEWED.phrase());
		assertThat(this.published).filteredOn(LockEvent.class::isInstance).hasSize(9);
	}

	@Test
	void quorumIsLostAndRestoredOnce() {
		try (LockEventPublisher publisher = publisher(this.published::add)) {
			publisher.onEvent(new LeaseEvent.Refused(ORDER, MILLI, Reason.CONTENDED));
			publisher.onEvent(new LeaseEvent.Refused(ORDER, MILLI, Reason.UNAVAILABLE));
			publisher.onEvent(new LeaseEvent.Refused(ORDER, MILLI, Reason.UNAVAILABLE));
			publisher.onEvent(acquired(7, Source.HANDED_ON));
			publisher.onEvent(acquired(8, Source.NODES));
			publisher.onEvent(acquired(9, Source.NODES));
			awaitPublished(6);
		}
		assertThat(audited()).map(AuditEvent::getType)
			.containsExactly("QUORUM_LOST", "LOCK_HANDED_ON", "QUORUM_RESTORED", "LOCK_ACQUIRED", "LOCK_ACQUIRED");
	}

	@Test
	void listenerThatFailsStopsNothing() {
		AtomicInteger attempts = new AtomicInteger();
		try (LockEventPublisher publisher = publisher((event) -> {
			this.published.add(event);
			if (event instanceof LockEvent) {
				attempts.incrementAndGet();
				throw new IllegalStateException("logged, as this test wants it");
			}
		})) {
			publisher.onEvent(acquired(7, Source.NODES));
			publisher.onEvent(acquired(8, Source.NODES));
			awaitPublished(2);
		}
		assertThat(attempts).hasValue(2);
		assertThat(audited()).hasSize(2);
	}

	@Test
	void failingRepositoryBlocksNoEventsAndLearnsHowManyItMissed() {
		AtomicInteger attempts = new AtomicInteger();
		LockEventPublisher publisher = publisher((event) -> {
			if (event instanceof AuditApplicationEvent && attempts.getAndIncrement() < 3) {
				throw new IllegalStateException("logged once, as this test wants it");
			}
			this.published.add(event);
		});
		try (publisher; Warnings errors = new Warnings(LockAuditor.class)) {
			for (int token = 1; token <= 5; token++) {
				publisher.onEvent(acquired(token, Source.NODES));
			}
			awaitPublished(5);
			assertThat(errors.messages()).singleElement().asString().contains("Cannot write audit events");
		}
		assertThat(this.published).filteredOn(LockEvent.class::isInstance).hasSize(5);
		assertThat(audited()).map(AuditEvent::getType)
			.containsExactly("LOCK_EVENTS_MISSED", "LOCK_ACQUIRED", "LOCK_ACQUIRED");
		assertThat(audited().get(0).getData()).containsEntry("count", "3");
	}

	@Test
	void excessEventsAreDroppedAndCounted() throws InterruptedException {
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch go = new CountDownLatch(1);
		try (LockEventPublisher publisher = publisher((event) -> {
			this.published.add(event);
			begun.countDown();
			await(go);
		})) {
			publisher.onEvent(acquired(1, Source.NODES));
			begun.await();
			for (int token = 2; token < 12_002; token++) {
				publisher.onEvent(acquired(token, Source.NODES));
			}
			go.countDown();
			awaitPublished(10_001);
		}
		List<AuditEvent> audited = audited();
		assertThat(audited).hasSize(10_002);
		assertThat(audited.get(1).getType()).isEqualTo("LOCK_EVENTS_MISSED");
		assertThat(audited.get(1).getData()).containsEntry("count", "2000");
	}

	@Test
	void floodOfRefusalsIsOneWarningThatNamesThem() {
		Semaphore allowed = new Semaphore(0);
		Ticker standing = new Ticker() {
			@Override
			public long nanos() {
				return 0;
			}

			@Override
			public long wallMicros() {
				return 0;
			}
		};
		try (Warnings warnings = new Warnings(LockEventPublisher.class);
				LockEventPublisher publisher = new LockEventPublisher((event) -> {
					this.published.add(event);
					allowed.acquireUninterruptibly();
				}, null, standing)) {
			refuse(publisher, 1);
			awaitPublished(1);
			refuse(publisher, 10_000);
			for (int round = 2; round <= 5; round++) {
				refuse(publisher, 50);
				allowed.release();
				awaitPublished(round);
			}
			allowed.release(Integer.MAX_VALUE);
			assertThat(warnings.messages()).singleElement()
				.asString()
				.startsWith("50 lock events were dropped, because they arose faster than they could be published")
				.contains("50 refusals of a taken lock", "give them a wait time");
		}
	}

	private static void refuse(LockEventPublisher publisher, int times) {
		for (int i = 0; i < times; i++) {
			publisher.onEvent(new LeaseEvent.Refused(ORDER, MILLI, Reason.CONTENDED));
		}
	}

	@Test
	void listenerThatRunsOutOfMemoryStopsNothingAndIsLoggedWithinLimits() {
		try (Warnings errors = new Warnings(LockEventPublisher.class);
				LockEventPublisher publisher = new LockEventPublisher((event) -> {
					this.published.add(event);
					throw new OutOfMemoryError("logged, as this test wants it");
				}, null, Ticker.system())) {
			refuse(publisher, 100);
			awaitPublished(100);
			assertThat(errors.messages()).hasSizeBetween(10, 20);
		}
	}

	@Test
	void closingPublishesTheEventsSoFarAlsoWithoutTheActuator() {
		LockEventPublisher publisher = new LockEventPublisher(this.published::add, null, Ticker.system());
		try (publisher) {
			publisher.onEvent(acquired(7, Source.NODES));
		}
		assertThat(this.published).hasSize(1);
	}

	/** Closing the publisher waits for the events for only two seconds. */
	private void awaitPublished(int events) {
		Await.until(events + " events are published",
				() -> this.published.stream().filter(LockEvent.class::isInstance).count(), (seen) -> seen >= events);
	}

	private static LockEventPublisher publisher(ApplicationEventPublisher publisher) {
		return new LockEventPublisher(publisher, new LockAuditor(publisher, "shop-1"), Ticker.system());
	}

	private List<AuditEvent> audited() {
		return this.published.stream()
			.filter(AuditApplicationEvent.class::isInstance)
			.map((event) -> ((AuditApplicationEvent) event).getAuditEvent())
			.toList();
	}

	private static LeaseEvent acquired(long token, Source source) {
		return new LeaseEvent.Acquired(ORDER, new FencingToken(token), MILLI, source);
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
