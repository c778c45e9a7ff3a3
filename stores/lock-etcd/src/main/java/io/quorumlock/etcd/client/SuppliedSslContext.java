package io.quorumlock.etcd.client;

import java.security.SecureRandom;
import java.util.function.Supplier;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Asks a supplier for the certificates of each new connection. An HTTP client keeps its
 * context for ever, and would otherwise never use a renewed certificate.
 */
final class SuppliedSslContext extends SSLContextSpi {

	private final Supplier<SSLContext> supplier;

	private SuppliedSslContext(Supplier<SSLContext> supplier) {
		this.supplier = supplier;
	}

	static SSLContext of(Supplier<SSLContext> supplier) {
		SSLContext first = supplier.get();
		return new SSLContext(new SuppliedSslContext(supplier), first.getProvider(), first.getProtocol()) {
		};
	}

	@Override
	protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
		throw new UnsupportedOperationException("The supplied contexts are already initialized");
	}

	@Override
	protected SSLEngine engineCreateSSLEngine() {
		return this.supplier.get().createSSLEngine();
	}

	@Override
	protected SSLEngine engineCreateSSLEngine(String host, int port) {
		return this.supplier.get().createSSLEngine(host, port);
	}

	@Override
	protected SSLParameters engineGetDefaultSSLParameters() {
		return this.supplier.get().getDefaultSSLParameters();
	}

	@Override
	protected SSLParameters engineGetSupportedSSLParameters() {
		return this.supplier.get().getSupportedSSLParameters();
	}

	@Override
	protected SSLSocketFactory engineGetSocketFactory() {
		return this.supplier.get().getSocketFactory();
	}

	@Override
	protected SSLServerSocketFactory engineGetServerSocketFactory() {
		return this.supplier.get().getServerSocketFactory();
	}

	@Override
	protected SSLSessionContext engineGetServerSessionContext() {
		return this.supplier.get().getServerSessionContext();
	}

	@Override
	protected SSLSessionContext engineGetClientSessionContext() {
		return this.supplier.get().getClientSessionContext();
	}

}
