package io.quorumlock.spring.listener;

import java.util.Arrays;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;

/** Wraps the objects of a messaging library in proxies. */
final class ListenerProxies {

	private ListenerProxies() {
	}

	/**
	 * Returns a proxy that passes all calls through an interceptor.
	 * @param type the class or the interface of the proxy
	 * @param others further interfaces, which the proxy has if the target has them
	 */
	static Object around(Class<?> type, Object target, MethodInterceptor interceptor, Class<?>... others) {
		ProxyFactory factory = factory(type, target);
		Arrays.stream(others).filter((other) -> other.isInstance(target)).forEach(factory::addInterface);
		factory.addAdvice(new Around(interceptor));
		return factory.getProxy(type.getClassLoader());
	}

	/** Generates the class that {@link #around} uses, for ahead-of-time processing. */
	static Class<?> proxyClass(Class<?> type) {
		ProxyFactory factory = factory(type, type);
		factory.addAdvice(new Around(MethodInvocation::proceed));
		return factory.getProxyClass(type.getClassLoader());
	}

	private static ProxyFactory factory(Class<?> type, Object target) {
		ProxyFactory factory = new ProxyFactory();
		factory.setTargetSource(new SingletonTargetSource(target) {

			@Override
			public Class<?> getTargetClass() {
				return type.isInterface() ? target.getClass() : type;
			}

		});
		if (type.isInterface()) {
			factory.addInterface(type);
		}
		else {
			factory.setProxyTargetClass(true);
		}
		return factory;
	}

	/**
	 * Gives all interceptors the same class, because Spring reuses a generated proxy
	 * class only for advice of the same class.
	 */
	private record Around(MethodInterceptor interceptor) implements MethodInterceptor {

		@Override
		public @Nullable Object invoke(MethodInvocation call) throws Throwable {
			return this.interceptor.invoke(call);
		}

	}

}
