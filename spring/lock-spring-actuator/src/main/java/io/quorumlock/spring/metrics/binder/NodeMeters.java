package io.quorumlock.spring.metrics.binder;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.quorumlock.QuarantineCause;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.quorum.engine.LockMonitor;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.spring.metrics.LockMeters.Tag;
import io.quorumlock.status.NodeStatistics;
import io.quorumlock.status.NodeSyncStatus;

/**
 * The meters for each node of the store, which is the database or a Redis server.
 */
final class NodeMeters {

	private static final String OPEN = "open";

	private static final String RENEWED = "renewed";

	private static final String FAILED = "failed";

	private static final String GONE = "gone";

	private static final List<String> BREAKER_STATES = List.of("closed", OPEN, "half_open");

	private final MeterRegistry registry;

	private final LockMonitor monitor;

	private final Map<String, EventMeters> nodes = new ConcurrentHashMap<>();

	private final Map<String, Double> shares = new ConcurrentHashMap<>();

	NodeMeters(MeterRegistry registry, LockMonitor monitor, int quorum) {
		this.registry = registry;
		this.monitor = monitor;
		Gauge
			.builder(LockMeters.NODES_VOTING.getName(), monitor,
					(source) -> source.nodes().stream().filter(NodeMeters::votes).count())
			.register(registry);
		Gauge.builder(LockMeters.NODES_QUORUM.getName(), () -> quorum).register(registry);
		monitor.nodes().forEach((node) -> register(node.name()));
	}

	void count(NodeEvent event) {
		EventMeters meters = this.nodes.get(event.node());
		if (meters == null) {
			return;
		}
		if (event instanceof NodeEvent.Renewed renewal) {
			meters.renewed().increment();
			meters.margin().record(renewal.margin());
			this.shares.put(event.node(), (double) renewal.margin().toNanos() / renewal.leaseTime().toNanos());
		}
		else if (event instanceof NodeEvent.RenewalFailed) {
			meters.failed().increment();
		}
		else if (event instanceof NodeEvent.SessionGone) {
			meters.gone().increment();
		}
		else if (event instanceof NodeEvent.ClockAhead) {
			meters.clockAhead().increment();
		}
		else if (event instanceof NodeEvent.Restarted restarted) {
			meters.restarts().increment();
			Objects.requireNonNull(meters.quarantines().get(restarted.cause())).increment();
		}
	}

	private Counter renewals(String node, String outcome) {
		return Counter.builder(LockMeters.RENEWALS.getName())
			.tags(tags(node).and(Tag.OUTCOME.asString(), outcome))
			.register(this.registry);
	}

	private Counter quarantines(String node, QuarantineCause cause) {
		return Counter.builder(LockMeters.NODE_QUARANTINES.getName())
			.tags(tags(node).and(Tag.CAUSE.asString(), cause.code()))
			.register(this.registry);
	}

	private Timer margin(String node) {
		return Timer.builder(LockMeters.RENEWAL_MARGIN.getName()).tags(tags(node)).register(this.registry);
	}

	private Counter counter(LockMeters meter, String node) {
		return Counter.builder(meter.getName()).tags(tags(node)).register(this.registry);
	}

	private void register(String node) {
		// Register the counters now. A monitoring system would not see an increase in a
		// counter that the first event creates
		Map<QuarantineCause, Counter> quarantines = new EnumMap<>(QuarantineCause.class);
		Stream.of(QuarantineCause.values()).forEach((cause) -> quarantines.put(cause, quarantines(node, cause)));
		this.nodes.put(node,
				new EventMeters(renewals(node, RENEWED), renewals(node, FAILED), renewals(node, GONE), margin(node),
						counter(LockMeters.CLOCK_AHEAD, node), counter(LockMeters.NODE_RESTARTS, node), quarantines));
		FunctionTimer
			.builder(LockMeters.NODE_CALLS.getName(), this.monitor, (source) -> node(node).answered(),
					(source) -> node(node).answerTime().toNanos(), TimeUnit.NANOSECONDS)
			.tags(tags(node))
			.register(this.registry);
		failures(node, "unanswered", NodeStatistics::failed);
		failures(node, "skipped", NodeStatistics::skipped);
		TimeGauge
			.builder(LockMeters.NODE_LATENCY.getName(), this.monitor, TimeUnit.NANOSECONDS,
					(source) -> latencyNanos(node(node)))
			.tags(tags(node))
			.register(this.registry);
		flag(LockMeters.NODE_USABLE, tags(node), node, NodeStatistics::connected);
		for (String state : BREAKER_STATES) {
			flag(LockMeters.NODE_BREAKER, tags(node).and(Tag.STATE.asString(), state), node,
					(statistics) -> state.equalsIgnoreCase(statistics.breaker()));
		}
		flag(LockMeters.NODE_QUARANTINED, tags(node), node, NodeStatistics::quarantined);
		if (this.monitor.nodes().size() > 1) {
			Gauge.builder(LockMeters.NODE_IN_SYNC.getName(), () -> inSync(node))
				.tags(tags(node))
				.register(this.registry);
		}
		Gauge
			.builder(LockMeters.RENEWAL_MARGIN_SHARE.getName(), this.shares,
					(shares) -> shares.getOrDefault(node, Double.NaN))
			.tags(tags(node))
			.register(this.registry);
	}

	/** A node that does not answer may have lost its data since its last answer. */
	private double inSync(String name) {
		NodeSyncStatus status = this.monitor.syncStatus().get(name);
		if (status == null) {
			return Double.NaN;
		}
		return (status.inSync() && answers(node(name))) ? 1 : 0;
	}

	private void failures(String node, String reason, ToDoubleFunction<NodeStatistics> count) {
		FunctionCounter
			.builder(LockMeters.NODE_FAILURES.getName(), this.monitor, (source) -> count.applyAsDouble(node(node)))
			.tags(tags(node).and(Tag.REASON.asString(), reason))
			.register(this.registry);
	}

	private void flag(LockMeters meter, Tags tags, String node, Predicate<NodeStatistics> condition) {
		Gauge.builder(meter.getName(), this.monitor, (source) -> condition.test(node(node)) ? 1 : 0)
			.tags(tags)
			.register(this.registry);
	}

	private NodeStatistics node(String name) {
		return this.monitor.nodes().stream().filter((node) -> node.name().equals(name)).findAny().orElseThrow();
	}

	private static boolean votes(NodeStatistics node) {
		return answers(node) && !node.quarantined();
	}

	private static boolean answers(NodeStatistics node) {
		// The breaker alone is not enough: calls to a disconnected node are never sent,
		// so they do not open it
		return node.connected() && !OPEN.equalsIgnoreCase(node.breaker());
	}

	private static double latencyNanos(NodeStatistics node) {
		return (node.latency() != null) ? node.latency().toNanos() : Double.NaN;
	}

	private static Tags tags(String node) {
		return Tags.of(Tag.NODE.asString(), node);
	}

	/**
	 * The meters that the events of a node update. The engine's thread must not look them
	 * up, because the registry may run the application's filters and wait for a monitor.
	 */
	private record EventMeters(Counter renewed, Counter failed, Counter gone, Timer margin, Counter clockAhead,
			Counter restarts, Map<QuarantineCause, Counter> quarantines) {
	}

}
