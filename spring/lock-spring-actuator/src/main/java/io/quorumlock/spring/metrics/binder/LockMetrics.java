package io.quorumlock.spring.metrics.binder;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;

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
				count(lease, Duration.ofNanos(this.engine.ticker().nanos() - began), names, registry);
			}
			else if (event instanceof NodeEvent node) {
				nodes.count(node);
			}
			else if (event instanceof WokeLate wakeUp) {
				wakeUps.record(wakeUp.late());
			}
		});
	}

	private void count(LeaseEvent event, Duration counting, Map<String, LeaseMeters> names, MeterRegistry registry) {
		LeaseMeters known = names.get(event.lock().name());
		if (known != null) {
			known.count(event, counting);
			return;
		}
		Runnable first = () -> names.computeIfAbsent(event.lock().name(), (name) -> new LeaseMeters(registry, name))
			.count(event, counting);
		if (!this.engine.timers().inThread()) {
			first.run();
			return;
		}
		try {
			// Registering runs the application's filters, and waits for a monitor
			this.engine.coordination().thread().callbacks().execute(first);
		}
		catch (RejectedExecutionException ex) {
			// The application is shutting down
		}
	}

}
