package io.quorumlock.spring.autoconfigure.etcd;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * Configuration properties for keeping locks in etcd.
 *
 * @param prefix Prefix of all keys that the library writes to etcd. It must end with a
 * slash.
 * @param username User name for etcd. Requires 'lock.etcd.password'. If not set, the
 * library does not log in.
 * @param password Password for etcd. If not set, the library does not log in.
 * @param ssl TLS for etcd.
 */
@ConfigurationProperties("lock.etcd")
public record EtcdLockProperties(@DefaultValue("quorum-lock/") String prefix, @Nullable String username,
		@Nullable String password, @DefaultValue Ssl ssl) {

	/**
	 * Treats empty values, which typically come from environment variables, as not set.
	 */
	public EtcdLockProperties {
		prefix = StringUtils.hasText(prefix) ? prefix : "quorum-lock/";
		username = StringUtils.hasText(username) ? username : null;
		password = StringUtils.hasLength(password) ? password : null;
	}

	/** Leaves out the credentials. */
	@Override
	public String toString() {
		return "EtcdLockProperties[prefix=" + this.prefix + "]";
	}

	/**
	 * TLS for etcd.
	 *
	 * @param bundle Name of the SSL bundle with the certificates for etcd. Setting it
	 * turns on TLS for all members. If not set, TLS is used only for URIs that have the
	 * scheme 'etcds', with the certificates of the JVM.
	 */
	public record Ssl(@Nullable String bundle) {
	}

}
