package io.quorumlock.etcd.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import javax.net.ssl.SSLContext;

import io.quorumlock.node.connection.UriAuthority;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for one member. Members do not share a client, because a client that
 * was refused looks the name up again on its only thread. A silent name would then stall
 * the requests to all members. This class is thread-safe.
 */
final class MemberClient implements AutoCloseable {

	private final UriAuthority member;

	private final Lookup lookup;

	private final HttpClient http;

	/**
	 * Held during a look-up, which cannot be interrupted. Other requests wait here, where
	 * they can be abandoned, so that a silent name does not collect threads.
	 */
	private final Lock lookingUp = new ReentrantLock();

	MemberClient(URI member, @Nullable SSLContext ssl, Lookup lookup) {
		this.member = Objects.requireNonNull(UriAuthority.of(member));
		this.lookup = lookup;
		HttpClient.Builder builder = HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.proxy(HttpClient.Builder.NO_PROXY)
			.executor(Runnable::run);
		if (ssl != null) {
			builder.sslContext(ssl);
		}
		this.http = builder.build();
	}

	/** Sends a request to a URI of this member, and waits for the end of the response. */
	<T> HttpResponse<T> send(URI target, HttpRequest.Builder request, HttpResponse.BodyHandler<T> body)
			throws IOException, InterruptedException {
		// The HTTP client looks the name up for each request, and finds it in the JVM's
		// cache after this
		InetAddress address = lookUp();
		if (Thread.interrupted()) {
			throw new InterruptedException();
		}
		return this.http.send(request.uri(this.member.hasUnderscore() ? at(address, target) : target).build(), body);
	}

	private InetAddress lookUp() throws IOException, InterruptedException {
		this.lookingUp.lockInterruptibly();
		try {
			return this.lookup.addressOf(this.member.host());
		}
		catch (UnknownHostException ex) {
			throw (IOException) new ConnectException().initCause(ex);
		}
		finally {
			this.lookingUp.unlock();
		}
	}

	/**
	 * Replaces a host that the HTTP client refuses. The settings allow such a host only
	 * without TLS, so no certificate is checked against the address instead of the name.
	 */
	private URI at(InetAddress address, URI target) throws IOException {
		try {
			return new URI(target.getScheme(), null, address.getHostAddress(), this.member.port(), target.getPath(),
					null, null);
		}
		catch (URISyntaxException ex) {
			throw new IOException(ex);
		}
	}

	SSLContext sslContext() {
		return this.http.sslContext();
	}

	@Override
	public void close() {
		// Unlike close(), this does not wait for requests to a member that hangs
		this.http.shutdownNow();
	}

	/** Finds the address of a host, and may block. */
	@FunctionalInterface
	interface Lookup {

		InetAddress addressOf(String host) throws UnknownHostException;

	}

}
