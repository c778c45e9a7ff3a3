package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * A JDBC URL with the properties for its driver. Both may contain secrets.
 *
 * @param url the URL
 * @param properties the user, the password, and other properties for the driver
 */
record JdbcUrl(String url, Map<String, String> properties) {

	static final String PROPERTY = "lock.jdbc.url";

	/** Returns the value of {@code lock.jdbc.url}, or {@code null} if it is not set. */
	static @Nullable JdbcUrl of(JdbcLockProperties properties) {
		String url = properties.url();
		return StringUtils.hasText(url) ? new JdbcUrl(url.strip(), Map.of()).withLogin(properties) : null;
	}

	/** Adds the user and the password of {@code lock.jdbc}, as far as they are set. */
	JdbcUrl withLogin(JdbcLockProperties login) {
		Map<String, String> all = new HashMap<>(this.properties);
		if (StringUtils.hasLength(login.username())) {
			all.put("user", login.username());
		}
		if (StringUtils.hasLength(login.password())) {
			all.put("password", login.password());
		}
		return new JdbcUrl(this.url, all);
	}

	/** Says which database is meant, without secrets. */
	String address(String unknown) {
		return DatabaseAddress.of(this.url, unknown);
	}

	@Override
	public String toString() {
		return address("…");
	}

}
