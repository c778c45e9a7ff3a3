package io.quorumlock.redis.client;

import java.net.InetAddress;

import io.lettuce.core.RedisClient;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Timers;

/** Lends the thread of the connections to the tests of other packages. */
public final class TestLoop implements AutoCloseable {

	private final LockEventLoop loop = newEventLoop();

	private final RedisClient client = RedisClient.create(this.loop.clientResources());

	/** Returns an event loop with the default settings, which the caller closes. */
	static LockEventLoop newEventLoop() {
		return new LockEventLoop(InetAddress::getByName, RedisNodeSettings.defaults().handshakeTimeout());
	}

	/** Returns a client whose connections run on the thread. */
	public RedisClient client() {
		return this.client;
	}

	/** Returns timers that run on the thread. */
	public Timers timers() {
		return this.loop.timers();
	}

	@Override
	public void close() {
		this.client.shutdown();
		this.loop.close();
	}

}
