package io.quorumlock.spring.actuate.health;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.quorumlock.LockManager;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.node.set.NodeSetAgreement;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.actuate.AgreementSource;
import io.quorumlock.spring.actuate.InstanceDescriptor;
import io.quorumlock.spring.actuate.NodeSyncDescriptor;
import io.quorumlock.spring.actuate.health.HealthReport.Status;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * The check behind the {@code lock} health indicator. It reports {@code UP} while the
 * store of the {@link LockManager} can grant locks, and {@code OUT_OF_SERVICE} otherwise.
 * It reports {@code DOWN} if an error has stopped the lock engine. A conflict between
 * instances appears in the details, but does not change the status.
 *
 * @param failover supplies a description of what a failover can do to locks, or
 * {@code null} if the store does not fail over
 * @param conflict supplies the reason why locks may be held twice, or {@code null} if
 * there is none
 * @param agreement {@code null} if the application has built its lock manager itself
 */
public record LockHealthIndicator(LockManager lockManager, Supplier<@Nullable String> failover,
		Supplier<@Nullable String> conflict, @Nullable AgreementSource agreement) implements Callable<HealthReport> {

	// A lock manager normally answers within the node timeout. This limit only guards
	// against a lock manager that hangs
	private static final Duration LIMIT = Duration.ofSeconds(10);

	@Override
	public HealthReport call() throws Exception {
		String breakdown = QuorumLockManager.internalsOf(this.lockManager).breakdown().describe();
		if (breakdown != null) {
			return new HealthReport(Status.DOWN, Map.of("broken", "All calls for locks fail, because " + breakdown));
		}
		QuorumHealth health = Waits.get(this.lockManager.health(), LIMIT);
		Map<String, NodeSyncDescriptor> sync = NodeSyncDescriptor.of(health,
				QuorumLockManager.internalsOf(this.lockManager).syncStatus());
		Map<String, Object> nodes = new LinkedHashMap<>();
		health.nodes().forEach((node) -> nodes.put(node.node(), details(node, sync.get(node.node()))));
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("nodesNeeded", health.needed());
		details.put("nodesVoting", health.voting());
		details.put("nodes", nodes);
		String ofServers = QuorumLockManager.internalsOf(this.lockManager).serverConflict();
		if (this.agreement != null) {
			details.putAll(details(this.agreement.await(CompletableFuture.completedFuture(health)).with(ofServers)));
		}
		String conflict = this.conflict.get();
		if (conflict != null) {
			details.put("conflict", "Locks may be held twice: " + conflict);
		}
		else if (ofServers != null) {
			details.put("conflict", ofServers);
		}
		String failover = this.failover.get();
		if (failover != null) {
			details.put("failover", failover);
		}
		return new HealthReport(health.hasQuorum() ? Status.UP : Status.OUT_OF_SERVICE, details);
	}

	private static Map<String, Object> details(NodeHealth node, @Nullable NodeSyncDescriptor sync) {
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("status", (node.up() ? Status.UP : Status.DOWN).name());
		details.put("voting", node.voting());
		if (sync != null) {
			details.put("inSync", sync.inSync());
			if (sync.syncDetail() != null) {
				details.put("syncDetail", sync.syncDetail());
			}
		}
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

	private static Map<String, Object> details(NodeSetAgreement agreement) {
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("instancesAgree", agreement.agreed());
		if (agreement.disagreement() != null) {
			details.put("disagreement", agreement.disagreement());
		}
		details.put("instances", InstanceDescriptor.of(agreement).stream().map(LockHealthIndicator::details).toList());
		return details;
	}

	private static Map<String, Object> details(InstanceDescriptor instance) {
		return new TreeMap<>(
				Map.of("instanceId", instance.instanceId(), "nodes", instance.nodes(), "quorum", instance.quorum()));
	}

}
