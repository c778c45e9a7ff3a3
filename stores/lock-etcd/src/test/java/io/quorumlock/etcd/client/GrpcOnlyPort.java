package io.quorumlock.etcd.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocketFactory;

import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.time.DaemonThreads;

/**
 * Stands for the port that {@code --listen-client-http-urls} leaves to gRPC, because the
 * installed etcd may lack that option. Each connection goes to the gRPC server of a real
 * etcd, which greets at once. Like that server, the port closes the connection if the
 * client does not begin with HTTP/2.
 */
final class GrpcOnlyPort implements AutoCloseable {

	private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

	private final ServerSocket listener;

	private final URI uri;

	GrpcOnlyPort(EtcdServer server, ServerSocketFactory sockets, int port) throws IOException {
		this.listener = sockets.createServerSocket(port, 50, InetAddress.getLoopbackAddress());
		this.uri = URI.create(((sockets instanceof SSLServerSocketFactory) ? "https" : "http") + "://127.0.0.1:"
				+ this.listener.getLocalPort());
		DaemonThreads.thread(() -> accept(server), "grpc-only-port").start();
	}

	private void accept(EtcdServer server) {
		while (!this.listener.isClosed()) {
			try (Socket client = this.listener.accept();
					Socket grpc = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
				grpc.getOutputStream().write(PREFACE);
				byte[] header = grpc.getInputStream().readNBytes(9);
				client.getOutputStream().write(header);
				client.getOutputStream().write(grpc.getInputStream().readNBytes(header[2]));
				if (Arrays.equals(client.getInputStream().readNBytes(PREFACE.length), PREFACE)) {
					client.getInputStream().readAllBytes();
				}
			}
			catch (IOException ex) {
				// The client has gone, or the port is closed
			}
		}
	}

	URI uri() {
		return this.uri;
	}

	@Override
	public void close() throws IOException {
		this.listener.close();
	}

}
