package io.quorumlock.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import org.jspecify.annotations.Nullable;

/**
 * The certificates for an {@link EtcdServer} with TLS, as PEM files that {@code openssl}
 * has made.
 */
public final class EtcdCertificates {

	/** The name of the certificate authority, which signs the other certificates. */
	public static final String AUTHORITY = "authority";

	/** The name of a client certificate without a common name. */
	public static final String CLIENT = "client";

	/** The name of a client certificate with a common name. */
	public static final String NAMED_CLIENT = "named-client";

	private static final String SERVER = "server";

	private final Path directory;

	/**
	 * Creates the certificates.
	 * @param directory an empty directory for the files
	 */
	public EtcdCertificates(Path directory) {
		this.directory = directory;
		create(AUTHORITY, "/CN=authority");
		create(SERVER, "/CN=server");
		create(CLIENT, "/O=locks");
		create(NAMED_CLIENT, "/CN=locks");
	}

	private void create(String name, String subject) {
		List<String> arguments = new ArrayList<>(
				List.of("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days",
						"2", "-subj", subject, "-keyout", key(name).toString(), "-out", certificate(name).toString()));
		if (!AUTHORITY.equals(name)) {
			arguments.addAll(List.of("-CA", certificate(AUTHORITY).toString(), "-CAkey", key(AUTHORITY).toString(),
					"-addext", "subjectAltName=IP:127.0.0.1", "-addext", "basicConstraints=CA:FALSE"));
		}
		EtcdServer.run(this.directory, "openssl", arguments);
	}

	public Path certificate(String name) {
		return this.directory.resolve(name + ".crt");
	}

	public Path key(String name) {
		return this.directory.resolve(name + ".key");
	}

	List<String> serverOptions() {
		return List.of("--cert-file=" + certificate(SERVER), "--key-file=" + key(SERVER), "--client-cert-auth=true",
				"--trusted-ca-file=" + certificate(AUTHORITY));
	}

	/**
	 * Returns a context that trusts the server.
	 * @param client the name of the client certificate, or {@code null} for none
	 * @return a new context
	 */
	public SSLContext context(@Nullable String client) {
		try {
			char[] password = "unused".toCharArray();
			KeyStore store = KeyStore.getInstance("JKS");
			store.load(null, null);
			store.setCertificateEntry(AUTHORITY, load(AUTHORITY));
			if (client != null) {
				store.setKeyEntry(client, loadKey(client), password, new Certificate[] { load(client) });
			}
			KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
			keys.init(store, password);
			TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
			trust.init(store);
			SSLContext context = SSLContext.getInstance("TLS");
			context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
			return context;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private Certificate load(String name) throws IOException, GeneralSecurityException {
		try (InputStream stream = Files.newInputStream(certificate(name))) {
			return CertificateFactory.getInstance("X.509").generateCertificate(stream);
		}
	}

	private PrivateKey loadKey(String name) throws IOException, GeneralSecurityException {
		byte[] encoded = Base64.getMimeDecoder()
			.decode(Files.readString(key(name)).replaceAll("-----[A-Z ]+-----", ""));
		return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
	}

}
