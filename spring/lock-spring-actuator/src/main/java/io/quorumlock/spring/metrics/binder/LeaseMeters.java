package io.quorumlock.spring.metrics.binder;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quorumlock.LossCause;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LeaseEvent.Reason;
import io.quorumlock.event.LeaseEvent.Source;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.spring.metrics.LockMeters.Tag;

/**
 * The meters for one lock name, whatever the keys. They are looked up only once, because
 * every locked call updates them.
 */
final class LeaseMeters {

	private static final String OUTCOME = Tag.OUTCOME.asString();

	private final MeterRegistry registry;

	private final String name;

	private final AtomicInteger held = new AtomicInteger();

	private final AtomicInteger waiting = new AtomicInteger();

	private final Timer acquired;

	private final Map<Reason, Timer> refused = new EnumMap<>(Reason.class);

	private final Timer released;

	private final Timer lost;

	private final Counter handOffs;

	private final Counter handOvers;

	private final Counter tokenRetries;

	private final Map<LossCause, Counter> losses = new EnumMap<>(LossCause.class);

	LeaseMeters(MeterRegistry registry, String name) {
		this.registry = registry;
		this.name = name;
		this.acquired = timer(LockMeters.ACQUIRE, "acquired");
		this.released = timer(LockMeters.HOLD, "released");
		this.lost = timer(LockMeters.HOLD, "lost");
		this.handOffs = counter(LockMeters.HAND_OFFS, Tag.TO, "same_instance");
		this.handOvers = counter(LockMeters.HAND_OFFS, Tag.TO, "another");
		this.tokenRetries = registry.counter(LockMeters.TOKEN_RETRIES.getName(), Tag.NAME.asString(), name);
		gauge(LockMeters.HELD, this.held);
		gauge(LockMeters.WAITING, this.waiting);
		// Register all series now. A monitoring system would not see an increase in a
		// counter that the first loss creates
		for (Reason reason : Reason.values()) {
			this.refused.put(reason, timer(LockMeters.ACQUIRE, LockMeters.value(reason)));
		}
		for (LossCause cause : LossCause.values()) {
			this.losses.put(cause, counter(LockMeters.LOST, Tag.CAUSE, LockMeters.value(cause)));
		}
	}

	/**
	 * Records an event.
	 * @param counting how long the meters have been listening. A hold or wait that began
	 * earlier was never added to its gauge, so it must not be subtracted.
	 */
	void count(LeaseEvent event, Duration counting) {
		if (event instanceof LeaseEvent.Requested) {
			this.waiting.incrementAndGet();
		}
		else if (event instanceof LeaseEvent.Acquired success) {
			acquired(success, counting);
		}
		else if (event instanceof LeaseEvent.Refused refusal) {
			end(this.waiting, refusal.waited(), counting);
			Objects.requireNonNull(this.refused.get(refusal.reason())).record(refusal.waited());
		}
		else if (event instanceof LeaseEvent.Released release) {
			end(this.held, release.held(), counting);
			this.released.record(release.held());
		}
		else if (event instanceof LeaseEvent.Lost loss) {
			end(this.held, loss.held(), counting);
			this.lost.record(loss.held());
			Objects.requireNonNull(this.losses.get(loss.cause())).increment();
		}
		else if (event instanceof LeaseEvent.HandedOver) {
			this.handOvers.increment();
		}
		else {
			this.tokenRetries.increment();
		}
	}

	private static void end(AtomicInteger number, Duration lasted, Duration counting) {
		if (lasted.compareTo(counting) <= 0) {
			number.decrementAndGet();
		}
	}

	private void acquired(LeaseEvent.Acquired success, Duration counting) {
		end(this.waiting, success.waited(), counting);
		this.held.incrementAndGet();
		this.acquired.record(success.waited());
		if (success.source() == Source.HANDED_ON) {
			this.handOffs.increment();
		}
	}

	private Timer timer(LockMeters meter, String outcome) {
		return Timer.builder(meter.getName())
			.tag(Tag.NAME.asString(), this.name)
			.tag(OUTCOME, outcome)
			.register(this.registry);
	}

	private Counter counter(LockMeters meter, Tag tag, String value) {
		return this.registry.counter(meter.getName(), Tag.NAME.asString(), this.name, tag.asString(), value);
	}

	private void gauge(LockMeters meter, AtomicInteger number) {
		Gauge.builder(meter.getName(), number, AtomicInteger::get)
			.tag(Tag.NAME.asString(), this.name)
			.strongReference(true)
			.register(this.registry);
	}

}
