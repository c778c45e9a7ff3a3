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
import io.quorumlock.node.connection.UriAuthority;

/**
 * The address of a Redis server that keeps locks, with the credentials and certificates
 * for it.
 *
 * @param name the name of the server in logs, metrics and exceptions. It must not contain
 * credentials
 * @param uris the URI of the server, including its credentials. For a Redis Cluster, list
 * several members, which redirect to the member that has the locks
 * @param sslOptions the certificates, which are used if the URI asks for TLS
 */
public record RedisAddress(String name, List<RedisURI> uris, SslOptions sslOptions) {

	/**
	 * Creates an address.
	 * @throws IllegalArgumentException if there is no URI, or if a URI has no host
	 */
	public RedisAddress {
		uris = List.copyOf(uris);
		if (uris.isEmpty()) {
			throw new IllegalArgumentException("The Redis address '" + name + "' has no URI: pass at least one");
		}
		for (RedisURI uri : uris) {
			if (uri.getSentinels().isEmpty() && uri.getHost() == null && uri.getSocket() == null) {
				throw new IllegalArgumentException(
						"The URI of the Redis address '" + name + "' has no host: write it as redis://host:6379");
			}
		}
	}

	/**
	 * Parses the URI of a server. The address is named after the host and the port.
	 * @param uri the URI, such as {@code redis://user:password@redis-1:6379}
	 * @return the address
	 * @throws IllegalArgumentException if the string is not the URI of a Redis server
	 */
	public static RedisAddress of(String uri) {
		RedisURI parsed = RedisURI.create(uri);
		UriAuthority authority = UriAuthority.of(URI.create(uri));
		if (authority != null && authority.hasUnderscore() && parsed.getHost() != null) {
			// Lettuce takes the port for a part of such a host
			parsed.setHost(authority.host());
			parsed.setPort((authority.port() > 0) ? authority.port() : RedisURI.DEFAULT_REDIS_PORT);
		}
		String credentials = (authority != null) ? authority.rawUserInfo() : null;
		if (credentials != null && credentials.matches("(?i)[^:]*%3A.*")) {
			// Lettuce decodes the credentials before it splits them, and so would mistake
			// an encoded colon for the separator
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
	 * Creates an address with the given name.
	 * @param name the name of the server, without credentials
	 * @param uris the URI of the server including its credentials, or the URIs of several
	 * members of a Redis Cluster
	 * @return the address
	 */
	public static RedisAddress of(String name, RedisURI... uris) {
		return new RedisAddress(name, List.of(uris), SslOptions.create());
	}

	/**
	 * Returns a copy of this address with the given certificates.
	 * @param sslOptions the certificates
	 * @return a new address
	 */
	public RedisAddress withSslOptions(SslOptions sslOptions) {
		return new RedisAddress(this.name, this.uris, sslOptions);
	}

	/** Returns the name, which contains no credentials. */
	@Override
	public String toString() {
		return this.name;
	}

}
