package io.quorumlock.spring.autoconfigure.actuate;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

import io.quorumlock.spring.actuate.ConfiguredTime;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.lock.advice.LockTimes;
import org.jspecify.annotations.Nullable;

/**
 * Finds out where each duration of an annotated method comes from, for the {@code locks}
 * endpoint. A property for the lock name takes precedence over the annotation, which
 * takes precedence over the property for all locks.
 */
record ConfiguredTimeResolver(Function<String, LockTimes> named, LockProperties properties) {

	Map<String, Map<String, Map<String, ConfiguredTime>>> of(Map<String, Map<String, LockTimes>> methods) {
		Map<String, Map<String, Map<String, ConfiguredTime>>> result = new TreeMap<>();
		methods.forEach((name, times) -> {
			Map<String, Map<String, ConfiguredTime>> each = new TreeMap<>();
			times.forEach((method, effective) -> each.put(method, of(name, effective)));
			result.put(name, each);
		});
		return result;
	}

	private Map<String, ConfiguredTime> of(String name, LockTimes effective) {
		LockTimes own = this.named.apply(name);
		String prefix = "lock.locks." + name + ".";
		Map<String, ConfiguredTime> times = new LinkedHashMap<>();
		times.put("leaseTime",
				time(prefix, "lease-time", own.leaseTime(), effective.leaseTime(), this.properties.leaseTime()));
		times.put("waitTime",
				time(prefix, "wait-time", own.waitTime(), effective.waitTime(), this.properties.waitTime()));
		times.put("maxHold", time(prefix, "max-hold", own.maxHold(), effective.maxHold(), this.properties.maxHold()));
		times.put("minHold", time(prefix, "min-hold", own.minHold(), effective.minHold(), null));
		times.put("retain", time(prefix, "retain", own.retain(), effective.retain(), null));
		return times;
	}

	private static ConfiguredTime time(String prefix, String property, @Nullable Duration own,
			@Nullable Duration effective, @Nullable Duration fallback) {
		if (own != null) {
			return new ConfiguredTime(own, prefix + property);
		}
		if (effective != null) {
			return new ConfiguredTime(effective, "@DistributedLock");
		}
		return new ConfiguredTime(fallback, (fallback != null) ? "lock." + property : "not set");
	}

}
