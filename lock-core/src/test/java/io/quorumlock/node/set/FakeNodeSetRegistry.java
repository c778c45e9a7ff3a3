package io.quorumlock.node.set;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

/**
 * A server that keeps node sets, and the connections of instances to it.
 */
final class FakeNodeSetRegistry {

	final Map<String, String> entries = new LinkedHashMap<>();

	@Nullable String identity;

	/** The answer to the question for the members. */
	final CompletableFuture<Map<String, RegistryEntry>> members = new CompletableFuture<>();

	/** Whether that question is answered at once, from the entries. */
	boolean listsEntries;

	int listings;

	private final String run;

	/** Happens once, after the next instance has said what it is. */
	Runnable afterRegister = () -> {
	};

	/** The instances that cannot register for now. */
	final Set<NodeSetGuard> blocked = new HashSet<>();

	/** Whether these instances cannot read either. */
	boolean blocksReads = true;

	FakeNodeSetRegistry(String run) {
		this.run = run;
	}

	Connection connect(NodeSetGuard guard) {
		return new Connection(guard);
	}

	/**
	 * Why an instance may not use the server, empty if it may.
	 */
	String join(String node, NodeSetGuard guard) {
		return join(node, guard, connect(guard));
	}

	String join(String node, NodeSetGuard guard, Connection call) {
		try {
			guard.use(node, call).toCompletableFuture().join();
			return "";
		}
		catch (CompletionException ex) {
			return String.valueOf(ex.getCause().getMessage());
		}
	}

	final class Connection implements NodeSetRegistry {

		private final NodeSetGuard guard;

		@Nullable String ended;

		private Connection(NodeSetGuard guard) {
			this.guard = guard;
		}

		private CompletionStage<RegisteredPeers> answer(String proposal) {
			String found = (FakeNodeSetRegistry.this.identity != null) ? FakeNodeSetRegistry.this.identity : proposal;
			FakeNodeSetRegistry.this.identity = found;
			List<PeerNodeSet> others = new ArrayList<>();
			FakeNodeSetRegistry.this.entries.forEach((instance, text) -> {
				if (!instance.equals(this.guard.member().id())) {
					others.add(PeerNodeSet.read(instance, text));
				}
			});
			return CompletableFuture.completedFuture(new RegisteredPeers(found, others));
		}

		@Override
		public CompletionStage<RegisteredPeers> peers(String known) {
			if (FakeNodeSetRegistry.this.blocksReads && FakeNodeSetRegistry.this.blocked.contains(this.guard)) {
				return CompletableFuture.failedStage(new BlockedRegistryException("the table is locked"));
			}
			return answer(known.isEmpty() ? FakeNodeSetRegistry.this.run : known);
		}

		@Override
		public CompletionStage<RegisteredPeers> register(String known, PeerNodeSet self) {
			if (FakeNodeSetRegistry.this.blocked.contains(this.guard)) {
				return CompletableFuture.failedStage(new BlockedRegistryException("the table is locked"));
			}
			FakeNodeSetRegistry.this.entries.put(this.guard.member().id(), self.text());
			CompletionStage<RegisteredPeers> answer = answer(known);
			Runnable next = FakeNodeSetRegistry.this.afterRegister;
			FakeNodeSetRegistry.this.afterRegister = () -> {
			};
			next.run();
			return answer;
		}

		@Override
		public CompletionStage<Map<String, RegistryEntry>> members() {
			FakeNodeSetRegistry.this.listings++;
			Map<String, RegistryEntry> found = new HashMap<>();
			FakeNodeSetRegistry.this.entries.forEach(
					(id, text) -> found.put(id, new RegistryEntry(PeerNodeSet.read(id, text), Duration.ofMinutes(1))));
			return FakeNodeSetRegistry.this.listsEntries ? CompletableFuture.completedFuture(found)
					: FakeNodeSetRegistry.this.members;
		}

		@Override
		public void withdraw() {
			FakeNodeSetRegistry.this.entries.remove(this.guard.member().id());
		}

		@Override
		public void end(String reason) {
			this.ended = reason;
		}

	}

}
