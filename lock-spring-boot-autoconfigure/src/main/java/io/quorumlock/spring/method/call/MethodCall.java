package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;

/**
 * One call of an annotated method.
 */
public record MethodCall(MethodInvocation invocation, @Nullable Object target, Class<?> targetClass) {

	public static MethodCall of(MethodInvocation invocation) {
		Object target = invocation.getThis();
		return new MethodCall(invocation, target,
				(target != null) ? AopUtils.getTargetClass(target) : invocation.getMethod().getDeclaringClass());
	}

	public Method method() {
		return this.invocation.getMethod();
	}

	public @Nullable Object[] arguments() {
		return this.invocation.getArguments();
	}

}
