package io.quorumlock.etcd;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;

import io.quorumlock.records.RecordStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what listens at the address of a member, if a failed request does not show
 * it. Its requests carry no password and no token.
 */
final class PortCheck {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private static final int TLS_CHECKS = 5;

	private final URI uri;

	private final EtcdSettings settings;

	private final Transport transport;

	PortCheck(URI uri, EtcdSettings settings, Transport transport) {
		this.uri = uri;
		this.settings = settings;
		this.transport = transport;
	}

	/** Explains a connection that was accepted, but has ended without a response. */
	RecordStoreException explainClosed(IOException failure) throws InterruptedException {
		// etcd just closes the connection if only one side uses TLS, as a member does
		// that is going down
		boolean isSecure = EtcdProblems.isSecure(this.uri);
		IOException overTls = findTlsFailure();
		if (isSecure ? overTls == null && answers("http") : overTls != null || answers("https")) {
			return EtcdProblems.otherScheme(this.uri);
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
				askForVersion("https");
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
		try {
			return askForVersion(scheme) == 200;
		}
		catch (IOException ex) {
			return false;
		}
	}

	private int askForVersion(String scheme) throws IOException, InterruptedException {
		URI version = URI.create(scheme + "://" + this.uri.getRawAuthority() + "/version");
		return this.transport.send(HttpRequest.newBuilder(version).timeout(TIMEOUT).build(), null)
			.statusCode();
	}

}
