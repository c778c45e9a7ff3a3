package io.quorumlock.spring.transaction;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import javax.net.SocketFactory;

/**
 * Sockets for PostgreSQL's driver, which count its round trips. Several writes without a
 * read between them are one round trip.
 */
public final class CountedSockets extends SocketFactory {

	public static final AtomicLong ROUND_TRIPS = new AtomicLong();

	@Override
	public Socket createSocket() {
		AtomicBoolean hasWritten = new AtomicBoolean();
		return new Socket() {

			@Override
			public InputStream getInputStream() throws IOException {
				return new FilterInputStream(super.getInputStream()) {

					@Override
					public int read(byte[] bytes, int offset, int length) throws IOException {
						if (hasWritten.getAndSet(false)) {
							ROUND_TRIPS.incrementAndGet();
						}
						return this.in.read(bytes, offset, length);
					}

				};
			}

			@Override
			public OutputStream getOutputStream() throws IOException {
				return new FilterOutputStream(super.getOutputStream()) {

					@Override
					public void write(byte[] bytes, int offset, int length) throws IOException {
						hasWritten.set(true);
						this.out.write(bytes, offset, length);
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
	public Socket createSocket(String host, int port, InetAddress local, int localPort) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Socket createSocket(InetAddress host, int port) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
		throw new UnsupportedOperationException();
	}

}
