package io.quorumlock.benchmark.sidebyside;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;

/**
 * Lets the JVMs of several contestants run their iterations in turns, first come first
 * served. Each JVM then has to warm up only once for all its rounds. A JVM connects
 * before an iteration, waits for one byte, and disconnects when the iteration is over.
 */
public final class Turns implements AutoCloseable {

	private static final String PORT = "sidebyside.turns";

	private final ServerSocket server;

	Turns() {
		try {
			this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		new Thread(this::grant, "turns").start();
	}

	private void grant() {
		while (!this.server.isClosed()) {
			try (Socket next = this.server.accept()) {
				next.getOutputStream().write(0);
				next.getInputStream().read();
			}
			catch (IOException ex) {
				// That JVM has ended, or all have
			}
		}
	}

	/** The option by which a JVM with a {@link Taker} finds these turns. */
	String jvmOption() {
		return "-D" + PORT + "=" + this.server.getLocalPort();
	}

	@Override
	public void close() {
		try {
			this.server.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Waits for its turn before JMH starts the threads of an iteration. */
	public static final class Taker implements InternalProfiler {

		private @Nullable Socket turn;

		@Override
		public String getDescription() {
			return "Takes turns with the other contestants";
		}

		@Override
		public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
			try {
				this.turn = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(System.getProperty(PORT)));
				this.turn.getInputStream().read();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		@Override
		@SuppressWarnings("rawtypes")
		public Collection<? extends Result> afterIteration(BenchmarkParams benchmark, IterationParams iteration,
				IterationResult result) {
			try {
				if (this.turn != null) {
					this.turn.close();
				}
				return List.of();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
