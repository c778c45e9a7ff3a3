package io.quorumlock.spring.autoconfigure.legacy;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Keeps renamed properties working under their legacy names, and logs one warning that
 * lists all properties to change. It runs before the properties are bound.
 */
public final class LegacyProperties {

	private static final String NEW_SERVERS = "A new server is quarantined in the same way as a restarted "
			+ "server. In tests that start a server, set 'lock.restart-guard' to 0.";

	private static final String AUDIT_EVENTS = "Use the endpoint 'auditevents', and add it to "
			+ "'management.endpoints.web.exposure.include'.";

	/** Legacy names that still work, each with the current name. */
	static final Map<String, String> RENAMED = Map.of("lock.allow-sentinel", "lock.allow-failover");

	/** Removed properties, each with advice on what to do instead. */
	static final Map<String, String> REMOVED = Map.of("lock.bootstrap-window", NEW_SERVERS, "lock.restart-guard-strict",
			NEW_SERVERS, "management.endpoint.lockaudit.access", AUDIT_EVENTS,
			"management.endpoint.lockaudit.cache.time-to-live", AUDIT_EVENTS);

	private static final String AUDIT = "lock.audit";

	/** Applications may have set a level for this name. */
	private static final Logger logger = Loggers.get("io.quorumlock.spring.autoconfigure.LegacyProperties");

	private LegacyProperties() {
	}

	public static void apply(ConfigurableEnvironment environment) {
		Binder binder = Binder.get(environment);
		Set<String> advice = new TreeSet<>();
		Map<String, Object> values = new HashMap<>();
		RENAMED.forEach((name, replacement) -> binder.bind(name, Object.class).ifBound((value) -> {
			values.put(replacement, value);
			advice.add("'" + name + "' is deprecated: use '" + replacement + "'.");
		}));
		REMOVED.forEach((name, reason) -> binder.bind(name, Object.class)
			.ifBound((value) -> advice.add("'" + name + "' has no effect. " + reason)));
		String kind = advice.isEmpty() ? "without an effect" : "of an earlier version";
		if (binder.bind(AUDIT, Bindable.mapOf(String.class, Object.class)).isBound()
				&& !binder.bind("lock.audit.type", Object.class).isBound()) {
			advice.add("'lock.audit.*' has no effect without 'lock.audit.type'. Set it to memory, to file with a "
					+ "path in 'lock.audit.file', or to redis if the application has Spring Data Redis.");
		}
		if (!advice.isEmpty()) {
			// Added with the lowest precedence, so that the current name wins if both are
			// set.
			environment.getPropertySources().addLast(new MapPropertySource("formerLockProperties", values));
			logger.warn("Properties {} are set. {}", kind, String.join(" ", advice));
		}
	}

}
