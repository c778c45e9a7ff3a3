package io.quorumlock.spring.listener;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.leader.StoppedContainer;
import io.quorumlock.spring.method.LeasedMethod;
import org.slf4j.Logger;

/**
 * Reports the input bindings of {@code @LeaderOnly} functions that Spring Cloud Stream
 * could not make at startup, until the application adds them. Spring Cloud Stream shows
 * only a placeholder for such a binding, even after it has made it, and starting the
 * placeholder has no effect. Thread-safe.
 */
final class LateBindings {

	private static final Logger logger = Loggers.get(LateBindings.class);

	/** The methods of the bindings that may be late and were not added, by name. */
	private final Map<String, LeasedMethod> missing = new ConcurrentHashMap<>();

	/** The roles of the bindings that were missing when the application became ready. */
	private final Map<String, String> roles = new ConcurrentHashMap<>();

	private final Predicate<String> hasPlaceholder;

	LateBindings(Predicate<String> hasPlaceholder) {
		this.hasPlaceholder = hasPlaceholder;
	}

	void expect(String binding, LeasedMethod method) {
		this.missing.put(binding, method);
	}

	void added(String binding) {
		this.missing.remove(binding);
	}

	boolean isMissing(String binding) {
		return this.missing.containsKey(binding);
	}

	/** Warns of the bindings that are missing when the application is ready. */
	void report(LeaderInspection inspection) {
		this.missing.keySet().removeIf(this.hasPlaceholder.negate());
		this.missing.forEach((binding, method) -> {
			String role = inspection.roleOf(method.type(), method.method());
			this.roles.put(binding, role);
			logger.atWarn()
				.addKeyValue("role", role)
				.log("Spring Cloud Stream has not made the binding '{}' at startup, so {} gets no messages while this "
						+ "instance leads role '{}'. Check whether the broker is down. A late binding consumes only if "
						+ "an @EventListener of BindingCreatedEvent adds it to LeaderContainers, because "
						+ "BindingsLifecycleController never returns it. If your binder does not publish that event, "
						+ "set spring.cloud.stream.binding-retry-interval=0, so that the application fails to start "
						+ "instead. See the page 'Leaders and listeners' of the reference", binding, method, role);
		});
	}

	Stream<StoppedContainer> of(String role) {
		return this.missing.keySet()
			.stream()
			.filter((binding) -> role.equals(this.roles.get(binding)))
			.map((binding) -> new StoppedContainer("the binding '" + binding + "', which was not made at startup "
					+ "and has not been added to LeaderContainers since", true));
	}

}
