package io.quorumlock.spring.autoconfigure;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.method.AnnotatedBeans;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.EarlyBeanDetector;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.method.ListenerKind;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.framework.autoproxy.InfrastructureAdvisorAutoProxyCreator;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Warns of annotated methods in child and parent contexts that do not get what they ask
 * for. Spring applies advice per context, and passes events only from child to parent.
 * <p>
 * The library does not add its advice to another context. It learns of most children only
 * when their beans exist, and a new proxy could keep an application from starting.
 */
final class ContextHierarchyCheck {

	private static final String MANAGER = "org.springframework.transaction.PlatformTransactionManager";

	private static final Logger logger = Loggers.get(ContextHierarchyCheck.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/** Checks a context that has just been refreshed, or else its ancestors. */
	void checkFamilyOf(ApplicationContext context) {
		ApplicationContext parent = context.getParent();
		if (parent == null) {
			return;
		}
		if (parent.containsBean(StartupChecks.NAME)) {
			check(context);
			return;
		}
		for (ApplicationContext ancestor = parent; ancestor != null; ancestor = ancestor.getParent()) {
			check(ancestor);
			if (ancestor instanceof ConfigurableApplicationContext configurable && configurable.isActive()) {
				checkTransactions(configurable.getBeanFactory());
			}
		}
	}

	private void check(ApplicationContext context) {
		if (context instanceof ConfigurableApplicationContext configurable && configurable.isActive()) {
			ConfigurableListableBeanFactory beans = configurable.getBeanFactory();
			AnnotatedBeans annotated = AnnotatedBeans.createdIn(beans, false);
			for (String bean : annotated.names()) {
				annotated.methodsOf(bean).forEach((method) -> check(beans, bean, method));
			}
		}
	}

	private void check(ConfigurableListableBeanFactory beans, String bean, LeasedMethod method) {
		try {
			String warning = warning(beans, bean, method);
			if (warning != null) {
				warn(warning);
			}
			else {
				checkTransactions(beans);
			}
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Cannot read {}, so it is not checked", method.method(), ex);
		}
	}

	/** The library listens only to the transaction managers of its own contexts. */
	private void checkTransactions(ConfigurableListableBeanFactory beans) {
		ClassLoader loader = beans.getBeanClassLoader();
		if (!beans.containsLocalBean(StartupChecks.NAME) && ClassUtils.isPresent(MANAGER, loader)) {
			for (String bean : beans.getBeanNamesForType(ClassUtils.resolveClassName(MANAGER, loader), true, false)) {
				warn("The transactions of bean '" + bean + "' are not fenced, and can commit after their lock is lost, "
						+ "because the library is not configured in the application context of that bean. Move the "
						+ "transaction manager to the context that has the auto-configuration");
			}
		}
	}

	private void warn(String warning) {
		this.warnOnce.about(warning).log(warning);
	}

	private static @Nullable String warning(ConfigurableListableBeanFactory beans, String bean, LeasedMethod method) {
		LeaderOnly leader = AnnotationLookup.find(LeaderOnly.class, method.type(), method.method());
		boolean needsLifecycle = leader != null || !TaskOwners.annotations(method.method()).isEmpty();
		boolean isConfigured = beans.containsLocalBean(StartupChecks.NAME);
		if (!isConfigured && !inheritsAdvice(beans, bean, method)) {
			boolean canImport = !needsLifecycle && beans.containsBean(StartupChecks.NAME);
			return method + " runs WITHOUT its lock or role, because the library is not configured in the application "
					+ "context of its bean. Move the bean to the context that has the auto-configuration"
					+ (canImport ? ", or add @ImportAutoConfiguration(LockAutoConfiguration.class) to the child context"
							: "");
		}
		// Only a context that SpringApplication runs is told that it is ready
		if (needsLifecycle && !(isConfigured && beans.containsLocalBean("springApplicationArguments"))) {
			return method + " is in a child context where the library does not start jobs and campaigns, so it may "
					+ "run too often or never. Move the bean to the parent context";
		}
		if (leader != null && !BeanNames.hasLocal(beans, LeaderElection.class)
				&& (leader.runOnGrant() || ListenerKind.of(method.type(), method.method()) == ListenerKind.MANAGED)) {
			return method + " is in a child context, which is not told when this instance becomes the leader, so it "
					+ "may never run. Move the bean to the parent context";
		}
		return null;
	}

	/**
	 * A child with {@code @EnableAspectJAutoProxy} applies the advisors of its parent.
	 */
	private static boolean inheritsAdvice(ConfigurableListableBeanFactory beans, String name, LeasedMethod method) {
		Object bean = beans.getSingleton(name);
		if (bean != null && !(bean instanceof FactoryBean<?>)) {
			return EarlyBeanDetector.isAdvised(bean, method.annotationType());
		}
		Object creator = beans.getSingleton(AopConfigUtils.AUTO_PROXY_CREATOR_BEAN_NAME);
		return beans.containsBean(StartupChecks.NAME) && creator != null
				&& !(creator instanceof InfrastructureAdvisorAutoProxyCreator);
	}

}
