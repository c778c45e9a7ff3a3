package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LockManager;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.NoNode;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.CallbackPool;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.EngineLoop;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;

/**
 * Lets a test replace the lock manager, for example with {@code @MockitoBean}. The
 * replacement happens after the conditions have been evaluated, so the beans for roles,
 * meters and endpoints are already defined and need an engine. This class gives them an
 * engine without a store.
 */
@ConditionalOnClass(name = "org.springframework.test.context.TestContext")
class ReplacedLockManager implements BeanFactoryPostProcessor {

	static final String NAME = "io.quorumlock.quorumLockManager";

	static final String WITHOUT_STORE = "io.quorumlock.lockManagerWithoutStore";

	private static final Logger logger = Loggers.get(ReplacedLockManager.class);

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		String name = BeanNames.canonical(beans, NAME);
		if (beans.containsBeanDefinition(name) && beans.getSingleton(name) instanceof LockManager replacement
				&& !(replacement instanceof QuorumLockManager) && beans instanceof BeanDefinitionRegistry registry) {
			logger
				.info("Locks: no store, because the LockManager was replaced, so methods with @LeaderOnly do not run. "
						+ "To test with locks and leaders, use @AutoConfigureTestLocks");
			beans.getBeanDefinition(name).setFallback(false);
			RootBeanDefinition engine = new RootBeanDefinition(QuorumLockManager.class,
					() -> withoutStore(beans.getBean(LockSettings.class), beans.getBean(TimeSource.class)));
			engine.setFallback(true);
			registry.registerBeanDefinition(WITHOUT_STORE, engine);
		}
	}

	private static QuorumLockManager withoutStore(LockSettings settings, TimeSource time) {
		EngineLoop thread = new EngineLoop();
		QuorumSettings any = new QuorumSettings(settings.namespace(), "test", 1, settings.longestLeaseTime(),
				Duration.ZERO, null, Duration.ofMillis(1), new ClockDrift(0, Duration.ZERO), RetrySettings.DEFAULTS,
				Duration.ZERO);
		CallbackPool callbacks = new CallbackPool(DaemonThreads.named("lock-callback"));
		QuorumLockManager manager = new QuorumLockManager(List.of(new NoNode("the LockManager was replaced", thread)),
				any, time, thread, time.entropy(), callbacks);
		QuorumLockManager.internalsOf(manager).onClose(() -> {
			thread.close();
			callbacks.shutdown();
		});
		return manager;
	}

}
