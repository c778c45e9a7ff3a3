package io.quorumlock.spring.autoconfigure.redis;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * The credentials and the SSL bundle for servers in {@code lock.nodes} whose URI has
 * none.
 */
record NodeDefaults(RedisLockProperties properties, @Nullable SslBundles bundles) {

	private static final String USERNAME = "lock.username";

	private static final String PASSWORD = "lock.password";

	private static final String BUNDLE = "lock.ssl.bundle";

	NodeDefaults {
		if (properties.username() != null && properties.password() == null) {
			throw new InvalidLockPropertyException(USERNAME, properties.username(), "there is no password for it",
					"Set 'lock.password', too");
		}
	}

	/**
	 * Throws an exception if one of these properties is set. Called when
	 * {@code lock.nodes} is not set, because they would then have no effect.
	 */
	static void requireNone(RedisLockProperties properties) {
		requireNone(USERNAME, properties.username());
		requireNone(PASSWORD, properties.password());
		requireNone(BUNDLE, properties.ssl().bundle());
	}

	private static void requireNone(String property, @Nullable String value) {
		if (value != null) {
			throw new InvalidLockPropertyException(property, property.equals(BUNDLE) ? value : "(set)",
					"it applies to 'lock.nodes', which is not set",
					"Set 'lock.nodes', or use the corresponding property under 'spring.data.redis' instead");
		}
	}

	/**
	 * Returns the bundle of {@code lock.ssl.bundle}, or {@code null} if it is not set.
	 */
	@Nullable SslBundle sslBundle() {
		String name = this.properties.ssl().bundle();
		return (name != null) ? sslBundle(name, BUNDLE, name) : null;
	}

	/**
	 * Returns the bundle that a property names. The value of the property is shown if the
	 * bundle does not exist, so the caller must mask any secrets in it.
	 */
	SslBundle sslBundle(String name, String property, String value) {
		SslBundles known = this.bundles;
		if (known == null || !known.getBundleNames().contains(name)) {
			throw new InvalidLockPropertyException(property, value, "there is no SSL bundle '" + name + "'",
					"Define it under 'spring.ssl.bundle'"
							+ ((known != null) ? ", or name one of " + known.getBundleNames() : ""));
		}
		return CurrentSslBundle.of(known, name);
	}

}
