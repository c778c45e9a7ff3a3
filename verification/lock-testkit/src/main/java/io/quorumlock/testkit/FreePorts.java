package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Free ports, below those that systems give to outgoing connections: a server that is
 * down for a while finds its port still free, and a client that tries to reach it
 * meanwhile is not connected with itself.
 * <p>
 * A server needs some time before it listens. Each port is therefore reserved until this
 * JVM ends, so that a test in another JVM does not get the same port in the meantime.
 */
public final class FreePorts {

	private static final int LOWEST = 10_000;

	private static final int COUNT = 22_000;

	/** Test processes that run side by side begin far apart. */
	private static final AtomicInteger next = new AtomicInteger((int) (ProcessHandle.current().pid() * 7919 % COUNT));

	/** An empty file, in which a lock on a position reserves the port of that number. */
	private static final FileChannel reservations = openReservations();

	private FreePorts() {
	}

	private static FileChannel openReservations() {
		Path file = Path.of(System.getProperty("java.io.tmpdir"),
				"quorum-lock-ports-" + System.getProperty("user.name"));
		try {
			return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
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
			if (IntStream.range(first, first + count).allMatch(FreePorts::take)) {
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
			if (take(lower) && take(lower + distance)) {
				return lower;
			}
		}
	}

	/** Reserves a port, and returns whether this JVM may use it. */
	static boolean take(int port) {
		return reserve(port) && isFree(port);
	}

	private static boolean reserve(int port) {
		try {
			return reservations.tryLock(port, 1, false) != null;
		}
		catch (OverlappingFileLockException ex) {
			// This JVM has reserved the port before
			return true;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean isFree(int port) {
		try (ServerSocket socket = new ServerSocket(port)) {
			return socket.isBound();
		}
		catch (IOException ex) {
			return false;
		}
	}

}
