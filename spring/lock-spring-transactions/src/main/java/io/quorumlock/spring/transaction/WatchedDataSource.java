package io.quorumlock.spring.transaction;

import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.util.Arrays;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.NativeDetector;
import org.springframework.util.ReflectionUtils;

/**
 * A {@code DataSource} whose connections pass through {@link LazyConnectionFencing}. It
 * is a proxy of the same class as its target wherever that is possible, because an
 * application may cast the target of its lazy proxy, for example to add a tenant to a
 * router.
 */
public interface WatchedDataSource extends DataSource {

	/** Returns a proxy that passes each connection of the target to a watcher. */
	static WatchedDataSource of(DataSource target, UnaryOperator<Connection> watcher) {
		ProxyFactory factory = new ProxyFactory();
		factory.setTarget(target);
		factory.addInterface(WatchedDataSource.class);
		factory.setProxyTargetClass(canBeExtended(target.getClass()));
		factory.addAdvice((MethodInterceptor) (call) -> {
			Object result = call.proceed();
			return (result instanceof Connection connection && call.getMethod().getName().equals("getConnection"))
					? watcher.apply(connection) : result;
		});
		return (WatchedDataSource) factory.getProxy(factory.isProxyTargetClass() ? target.getClass().getClassLoader()
				: WatchedDataSource.class.getClassLoader());
	}

	/**
	 * Returns whether a class can be proxied by a subclass. A final method prevents that,
	 * because it would run on the empty proxy instead of the target.
	 */
	private static boolean canBeExtended(Class<?> type) {
		return !NativeDetector.inNativeImage() && !Modifier.isFinal(type.getModifiers())
				&& Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
					.filter((method) -> method.getDeclaringClass() != Object.class)
					.mapToInt((method) -> method.getModifiers())
					.noneMatch((modifiers) -> Modifier.isFinal(modifiers) && Modifier.isPublic(modifiers)
							&& !Modifier.isStatic(modifiers));
	}

}
