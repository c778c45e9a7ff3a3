package io.quorumlock.integration;

import java.util.List;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.redis.client.TestClient;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import org.jspecify.annotations.Nullable;

/**
 * Looks at what a node keeps, and changes it in place of waiting.
 */
final class Keyspace implements AutoCloseable {

	private static final String NAME = "n:" + InstanceSettings.NAMESPACE + "/";

	private static final String SESSION = "s:";

	private final StatefulRedisConnection<String, String> connection;

	private final RedisCommands<String, String> commands;

	private Keyspace(RedisServer server) {
		this.connection = TestClient.connect(server);
		this.commands = this.connection.sync();
	}

	static Keyspace of(RedisServer server) {
		return new Keyspace(server);
	}

	List<String> sessions() {
		return fields(SESSION);
	}

	List<String> names() {
		return fields(NAME);
	}

	private List<String> fields(String prefix) {
		return this.commands.hkeys(LeaseScript.KEY).stream().filter((field) -> field.startsWith(prefix)).toList();
	}

	boolean hasOwner(String nameField) {
		return ownerIn(this.commands.hget(LeaseScript.KEY, nameField)) != null;
	}

	@Nullable String owner(String name) {
		return ownerIn(this.commands.hget(LeaseScript.KEY, NAME + name));
	}

	private static @Nullable String ownerIn(@Nullable String value) {
		String[] fields = (value != null) ? value.split("[ \n]") : new String[0];
		return (fields.length > 3) ? fields[3] : null;
	}

	/**
	 * Returns when a majority of the servers will have ended the sessions that own a
	 * name, unless these are renewed.
	 * @return milliseconds since 1970, or zero if a majority knows no owner
	 */
	static long freeAt(RedisQuorum quorum, String name) {
		return quorum.servers().stream().mapToLong((server) -> {
			try (Keyspace keyspace = of(server)) {
				String session = keyspace.commands.hget(LeaseScript.KEY, SESSION + keyspace.owner(name));
				return (session != null) ? Long.parseLong(session.split(":", -1)[2]) : 0;
			}
		}).sorted().skip(quorum.servers().size() / 2).findFirst().orElseThrow();
	}

	/** Returns whether a session of the current incarnation owns a name. */
	boolean isHeld(String name) {
		String session = this.commands.hget(LeaseScript.KEY, SESSION + owner(name));
		return session != null
				&& this.commands.hget(LeaseScript.KEY, "node").startsWith(session.split(":", -1)[1] + " ");
	}

	/** Lets the node vote from the beginning of its incarnation on. */
	void endQuarantine() {
		this.commands.eval("""
				local node = string.gsub(redis.call('HGET', KEYS[1], 'node'), '^(%d+) %d+', '%1 %1')
				return redis.call('HSET', KEYS[1], 'node', node)""", ScriptOutputType.INTEGER, LeaseScript.KEY);
	}

	@Override
	public void close() {
		this.connection.close();

	}

}
