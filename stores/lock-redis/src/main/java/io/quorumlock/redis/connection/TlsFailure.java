package io.quorumlock.redis.connection;

import java.security.cert.CertificateException;
import java.util.List;
import java.util.Locale;

import javax.net.ssl.SSLException;

import io.netty.handler.ssl.NotSslRecordException;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;

/**
 * Finds out which side is to blame for a failed TLS handshake. This side rejects a
 * certificate with a {@link CertificateException}, whereas the server sends one of the
 * alerts in section 6.2 of RFC 8446.
 */
final class TlsFailure {

	private static final String FAILED = "TLS handshake failed; ";

	private static final List<String> REFUSING_ALERTS = List.of("bad_certificate", "unknown_ca", "certificate_unknown",
			"certificate_expired", "certificate_revoked", "unsupported_certificate", "decrypt_error", "access_denied");

	private static final int MAX_DEPTH = 10;

	private TlsFailure() {
	}

	static NodeProblem problem(SSLException failure) {
		return new NodeProblem(Kind.TLS, reason(failure));
	}

	private static String reason(SSLException failure) {
		String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
		if (message.contains("illegal given domain name")) {
			return "Java cannot verify a certificate for a host name with an underscore; "
					+ "give the server another name, such as a network alias, and put that name into its certificate";
		}
		if (hasRejectedCertificate(failure)) {
			return FAILED + "the server's certificate must be trusted and must name its host";
		}
		if (message.contains("certificate_required")) {
			return FAILED + "the server demands a client certificate, and has got none that it trusts; put one "
					+ "into the keystore of the SSL bundle";
		}
		if (REFUSING_ALERTS.stream().anyMatch(message::contains)) {
			return FAILED + "the server has refused the client certificate; check that the certificate in the "
					+ "keystore of the SSL bundle is valid, and that the server trusts its issuer";
		}
		// TLS 1.2 has no alert of its own for a missing certificate
		if (message.contains("handshake_failure")) {
			return FAILED + "the server demands a client certificate that it trusts, or has no cipher in common with "
					+ "this JVM; check the keystore and the options of the SSL bundle";
		}
		if (failure instanceof NotSslRecordException) {
			return FAILED + "the server does not use TLS on this port; name its TLS port, or connect without TLS";
		}
		return FAILED + "check that both sides have a protocol version in common and trust each other's "
				+ "certificates, and look for the cause in the log of the server";
	}

	private static boolean hasRejectedCertificate(Throwable failure) {
		int depth = 0;
		for (Throwable cause = failure; cause != null && depth < MAX_DEPTH; cause = cause.getCause(), depth++) {
			if (cause instanceof CertificateException) {
				return true;
			}
		}
		return false;
	}

}
