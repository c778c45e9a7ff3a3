package io.quorumlock.redis;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.StaticCredentialsProvider;

/**
 * The address of a Redis server that votes, and how to log in there.
 *
 * @param name the name of the node in logs, metrics and exceptions, without credentials
 * @param uris where the server is, with the credentials for it. One URI, or those of
 * several members of a Redis Cluster, which know which of them has the locks
 * @param sslOptions the certificates, used if the URI asks for TLS
 */
public record RedisAddress(String name, List<RedisURI> uris, SslOptions sslOptions) {

	/**
	 * Checks the address.
	 * @throws IllegalArgumentException if there is no URI, or one without a host
	 */
	public RedisAddress {
		uris = List.copyOf(uris);
		if (uris.isEmpty()) {
			throw new IllegalArgumentException("Node '" + name + "' has no URI");
		}
		for (RedisURI uri : uris) {
			if (uri.getSentinels().isEmpty() && uri.getHost() == null && uri.getSocket() == null) {
				throw new IllegalArgumentException("The URI of node '" + name + "' has no host");
			}
		}
	}

	/**
	 * The address of one server, which is named after its host and port.
	 * @param uri the URI, such as {@code redis://user:password@redis-1:6379}
	 * @return the address
	 * @throws IllegalArgumentException if this is not the URI of a Redis server
	 */
	public static RedisAddress of(String uri) {
		RedisURI parsed = RedisURI.create(uri);
		String credentials = URI.create(uri).getRawUserInfo();
		if (credentials != null && credentials.matches("(?i)[^:]*%3A.*")) {
			// Lettuce decodes before it looks for the colon
			List<String> parts = Stream.of(credentials.split(":", 2))
				.map((part) -> URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8))
				.toList();
			parsed.setCredentialsProvider(new StaticCredentialsProvider((parts.size() > 1) ? parts.get(0) : null,
					parts.get(parts.size() - 1).toCharArray()));
		}
		String name = (parsed.getHost() != null) ? parsed.getHost() + ":" + parsed.getPort()
				: Objects.toString(parsed.getSocket(), parsed.getSentinelMasterId());
		return of(name, parsed);
	}

	/**
	 * The address of one server.
	 * @param name the name of the node, without credentials
	 * @param uris where the server is, with the credentials for it
	 * @return the address
	 */
	public static RedisAddress of(String name, RedisURI... uris) {
		return new RedisAddress(name, List.of(uris), SslOptions.create());
	}

	/**
	 * Whether the server may be another one with each connection.
	 * @return {@code true} for Sentinels, which are asked for the master, and for several
	 * members of a Redis Cluster
	 */
	boolean mayChange() {
		return this.uris.size() > 1 || !this.uris.get(0).getSentinels().isEmpty();
	}

	/**
	 * The same address with other certificates.
	 * @param sslOptions the certificates
	 * @return the address
	 */
	public RedisAddress withSslOptions(SslOptions sslOptions) {
		return new RedisAddress(this.name, this.uris, sslOptions);
	}

	/**
	 * The name, without the credentials.
	 */
	@Override
	public String toString() {
		return this.name;
	}

}
