package io.quorumlock.redis.registry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

import io.lettuce.core.RedisNoScriptException;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.node.set.NodeSetRegistry;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.node.set.RegistryEntry;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.script.ServerError;
import org.slf4j.Logger;

/**
 * The {@link NodeSetRegistry} of a Redis server, which the script {@code node-sets.lua}
 * maintains.
 */
public final class ScriptNodeSetRegistry implements NodeSetRegistry {

	/** The key that holds the identity of the server. It is the same in all formats. */
	public static final String IDENTITY_KEY = LeaseScript.PREFIX + "node";

	/**
	 * The prefix of the keys that hold the node sets of each namespace. It is the same in
	 * all formats.
	 */
	public static final String PEERS_KEY = LeaseScript.PREFIX + "members:";

	/**
	 * The prefix that version 0.1 uses for its node sets. That version keeps its locks in
	 * other keys.
	 */
	static final String LEGACY_PEERS_KEY = "lock:members:";

	static final String SOURCE = LeaseScript.read("node-sets.lua");

	private static final String DIGEST = LeaseScript.sha1(SOURCE);

	private static final String LISTING = LeaseScript.read("members.lua");

	private static final int IDENTITY_LENGTH = 16;

	private static final Logger logger = Loggers.get(ScriptNodeSetRegistry.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final ServerConnection connection;

	/** The identity that the server gets if it has none yet, taken from its run id. */
	private final String proposal;

	private final RegisteredLockManager member;

	/** Whether the server should have the script, so that its digest is enough. */
	private boolean isCached;

	/** Counts the calls of the script and the withdrawals. */
	private long requests;

	ScriptNodeSetRegistry(ServerConnection connection, String run, RegisteredLockManager member) {
		this.connection = connection;
		this.proposal = run.substring(0, IDENTITY_LENGTH);
		this.member = member;
	}

	@Override
	public CompletionStage<RegisteredPeers> peers(String known) {
		return evaluate(known.isEmpty() ? this.proposal : known, "");
	}

	@Override
	public CompletionStage<RegisteredPeers> register(String identity, PeerNodeSet self) {
		return evaluate(identity, self.text());
	}

	private CompletionStage<RegisteredPeers> evaluate(String identity, String text) {
		try {
			return runScript(identity, this.member.id(), text, Long.toString(this.member.lifetime().toMillis()),
					LEGACY_PEERS_KEY + this.member.namespace(), this.connection.usesRollCall() ? "1" : "0")
				.thenApply(this::read);
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * Sends the source only with the first call, and again if the server has dropped it.
	 * A call is not repeated once another request has followed it, because it would then
	 * undo a withdrawal or a newer registration.
	 */
	private CompletionStage<List<Object>> runScript(String... arguments) {
		String[] keys = { IDENTITY_KEY, PEERS_KEY + this.member.namespace() };
		long request = ++this.requests;
		if (!this.isCached) {
			this.isCached = true;
			return this.connection.evaluate(SOURCE, keys, arguments);
		}
		return this.connection.evaluateCached(DIGEST, keys, arguments).exceptionallyCompose((failure) -> {
			Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
			boolean isMissing = cause instanceof RedisNoScriptException;
			this.isCached &= !isMissing;
			return (isMissing && request == this.requests) ? runScript(arguments)
					: CompletableFuture.failedFuture(failure);
		});
	}

	private RegisteredPeers read(List<Object> answer) {
		List<PeerNodeSet> others = new ArrayList<>();
		List<String> older = new ArrayList<>();
		for (int i = 1; i + 1 < answer.size(); i += 2) {
			String id = String.valueOf(answer.get(i));
			if (id.isEmpty()) {
				warnOfForeignKey(String.valueOf(answer.get(i + 1)));
				continue;
			}
			PeerNodeSet other = PeerNodeSet.read(id, String.valueOf(answer.get(i + 1)));
			others.add(other);
			if (RegisteredLockManager.isOlder(id)) {
				older.add(other.instance());
			}
		}
		String identity = String.valueOf(answer.get(0));
		if (!identity.matches("[0-9a-f]{1,40}")) {
			throw new UnfitServerException(Kind.REFUSED,
					"its key " + IDENTITY_KEY + " does not contain an identity; " + ServerError.FOREIGN_KEY_REMEDY);
		}
		return new RegisteredPeers(identity, List.copyOf(others), List.copyOf(older));
	}

	private void warnOfForeignKey(String key) {
		this.warnOnce.about(key)
			.log("The Redis key {} contains data of another application, so the library leaves it alone. "
					+ "Locks work, but instances may not notice if one of them uses another store or version. "
					+ "Rename the key, or stop all instances and choose another 'lock.namespace'", key);
	}

	@Override
	public CompletionStage<Map<String, RegistryEntry>> members() {
		try {
			return this.connection.evaluate(LISTING, new String[] { PEERS_KEY + this.member.namespace() })
				.thenApply(ScriptNodeSetRegistry::readMembers);
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private static Map<String, RegistryEntry> readMembers(List<Object> answer) {
		Map<String, RegistryEntry> members = new HashMap<>();
		for (int i = 0; i + 2 < answer.size(); i += 3) {
			String id = String.valueOf(answer.get(i));
			members.put(id, new RegistryEntry(PeerNodeSet.read(id, String.valueOf(answer.get(i + 2))),
					Duration.ofMillis((Long) answer.get(i + 1))));
		}
		return members;
	}

	@Override
	public void withdraw() {
		this.requests++;
		try {
			this.connection.remove(PEERS_KEY + this.member.namespace(), this.member.id());
			this.connection.remove(LEGACY_PEERS_KEY + this.member.namespace(), this.member.id());
		}
		catch (RuntimeException ex) {
			// The entry then expires with its lifetime
		}
	}

	@Override
	public void lookUpAgain() {
		this.connection.lookUpAgain();
	}

	@Override
	public void end(String reason) {
		this.connection.end(reason);
	}

	@Override
	public Optional<String> remedyForCopy() {
		return Optional.of("on a copy of a Redis server, delete the key " + IDENTITY_KEY);
	}

}
