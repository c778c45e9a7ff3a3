package io.quorumlock.shedlock.autoconfigure;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.BeanNames;
import net.javacrumbs.shedlock.core.LockProvider;
import org.slf4j.Logger;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Warns at startup if code takes only one lock although {@code lock.shedlock.also} is
 * set. That code would not exclude the instances of the next deployment.
 */
final class BothLocksCheck implements SmartInitializingSingleton {

	private static final Logger logger = Loggers.get(BothLocksCheck.class);

	private final ConfigurableListableBeanFactory beans;

	BothLocksCheck(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	/** Returns the names of the application's own providers, and creates no bean. */
	static List<String> formerProviders(ListableBeanFactory beans) {
		String both = BeanNames.canonical(beans, BothLocksConfiguration.PROVIDER);
		// An application may define the library's provider itself, under its former name
		List<String> own = List.of(both, "io.quorumlock.quorumLockProvider", "quorumLockProvider");
		return Stream.of(beans.getBeanNamesForType(LockProvider.class, true, false))
			.filter((name) -> !own.contains(name))
			.toList();
	}

	@Override
	public void afterSingletonsInstantiated() {
		List<String> former = formerProviders(this.beans);
		if (!this.beans.containsLocalBean(BothLocksConfiguration.PROVIDER)) {
			logger.warn(
					"'lock.shedlock.also' has no effect, because the application has {} beans of the type "
							+ "LockProvider. Keep the one LockProvider of the old instances, or remove the property",
					former.size());
			return;
		}
		for (String provider : former) {
			List<String> users = Stream.of(this.beans.getDependentBeans(provider))
				.filter((user) -> !user.equals(BeanNames.canonical(this.beans, BothLocksConfiguration.PROVIDER)))
				.toList();
			if (!users.isEmpty()) {
				logger.warn("The beans {} use '{}' directly, so they take only ShedLock's lock although "
						+ "'lock.shedlock.also' is set. Inject the provider by the type LockProvider, without a "
						+ "qualifier", users, provider);
			}
		}
	}

}
