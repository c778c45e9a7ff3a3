package io.quorumlock.node.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetRegistry;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.node.set.RegistryEntry;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;

/** Registers this instance in the store of a {@link WorkerNode}, through its worker. */
final class WorkerNodeSetRegistry implements NodeSetRegistry {

	private final WorkerNode<?> node;

	private final RegisteredLockManager member;

	private final String format;

	WorkerNodeSetRegistry(WorkerNode<?> node, NodeSetGuard guard) {
		this.node = node;
		this.member = guard.member();
		this.format = guard.nodeSet().format();
	}

	@Override
	public CompletionStage<RegisteredPeers> peers(String known) {
		return meet(known.isEmpty() ? Entropy.system().id().substring(0, 16) : known, null);
	}

	@Override
	public CompletionStage<RegisteredPeers> register(String identity, PeerNodeSet self) {
		return meet(identity, self);
	}

	private CompletionStage<RegisteredPeers> meet(String identity, @Nullable PeerNodeSet own) {
		return this.node.ask((connection) -> {
			RegisteredPeers found = connection.meet(this.member, identity, own);
			// Instances that share this store see each other's locks here, so a different
			// format in Redis is no conflict
			return new RegisteredPeers(found.identity(),
					found.others().stream().map((other) -> other.inFormat(this.format)).toList());
		});
	}

	@Override
	public CompletionStage<Map<String, RegistryEntry>> members() {
		return this.node.ask((connection) -> connection.members(this.member))
			.thenApply((found) -> inOwnFormat(found.orElseThrow()));
	}

	private Map<String, RegistryEntry> inOwnFormat(Map<String, RegistryEntry> found) {
		Map<String, RegistryEntry> entries = new HashMap<>(found);
		entries.replaceAll((id, entry) -> new RegistryEntry(entry.nodeSet().inFormat(this.format), entry.remaining()));
		return entries;
	}

	@Override
	public void withdraw() {
		this.node.withdraw();
	}

	@Override
	public void end(String reason) {
		this.node.refuse(new NodeProblem(NodeProblem.Kind.NODE_SET, reason));
	}

}
