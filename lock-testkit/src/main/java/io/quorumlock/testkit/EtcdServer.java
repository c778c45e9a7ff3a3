package io.quorumlock.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;

/** One member of etcd on the loopback interface, from the program that is installed. */
public final class EtcdServer implements AutoCloseable {

	private final int port = FreePorts.next(2);

	private final Path data;

	private Process process;

	public EtcdServer(Path data) throws IOException {
		this.data = data;
		this.process = launch();
	}

	private Process launch() throws IOException {
		String clients = "http://127.0.0.1:" + this.port;
		Process launched = new ProcessBuilder(Lifeline
			.tie(List.of("etcd", "--data-dir", this.data.toString(), "--listen-client-urls", clients,
					"--advertise-client-urls", clients, "--listen-peer-urls", "http://127.0.0.1:" + (this.port + 1))))
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
		Await.until("etcd listens", this::listens);
		return launched;
	}

	private boolean listens() {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.port)) {
			return socket.isConnected();
		}
		catch (IOException ex) {
			return false;
		}
	}

	public int port() {
		return this.port;
	}

	/** Kills the server, and starts it again with its data. */
	public void restart() throws IOException {
		close();
		this.process = launch();
	}

	@Override
	public void close() {
		Signals.kill(this.process);
	}

}
