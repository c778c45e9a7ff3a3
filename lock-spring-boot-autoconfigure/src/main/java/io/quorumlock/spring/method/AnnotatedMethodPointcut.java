package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;

import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.util.ClassUtils;

/**
 * Matches methods that have an annotation. Does not read it: mistakes are reported for
 * all beans at once, not while the first one is created.
 */
public final class AnnotatedMethodPointcut extends StaticMethodMatcherPointcut {

	private final Class<? extends Annotation> annotationType;

	public AnnotatedMethodPointcut(Class<? extends Annotation> annotationType, boolean classProxies) {
		this.annotationType = annotationType;
		setClassFilter(
				(type) -> AnnotatedMethods.isCandidate(type, annotationType) && !(classProxies && isFinalClass(type)));
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return AnnotationLookup.isPresent(this.annotationType, targetClass, method) || AnnotationLookup
			.isPresent(this.annotationType, targetClass, AopUtils.getMostSpecificMethod(method, targetClass));
	}

	boolean isFor(Class<? extends Annotation> type) {
		return this.annotationType == type;
	}

	// Spring can proxy these final classes
	static boolean isFinalClass(Class<?> type) {
		return Modifier.isFinal(type.getModifiers()) && !Proxy.isProxyClass(type) && !ClassUtils.isLambdaClass(type);
	}

}
