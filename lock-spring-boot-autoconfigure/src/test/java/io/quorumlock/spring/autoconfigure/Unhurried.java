package io.quorumlock.spring.autoconfigure;

import java.util.HashMap;
import java.util.Map;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.TestTimeouts;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Makes an application independent of the speed of the machine. It gets long leases and
 * timeouts, except where the test sets a property itself. Its start also waits until all
 * nodes vote, because the library gives up waiting for a connection after a few seconds.
 */
public final class Unhurried implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	/**
	 * Returns an initializer that only sets the long times, for tests in which some node
	 * does not vote at the start.
	 */
	public static ApplicationContextInitializer<ConfigurableApplicationContext> withoutWaitingForNodes() {
		return (context) -> addLongTimes(context.getEnvironment());
	}

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		addLongTimes(context.getEnvironment());
		context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				if (bean instanceof QuorumLockManager locks) {
					Voters.awaitAll(locks);
				}
				return bean;
			}

		});
	}

	private static void addLongTimes(ConfigurableEnvironment environment) {
		Map<String, Object> times = new HashMap<>(TestTimeouts.propertyMap());
		times.put("lock.leader.drain-timeout", TestTimeouts.LIMIT.toString());
		// The library warns unless this is longer than the drain timeout
		times.put("spring.lifecycle.timeout-per-shutdown-phase", TestTimeouts.LIMIT.multipliedBy(2).toString());
		times.keySet().removeIf(environment::containsProperty);
		environment.getPropertySources().addLast(new MapPropertySource("unhurried", times));
	}

}
