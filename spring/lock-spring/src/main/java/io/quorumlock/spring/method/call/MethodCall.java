package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;

import io.quorumlock.Lease;
import io.quorumlock.spring.method.InvalidAnnotation;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;

/**
 * One call of an annotated method.
 */
public record MethodCall(MethodInvocation invocation, @Nullable Object target,
		Class<?> targetClass) implements LockedWork {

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

	@Override
	public @Nullable Object proceed(Lease lease) throws Throwable {
		return this.invocation.proceed();
	}

	@Override
	public String describe() {
		return InvalidAnnotation.describe(this.targetClass, method());
	}

}
