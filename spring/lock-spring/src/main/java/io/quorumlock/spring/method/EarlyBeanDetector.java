package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;

/**
 * Finds beans that Spring created too early to proxy them. Their annotated methods would
 * silently run without a lease. Objects that a test registers in place of a bean are
 * ignored, because Spring does not create them.
 */
public final class EarlyBeanDetector implements BeanFactoryPostProcessor, PriorityOrdered {

	private final Set<String> created = ConcurrentHashMap.newKeySet();

	private final CreatedClassTracker classes = new CreatedClassTracker();

	private volatile boolean started;

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		beanFactory.addBeanPostProcessor(this.classes);
		beanFactory.addBeanPostProcessor(new BeanPostProcessor() {

			@Override
			public Object postProcessBeforeInitialization(Object bean, String beanName) {
				if (!EarlyBeanDetector.this.started) {
					EarlyBeanDetector.this.created.add(beanName);
				}
				return bean;
			}

		});
	}

	/**
	 * Reports an annotated method if its bean has been created without the advice for the
	 * annotation.
	 */
	void check(ConfigurableListableBeanFactory beanFactory, String name, Class<?> type, Method method,
			Class<? extends Annotation> annotationType, Consumer<InvalidAnnotation> mistakes) {
		Object bean = this.created.contains(name) ? beanFactory.getSingleton(name) : null;
		if (bean != null && !(bean instanceof FactoryBean<?>) && !isAdvised(bean, annotationType)) {
			mistakes.accept(InvalidAnnotation.of(type, method,
					"bean '" + name + "' was created before it could be proxied, so @" + annotationType.getSimpleName()
							+ " would never take effect",
					"Make sure that no BeanPostProcessor, BeanFactoryPostProcessor, aspect or advisor is this bean or "
							+ "needs it: inject an ObjectProvider there, and make their @Bean methods static"));
		}
	}

	/** Returns the tracker that this class installs, to save it a bean definition. */
	CreatedClassTracker classes() {
		return this.classes;
	}

	/** Stops recording beans, because the check at startup is over. */
	void end() {
		this.started = true;
		this.created.clear();
	}

	/**
	 * Returns whether any of the proxies around a bean has, or may have, the advice for
	 * the annotation.
	 */
	public static boolean isAdvised(Object bean, Class<? extends Annotation> annotationType) {
		Object inner = bean;
		while (inner instanceof Advised advised) {
			if (Stream.of(advised.getAdvisors()).anyMatch((advisor) -> isFor(annotationType, advisor))
					|| !(advised.getTargetSource() instanceof SingletonTargetSource source)) {
				return true;
			}
			inner = source.getTarget();
		}
		// An opaque proxy does not show its advice, so assume that it has ours
		return inner instanceof SpringProxy || Proxy.isProxyClass(inner.getClass());
	}

	private static boolean isFor(Class<? extends Annotation> annotationType, Advisor advisor) {
		return advisor instanceof PointcutAdvisor each && each.getPointcut() instanceof AnnotatedMethodPointcut pointcut
				&& pointcut.isFor(annotationType);
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
