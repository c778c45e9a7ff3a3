package io.quorumlock.mongodb.store;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** Stands in front of a real server, and hides one field of its answers. */
final class FieldHidingProxy implements AutoCloseable {

	private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

	FieldHidingProxy(int serverPort, String field) throws IOException {
		// Another name of the same length leaves the sizes in a message as they are
		UnaryOperator<String> hide = (message) -> message.replace(field + "\0", "x".repeat(field.length()) + "\0");
		inBackground(() -> {
			while (true) {
				Socket client = this.listener.accept();
				Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
				inBackground(() -> copy(client, server, UnaryOperator.identity()));
				inBackground(() -> copy(server, client, hide));
			}
		});
	}

	private static void copy(Socket from, Socket to, UnaryOperator<String> change) throws IOException {
		try (from; to) {
			DataInputStream in = new DataInputStream(from.getInputStream());
			while (true) {
				int header = in.readInt();
				byte[] message = ByteBuffer.allocate(Integer.reverseBytes(header)).putInt(header).array();
				in.readFully(message, Integer.BYTES, message.length - Integer.BYTES);
				to.getOutputStream()
					.write(change.apply(new String(message, StandardCharsets.ISO_8859_1))
						.getBytes(StandardCharsets.ISO_8859_1));
			}
		}
	}

	private static void inBackground(Work work) {
		Thread thread = new Thread(() -> {
			try {
				work.run();
			}
			catch (IOException ex) {
				// One side has closed its socket
			}
		}, "field-hiding-proxy");
		thread.setDaemon(true);
		thread.start();
	}

	String uri() {
		return "mongodb://127.0.0.1:" + this.listener.getLocalPort();
	}

	@Override
	public void close() throws IOException {
		this.listener.close();
	}

	private interface Work {

		void run() throws IOException;

	}

}
