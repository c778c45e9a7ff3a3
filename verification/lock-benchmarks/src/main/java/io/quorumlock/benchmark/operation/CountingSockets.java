package io.quorumlock.benchmark.operation;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.atomic.LongAdder;

import javax.net.SocketFactory;

/**
 * Counts the bytes that PostgreSQL's driver sends and receives. The driver creates this
 * factory by its name, and connects the sockets itself.
 */
public final class CountingSockets extends SocketFactory {

	private static final LongAdder bytes = new LongAdder();

	static long bytes() {
		return bytes.sum();
	}

	@Override
	public Socket createSocket() {
		return new Socket() {

			@Override
			public InputStream getInputStream() throws IOException {
				return new FilterInputStream(super.getInputStream()) {

					@Override
					public int read(byte[] buffer, int offset, int length) throws IOException {
						int count = this.in.read(buffer, offset, length);
						bytes.add(Math.max(0, count));
						return count;
					}

				};
			}

			@Override
			public OutputStream getOutputStream() throws IOException {
				return new FilterOutputStream(super.getOutputStream()) {

					@Override
					public void write(byte[] buffer, int offset, int length) throws IOException {
						bytes.add(length);
						this.out.write(buffer, offset, length);
					}

				};
			}

		};
	}

	@Override
	public Socket createSocket(String host, int port) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Socket createSocket(InetAddress host, int port) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Socket createSocket(InetAddress address, int port, InetAddress localAddress, int localPort) {
		throw new UnsupportedOperationException();
	}

}
