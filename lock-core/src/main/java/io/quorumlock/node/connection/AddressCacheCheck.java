package io.quorumlock.node.connection;

import java.security.Security;
import java.util.Collection;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Warns once if the JVM keeps the result of a look-up for ever. An instance could then
 * not follow a server to a new address. This class is thread-safe.
 */
public final class AddressCacheCheck {

	private static final Logger logger = Loggers.get(AddressCacheCheck.class);

	/** Matches an IP address, and the one name whose address never changes. */
	private static final Pattern FIXED = Pattern.compile("[0-9.]+|.*:.*|(?i)localhost");

	private static final AddressCacheCheck OF_THIS_JVM = new AddressCacheCheck(Security::getProperty,
			System::getProperty, logger);

	private final UnaryOperator<@Nullable String> securityProperties;

	private final UnaryOperator<@Nullable String> systemProperties;

	private final WarnOnce warning;

	AddressCacheCheck(UnaryOperator<@Nullable String> securityProperties,
			UnaryOperator<@Nullable String> systemProperties, Logger log) {
		this.securityProperties = securityProperties;
		this.systemProperties = systemProperties;
		this.warning = new WarnOnce(log);
	}

	/** Checks the settings of this JVM, if one of the hosts is a name. */
	public static void checkThisJvm(Collection<String> hosts) {
		OF_THIS_JVM.check(hosts);
	}

	void check(Collection<String> hosts) {
		String name = hosts.stream().filter((host) -> !FIXED.matcher(host).matches()).findFirst().orElse(null);
		if (name == null) {
			return;
		}
		if (isForever("ttl")) {
			this.warning.about("addresses")
				.log("This JVM caches the addresses of host names for ever. If the lock store '{}' moves to another "
						+ "address, this instance cannot reach it until it is restarted. Set the security property "
						+ "'networkaddress.cache.ttl' in the file java.security to a number of seconds, "
						+ "such as 30", name);
		}
		if (isForever("negative.ttl")) {
			this.warning.about("failures")
				.log("This JVM caches failed look-ups of host names for ever. If DNS does not know the lock store "
						+ "'{}' for a moment, this instance cannot reach it until it is restarted. Set the security "
						+ "property 'networkaddress.cache.negative.ttl' in the file java.security to a number of "
						+ "seconds, such as 10", name);
		}
	}

	/** Reads a setting as the JVM does, which prefers the security property. */
	private boolean isForever(String setting) {
		Integer seconds = number(this.securityProperties.apply("networkaddress.cache." + setting));
		if (seconds == null) {
			seconds = number(this.systemProperties.apply("sun.net.inetaddr." + setting));
		}
		return seconds != null && seconds < 0;
	}

	private static @Nullable Integer number(@Nullable String text) {
		try {
			return (text != null) ? Integer.valueOf(text) : null;
		}
		catch (NumberFormatException ex) {
			return null;
		}
	}

}
