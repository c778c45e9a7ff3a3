package io.quorumlock.spring.method.call;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * An invocation that never runs its method. It lets an advice that runs inside the lock
 * do its first step without the lock. If the advice proceeds, it gets an exception
 * instead of a result.
 */
record DryInvocation(MethodInvocation invocation) implements MethodInvocation {

	@Override
	public Object proceed() throws ProceededException {
		throw new ProceededException();
	}

	@Override
	public Method getMethod() {
		return this.invocation.getMethod();
	}

	@Override
	public @Nullable Object[] getArguments() {
		return this.invocation.getArguments();
	}

	@Override
	public @Nullable Object getThis() {
		return this.invocation.getThis();
	}

	@Override
	public AccessibleObject getStaticPart() {
		return this.invocation.getStaticPart();
	}

	/** Says that the advice would have run the method. */
	static final class ProceededException extends Exception {

		private static final long serialVersionUID = 1L;

		ProceededException() {
			super(null, null, false, false);
		}

	}

}
