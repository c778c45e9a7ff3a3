package io.quorumlock.etcd;

import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.quorumlock.node.connection.UriAuthority;
import io.quorumlock.etcd.client.EtcdRequests;
import io.quorumlock.quorum.settings.QuorumSettings;
import org.jspecify.annotations.Nullable;

/**
 * The settings for the connection to one etcd cluster.
 *
 * @param members the client URLs of the members, such as {@code https://etcd-1:2379}. A
 * URL without a port gets the port 2379
 * @param prefix the beginning of all keys. It ends with a slash
 * @param username the user, or {@code null} if etcd's authentication is off
 * @param password the password of the user
 * @param ssl supplies the certificates for each new connection to an {@code https}
 * member, or {@code null} for the defaults of the JVM
 * @param timeout how long a request may take
 * @since 0.4.0
 */
public record EtcdSettings(List<URI> members, String prefix, @Nullable String username, @Nullable String password,
		@Nullable Supplier<SSLContext> ssl, Duration timeout) {

	/** The prefix of the keys, unless another prefix is set. */
	public static final String DEFAULT_PREFIX = "quorum-lock/";

	private static final int DEFAULT_PORT = 2379;

	private static final int MAX_PREFIX_LENGTH = 200;

	/**
	 * Checks the settings.
	 * @throws IllegalArgumentException if a setting is invalid
	 */
	public EtcdSettings {
		members = members.stream().map(EtcdSettings::checked).distinct().toList();
		if (members.isEmpty()) {
			throw new IllegalArgumentException("At least one member of the etcd cluster must be named");
		}
		if (!prefix.endsWith("/") || prefix.length() > MAX_PREFIX_LENGTH
				|| prefix.indexOf(EtcdRequests.SEPARATOR) >= 0) {
			throw new IllegalArgumentException(
					"The prefix for etcd must end with a slash, contain no '~', and have at most " + MAX_PREFIX_LENGTH
							+ " characters, such as '" + DEFAULT_PREFIX + "'");
		}
		if ((username == null) != (password == null)) {
			throw new IllegalArgumentException("The user name and the password for etcd must be set together");
		}
		if (timeout.isNegative() || timeout.isZero()) {
			throw new IllegalArgumentException("The timeout for etcd must be positive");
		}
	}

	/**
	 * Returns the default settings for a cluster without authentication.
	 * @param members the client URLs of the members, such as {@code http://etcd-1:2379}
	 * @return the settings
	 * @throws IllegalArgumentException if a URL is invalid
	 */
	public static EtcdSettings of(String... members) {
		return new EtcdSettings(Arrays.stream(members).map(EtcdSettings::parse).toList(), DEFAULT_PREFIX, null, null,
				null, QuorumSettings.DEFAULT_STORE_TIMEOUT);
	}

	/**
	 * Returns a copy with another prefix.
	 * @param prefix the beginning of all keys, which ends with a slash
	 * @return the copy
	 */
	public EtcdSettings withPrefix(String prefix) {
		return new EtcdSettings(this.members, prefix, this.username, this.password, this.ssl, this.timeout);
	}

	/**
	 * Returns a copy that logs in as a user.
	 * @param username the name of the user
	 * @param password the password of the user
	 * @return the copy
	 */
	public EtcdSettings withUser(String username, String password) {
		return new EtcdSettings(this.members, this.prefix, username, password, this.ssl, this.timeout);
	}

	/**
	 * Returns a copy with other certificates.
	 * @param ssl supplies the certificates for each new connection
	 * @return the copy
	 */
	public EtcdSettings withSsl(Supplier<SSLContext> ssl) {
		return new EtcdSettings(this.members, this.prefix, this.username, this.password, ssl, this.timeout);
	}

	/**
	 * Returns a copy with another timeout.
	 * @param timeout how long a request may take
	 * @return the copy
	 */
	public EtcdSettings withTimeout(Duration timeout) {
		return new EtcdSettings(this.members, this.prefix, this.username, this.password, this.ssl, timeout);
	}

	private static URI parse(String member) {
		try {
			return URI.create(member);
		}
		catch (IllegalArgumentException ex) {
			// The cause is left out because it repeats the URL, which may contain a
			// password
			throw invalidMember();
		}
	}

	private static URI checked(URI member) {
		boolean isHttp = "http".equals(member.getScheme()) || "https".equals(member.getScheme());
		UriAuthority address = UriAuthority.of(member);
		if (!isHttp || address == null || address.rawUserInfo() != null || member.getRawQuery() != null
				|| member.getRawFragment() != null || member.getRawPath().length() > 1 || address.port() > 65_535) {
			throw invalidMember();
		}
		if (address.hasUnderscore() && "https".equals(member.getScheme())) {
			throw new IllegalArgumentException("Java cannot verify a certificate for a host name with an underscore. "
					+ "Give the etcd member another name, such as a network alias, and put that name into its "
					+ "certificate");
		}
		int port = (address.port() >= 0) ? address.port() : DEFAULT_PORT;
		return URI.create(member.getScheme() + "://" + address.host() + ":" + port);
	}

	private static IllegalArgumentException invalidMember() {
		return new IllegalArgumentException("The URL of an etcd member must consist of a scheme, a host and a port, "
				+ "such as http://etcd-1:2379 or https://etcd-1:2379. Set the user, the password and the prefix "
				+ "separately");
	}

	/** Returns the settings without the password. */
	@Override
	public String toString() {
		return "EtcdSettings[members=" + this.members + ", prefix=" + this.prefix + ", username=" + this.username
				+ ", timeout=" + this.timeout + "]";
	}

}
