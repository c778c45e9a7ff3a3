package io.quorumlock.etcd.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;

import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.node.connection.UriAuthority;
import io.quorumlock.records.node.RecordStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what listens at the address of a member, if a failed request does not show
 * it. Its requests carry no password and no token.
 */
final class PortCheck {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private static final int TLS_CHECKS = 5;

	/** How a client begins with HTTP/2: a fixed text, and a frame without settings. */
	private static final String HTTP2_GREETING = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

	private static final int FRAME_HEADER_BYTES = 9;

	private static final int SETTINGS_FRAME = 4;

	/** Stands for the status of a request that got no response. */
	private static final int NO_STATUS = 0;

	private final URI uri;

	private final UriAuthority address;

	private final EtcdSettings settings;

	private final HttpTransport transport;

	PortCheck(URI uri, EtcdSettings settings, HttpTransport transport) {
		this.uri = uri;
		this.address = Objects.requireNonNull(UriAuthority.of(uri));
		this.settings = settings;
		this.transport = transport;
	}

	/** Explains why a port that speaks HTTP does not know the paths of the gateway. */
	RecordStoreException explainNotFound() throws InterruptedException {
		if (statusOf(this.uri.getScheme(), "/version") == 404) {
			return EtcdProblems.noMember(this.uri);
		}
		return (statusOf(this.uri.getScheme(), "/health") == 404) ? EtcdProblems.peerPort(this.uri)
				: EtcdProblems.noGateway(this.uri);
	}

	/** Explains a connection that was accepted, but has ended without a response. */
	RecordStoreException explainClosed(IOException failure) throws InterruptedException {
		// HTTP/2 is tried twice, because a member may go down or come up meanwhile
		if (speaksHttp2() && refusesHttp1() && speaksHttp2()) {
			return EtcdProblems.onlyGrpc(this.uri);
		}
		// etcd just closes the connection if only one side uses TLS, as a member does
		// that is going down
		boolean isSecure = EtcdProblems.isSecure(this.uri);
		IOException overTls = findTlsFailure();
		if (isSecure ? overTls == null && answers("http") : overTls != null || answers("https")) {
			return EtcdProblems.otherScheme(this.uri);
		}
		if (overTls == null && failure instanceof ProtocolException) {
			return EtcdProblems.malformed(failure);
		}
		return EtcdProblems.noResponse(this.uri, (overTls != null) ? overTls : failure, this.settings.timeout());
	}

	/**
	 * Returns a failure that proves that the member speaks TLS. It takes several
	 * attempts, because a reset of the connection can overtake the member's alert.
	 */
	private @Nullable IOException findTlsFailure() throws InterruptedException {
		for (int i = 0; i < TLS_CHECKS; i++) {
			try {
				get("https", "/version");
				return null;
			}
			catch (ConnectException | HttpTimeoutException ex) {
				return null;
			}
			catch (IOException ex) {
				if (EtcdProblems.comesFromTls(ex)) {
					return ex;
				}
			}
		}
		return null;
	}

	private boolean answers(String scheme) throws InterruptedException {
		return statusOf(scheme, "/version") == 200;
	}

	private boolean refusesHttp1() throws InterruptedException {
		try {
			get(this.uri.getScheme(), "/version");
			return false;
		}
		catch (ConnectException | HttpTimeoutException ex) {
			return false;
		}
		catch (IOException ex) {
			return true;
		}
	}

	/** Uses a socket, because the HTTP client cannot begin with HTTP/2 without TLS. */
	private boolean speaksHttp2() {
		try (Socket plain = new Socket(Proxy.NO_PROXY)) {
			plain.connect(new InetSocketAddress(this.address.host(), this.address.port()), (int) TIMEOUT.toMillis());
			plain.setSoTimeout((int) TIMEOUT.toMillis());
			try (Socket socket = EtcdProblems.isSecure(this.uri) ? withTls(plain) : plain) {
				socket.getOutputStream().write(HTTP2_GREETING.getBytes(StandardCharsets.US_ASCII));
				byte[] header = socket.getInputStream().readNBytes(FRAME_HEADER_BYTES);
				return header.length == FRAME_HEADER_BYTES && header[0] == 0 && header[3] == SETTINGS_FRAME;
			}
		}
		catch (IOException ex) {
			return false;
		}
	}

	private Socket withTls(Socket plain) throws IOException {
		SSLSocket secure = (SSLSocket) this.transport.secureSockets(this.uri)
			.createSocket(plain, this.address.host(), this.address.port(), true);
		SSLParameters parameters = secure.getSSLParameters();
		parameters.setApplicationProtocols(new String[] { "h2" });
		parameters.setEndpointIdentificationAlgorithm("HTTPS");
		secure.setSSLParameters(parameters);
		return secure;
	}

	private int statusOf(String scheme, String path) throws InterruptedException {
		try {
			return get(scheme, path);
		}
		catch (IOException ex) {
			return NO_STATUS;
		}
	}

	private int get(String scheme, String path) throws IOException, InterruptedException {
		URI target = URI.create(scheme + "://" + this.uri.getRawAuthority() + path);
		return this.transport.send(target, HttpRequest.newBuilder().timeout(TIMEOUT), null).statusCode();
	}

}
