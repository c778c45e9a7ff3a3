package io.quorumlock.node.connection;

import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The credentials, the host and the port of a URI. {@link URI} itself finds none of them
 * if the host has an underscore, as the names of Docker Swarm and Compose do.
 *
 * @param rawUserInfo the credentials, still percent-encoded, or {@code null}
 * @param port the port, or -1 if the URI has none
 */
public record UriAuthority(@Nullable String rawUserInfo, String host, int port) {

	private static final Pattern PARTS = Pattern
		.compile("(?:(?<user>[^@]*)@)?(?<host>[A-Za-z0-9][\\w.-]*)(?::(?<port>\\d{1,9})?)?");

	/** Returns the authority of a URI, or {@code null} if it has no valid host. */
	public static @Nullable UriAuthority of(URI uri) {
		if (uri.getHost() != null) {
			return new UriAuthority(uri.getRawUserInfo(), uri.getHost(), uri.getPort());
		}
		Matcher parts = PARTS.matcher((uri.getRawAuthority() != null) ? uri.getRawAuthority() : "");
		if (!parts.matches() || !parts.group("host").contains("_") || parts.group("host").contains("..")) {
			return null;
		}
		String port = parts.group("port");
		return new UriAuthority(parts.group("user"), parts.group("host"), (port != null) ? Integer.parseInt(port) : -1);
	}

	public boolean hasUnderscore() {
		return this.host.contains("_");
	}

	/** Returns the host and the port, without the credentials. */
	@Override
	public String toString() {
		return (this.port >= 0) ? this.host + ":" + this.port : this.host;
	}

}
