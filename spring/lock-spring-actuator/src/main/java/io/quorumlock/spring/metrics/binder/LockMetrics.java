package io.quorumlock.spring.metrics.binder;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.event.WokeLate;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.spring.metrics.LockMeters;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Records the meters of locks and of the store that {@link LockMeters} describes, from
 * the events of the lock engine.
 */
public final class LockMetrics implements MeterBinder, ApplicationListener<ContextRefreshedEvent> {

	private final LockEngine engine;

	private final Supplier<Set<String>> annotatedNames;

	private final @Nullable OtherInstances others;

	/** For each registry, the task that registers the meters of the declared names. */
	private final List<Runnable> registrations = new CopyOnWriteArrayList<>();

	private volatile Set<String> declared = Set.of();

	public LockMetrics(LockEngine engine) {
		this(engine, Set::of, null);
	}

	/**
	 * Creates the binder.
	 * @param annotatedNames supplies the names of the locks in annotations, once the
	 * context has been refreshed
	 * @param others {@code null} if the application has built its lock manager itself
	 */
	public LockMetrics(LockEngine engine, Supplier<Set<String>> annotatedNames, @Nullable OtherInstances others) {
		this.engine = engine;
		this.annotatedNames = annotatedNames;
		this.others = others;
	}

	/**
	 * Creates the meters of the annotated locks before their first call, so that a
	 * monitoring system sees what happens in that call as an increase.
	 */
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		this.declared = this.annotatedNames.get();
		this.registrations.forEach(Runnable::run);
	}

	private static LeaseMeters register(String name, Map<String, LeaseMeters> names, MeterRegistry registry) {
		return names.computeIfAbsent(name, (first) -> new LeaseMeters(registry, name));
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		if (this.engine.store().isMissing()) {
			// The meters would report an outage
			return;
		}
		Map<String, LeaseMeters> names = new ConcurrentHashMap<>();
		Runnable registration = () -> this.declared.forEach((name) -> register(name, names, registry));
		this.registrations.add(registration);
		registration.run();
		if (this.others != null) {
			registerComparison(this.others, registry);
		}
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

	private void registerComparison(OtherInstances found, MeterRegistry registry) {
		Gauge
			.builder(LockMeters.INSTANCES_AGREE.getName(),
					() -> (found.agree().getAsBoolean() && this.engine.monitor().serverConflict() == null) ? 1 : 0)
			.register(registry);
		Gauge.builder(LockMeters.CONFLICT.getName(), () -> found.conflict().getAsBoolean() ? 1 : 0).register(registry);
	}

	private void count(LeaseEvent event, Duration counting, Map<String, LeaseMeters> names, MeterRegistry registry) {
		LeaseMeters known = names.get(event.lock().name());
		if (known != null) {
			known.count(event, counting);
			return;
		}
		Runnable first = () -> register(event.lock().name(), names, registry).count(event, counting);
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

	/**
	 * What this instance has last learned about the other instances. Neither answer asks
	 * the store.
	 *
	 * @param agree whether all instances use the same nodes and quorum
	 * @param conflict whether locks may be held twice
	 */
	public record OtherInstances(BooleanSupplier agree, BooleanSupplier conflict) {
	}

}
