package io.quorumlock.spring.actuate.health;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.quorumlock.LockManager;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.spring.actuate.health.HealthReport.Status;
import org.jspecify.annotations.Nullable;

/**
 * The check behind the {@code lock} health indicator. It reports {@code UP} while the
 * store of the {@link LockManager} can grant locks, and {@code OUT_OF_SERVICE} otherwise.
 *
 * @param failover a description of what a failover can do to locks, or {@code null} if
 * the store does not fail over
 * @param conflict supplies the reason why locks may be held twice, or {@code null} if
 * there is none
 */
public record LockHealthIndicator(LockManager lockManager, @Nullable String failover,
		Supplier<@Nullable String> conflict) implements Callable<HealthReport> {

	// A lock manager normally answers within the node timeout. This limit only guards
	// against a lock manager that hangs
	private static final Duration LIMIT = Duration.ofSeconds(10);

	@Override
	public HealthReport call() throws Exception {
		QuorumHealth health = this.lockManager.health()
			.toCompletableFuture()
			.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
		Map<String, Object> nodes = new LinkedHashMap<>();
		health.nodes().forEach((node) -> nodes.put(node.node(), details(node)));
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("nodesNeeded", health.needed());
		details.put("nodesVoting", health.voting());
		details.put("nodes", nodes);
		String conflict = this.conflict.get();
		if (conflict != null) {
			details.put("conflict", "Locks may be held twice: " + conflict);
		}
		if (this.failover != null) {
			details.put("failover", this.failover);
		}
		return new HealthReport(health.hasQuorum() ? Status.UP : Status.OUT_OF_SERVICE, details);
	}

	private static Map<String, Object> details(NodeHealth node) {
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("status", (node.up() ? Status.UP : Status.DOWN).name());
		details.put("voting", node.voting());
		Duration latency = node.latency();
		if (latency != null) {
			details.put("latencyMillis", TimeUnit.NANOSECONDS.toMicros(latency.toNanos()) / 1000.0);
		}
		details.put("breaker", node.breaker());
		if (!node.detail().isEmpty()) {
			details.put("detail", node.detail());
		}
		return details;
	}

}
