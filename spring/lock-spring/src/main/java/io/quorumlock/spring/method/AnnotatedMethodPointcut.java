package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;

import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.util.ClassUtils;

/**
 * Matches the methods that have a given annotation. The pointcut does not read the
 * attributes, so that {@link AnnotatedMethodScanner} can report the mistakes of all beans
 * together.
 */
public final class AnnotatedMethodPointcut extends StaticMethodMatcherPointcut {

	private final Class<? extends Annotation> annotationType;

	public AnnotatedMethodPointcut(Class<? extends Annotation> annotationType, boolean classProxies) {
		this.annotationType = annotationType;
		setClassFilter((type) -> AnnotatedTypes.mayBeAnnotated(type) && !(classProxies && isFinalClass(type)));
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return AnnotationLookup.isPresent(this.annotationType, targetClass, method) || AnnotationLookup
			.isPresent(this.annotationType, targetClass, AopUtils.getMostSpecificMethod(method, targetClass));
	}

	boolean isFor(Class<? extends Annotation> type) {
		return this.annotationType == type;
	}

	// JDK proxies and lambdas are final too, but Spring can proxy them by their
	// interfaces
	static boolean isFinalClass(Class<?> type) {
		return Modifier.isFinal(type.getModifiers()) && !Proxy.isProxyClass(type) && !ClassUtils.isLambdaClass(type);
	}

}
