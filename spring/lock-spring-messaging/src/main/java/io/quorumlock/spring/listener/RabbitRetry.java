package io.quorumlock.spring.listener;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * Keeps a retry interceptor from passing a message to its {@code MessageRecoverer}
 * because the role is gone or the call was aborted. The interceptor recovers from every
 * kind of exception, so such an attempt has to look like a success to it. All other
 * advice still sees the exception, because a transaction must roll back.
 */
record RabbitRetry(MethodInterceptor retry) implements MethodInterceptor {

	private static final String CALL = RabbitRetry.class.getName();

	/**
	 * Guards an advice if it retries. The classes of these interceptors differ between
	 * the supported versions.
	 */
	static Advice guard(Advice advice) {
		for (Class<?> type = advice.getClass(); type != null; type = type.getSuperclass()) {
			if (type.getName().endsWith("RetryOperationsInterceptor") && advice instanceof MethodInterceptor retry) {
				return new RabbitRetry(retry);
			}
		}
		// The two libraries have no other advice than their retries
		String name = advice.getClass().getName();
		if (name.startsWith("org.springframework.amqp.") || name.startsWith("org.springframework.retry.")) {
			IncompatibleLibraryWarning.warn(
					"A @LeaderOnly listener may give a message up when the leader loses its role",
					"its advice " + name + " is not a known kind of retry");
		}
		return advice;
	}

	/** Sets the call to which all attempts of a delivery belong. */
	static void setCall(MethodInvocation delivery, RabbitCall call) {
		((ProxyMethodInvocation) delivery).setUserAttribute(CALL, call);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		if (!(invocation instanceof ProxyMethodInvocation delivery)
				|| !(delivery.getUserAttribute(CALL) instanceof RabbitCall call)) {
			return this.retry.invoke(invocation);
		}
		Object result = this.retry.invoke(new Attempt(delivery, call));
		call.ensureCounts();
		return result;
	}

	private record Attempt(ProxyMethodInvocation delivery, RabbitCall call) implements ProxyMethodInvocation {

		@Override
		public @Nullable Object proceed() throws Throwable {
			try {
				return this.call.counts() ? this.delivery.invocableClone().proceed() : null;
			}
			catch (Exception ex) {
				if (this.call.counts()) {
					throw ex;
				}
				return null;
			}
		}

		@Override
		public MethodInvocation invocableClone() {
			return this;
		}

		@Override
		public MethodInvocation invocableClone(@Nullable Object... arguments) {
			return new Attempt((ProxyMethodInvocation) this.delivery.invocableClone(arguments), this.call);
		}

		@Override
		public Method getMethod() {
			return this.delivery.getMethod();
		}

		@Override
		public @Nullable Object[] getArguments() {
			return this.delivery.getArguments();
		}

		@Override
		public void setArguments(@Nullable Object... arguments) {
			this.delivery.setArguments(arguments);
		}

		@Override
		public @Nullable Object getThis() {
			return this.delivery.getThis();
		}

		@Override
		public AccessibleObject getStaticPart() {
			return this.delivery.getStaticPart();
		}

		@Override
		public Object getProxy() {
			return this.delivery.getProxy();
		}

		@Override
		public void setUserAttribute(String key, @Nullable Object value) {
			this.delivery.setUserAttribute(key, value);
		}

		@Override
		public @Nullable Object getUserAttribute(String key) {
			return this.delivery.getUserAttribute(key);
		}

	}

}
