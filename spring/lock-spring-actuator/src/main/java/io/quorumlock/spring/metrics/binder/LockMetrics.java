package io.quorumlock.spring.metrics.binder;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.event.WokeLate;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.spring.metrics.LockMeters;

/**
 * Records the meters of locks and of the store that {@link LockMeters} describes, from
 * the events of the lock engine.
 */
public final class LockMetrics implements MeterBinder {

	private final LockEngine engine;

	public LockMetrics(LockEngine engine) {
		this.engine = engine;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		if (this.engine.store().isMissing()) {
			// The meters would report an outage
			return;
		}
		Map<String, LeaseMeters> names = new ConcurrentHashMap<>();
		NodeMeters nodes = new NodeMeters(registry, this.engine.monitor(), this.engine.settings().quorum());
		long began = this.engine.ticker().nanos();
		Timer wakeUps = registry.timer(LockMeters.WAKEUPS_LATE.getName());
		this.engine.monitor().listen((event) -> {
			if (event instanceof LeaseEvent lease) {
				names.computeIfAbsent(lease.lock().name(), (name) -> new LeaseMeters(registry, name))
					.count(lease, Duration.ofNanos(this.engine.ticker().nanos() - began));
			}
			else if (event instanceof NodeEvent node) {
				nodes.count(node);
			}
			else if (event instanceof WokeLate wakeUp) {
				wakeUps.record(wakeUp.late());
			}
		});
	}

}
