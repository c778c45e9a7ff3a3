package io.quorumlock.spring.method.call;

import java.lang.annotation.Annotation;

import io.quorumlock.spring.method.AnnotatedMethodPointcut;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.support.DefaultPointcutAdvisor;

/**
 * The Spring AOP advisor that applies a {@link LockAspect} to all methods with a given
 * annotation.
 */
public final class LeasedMethodAdvisor extends DefaultPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	public LeasedMethodAdvisor(Class<? extends Annotation> annotationType, boolean classProxies, int order,
			MethodInterceptor advice) {
		super(new AnnotatedMethodPointcut(annotationType, classProxies), advice);
		setOrder(order);
	}

}
