package io.quorumlock.spring.autoconfigure.aot;

import java.util.Map;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * Stops an application that was processed ahead of time if its properties ask for other
 * beans than those it was built with. It is public only for the generated code.
 */
public final class FixedSettingsCheck implements BeanFactoryPostProcessor {

	private static final Logger logger = Loggers.get(FixedSettingsCheck.class);

	private final Map<String, String> built;

	private FixedSettingsCheck(Map<String, String> built) {
		this.built = built;
	}

	/**
	 * Registers the check. It runs later, after all initializers have added their
	 * properties and before any bean can connect to a store.
	 */
	public static void register(ConfigurableListableBeanFactory beans, Map<String, String> built) {
		beans.registerSingleton("io.quorumlock.lockFixedSettingsCheck", new FixedSettingsCheck(built));
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		FixedSettings now = new FixedSettings(beans, beans.getBean("environment", Environment.class));
		now.wanted().forEach((property, wanted) -> {
			String fixed = this.built.get(property);
			if (fixed == null || fixed.equals(wanted)) {
				return;
			}
			String reason = "the application was processed ahead of time for " + fixed + ", and cannot change to "
					+ wanted + " at run time";
			String remedy = "Set '" + property + "' in the same way when the application is built and when it runs"
					+ (property.equals(FixedSettings.NODES)
							? ". The build needs to know only the kinds of store, so any address will do: "
									+ StoreTypes.load(beans.getBeanClassLoader()).examples()
							: "");
			if (!property.equals(FixedSettings.AUDIT)) {
				throw new InvalidLockPropertyException(property, now.shown(property), reason, remedy);
			}
			logger.warn("'{}' is ignored, because {}. {}", property, reason, remedy);
		});
	}

}
