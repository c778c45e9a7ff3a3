package io.quorumlock.testkit;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Free ports, below those that systems give to outgoing connections: a server that is
 * down for a while finds its port still free, and a client that tries to reach it
 * meanwhile is not connected with itself.
 */
public final class FreePorts {

	private static final int LOWEST = 10_000;

	private static final int COUNT = 22_000;

	/** Test processes that run side by side begin far apart. */
	private static final AtomicInteger next = new AtomicInteger((int) (ProcessHandle.current().pid() * 7919 % COUNT));

	private FreePorts() {
	}

	/**
	 * Finds a free port, a different one each time.
	 * @return the port
	 */
	public static int next() {
		return next(1);
	}

	/**
	 * Finds free ports in a row, different ones each time.
	 * @param count how many
	 * @return the first
	 */
	public static int next(int count) {
		for (int tries = 0; tries < COUNT; tries++) {
			int first = LOWEST + next.getAndAdd(count) % COUNT;
			if (IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
				return first;
			}
		}
		throw new IllegalStateException("No port between " + LOWEST + " and " + (LOWEST + COUNT) + " is free");
	}

	/**
	 * A free port, and another at a distance that no outgoing connection takes either.
	 */
	static int nextWithOneAbove(int distance) {
		while (true) {
			int port = next();
			int lower = (port - distance >= LOWEST) ? port - distance : port;
			if (isFree(lower) && isFree(lower + distance)) {
				return lower;
			}
		}
	}

	/**
	 * Whether nobody listens on a port.
	 * @param port the port
	 * @return {@code true} if it is free now
	 */
	public static boolean isFree(int port) {
		try (ServerSocket socket = new ServerSocket(port)) {
			return socket.isBound();
		}
		catch (IOException ex) {
			return false;
		}
	}

}
