package io.quorumlock.spring.datasource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

import javax.sql.DataSource;

import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;

/**
 * Finds the pool's own handle beneath the wrappers of a connection. It has to read their
 * fields, because {@code unwrap} skips the handle of HikariCP.
 */
final class PoolHandles {

	private static final int MAX_OBJECTS = 200;

	private final Set<String> types;

	private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

	private final List<ReflectiveObject> found = new ArrayList<>();

	private PoolHandles(Set<String> types) {
		this.types = types;
	}

	/** Returns the object that has one of the given types, if there is exactly one. */
	static @Nullable ReflectiveObject find(Connection connection, Set<String> types) {
		PoolHandles handles = new PoolHandles(types);
		handles.visit(connection);
		return (handles.found.size() == 1) ? handles.found.get(0) : null;
	}

	private void visit(@Nullable Object object) {
		if (object == null || object instanceof DataSource || this.seen.size() >= MAX_OBJECTS
				|| !this.seen.add(object)) {
			return;
		}
		ReflectiveObject candidate = new ReflectiveObject(object);
		if (this.types.stream().anyMatch(candidate::is)) {
			this.found.add(candidate);
		}
		else if (AopUtils.isAopProxy(object)) {
			visit(AopProxyUtils.getSingletonTarget(object));
		}
		else if (Proxy.isProxyClass(object.getClass())) {
			visit(Proxy.getInvocationHandler(object));
		}
		else {
			for (Object value : ForeignField.referencesOf(object)) {
				// The handler of a proxy may leave the work to a helper
				if (value instanceof Connection || value instanceof InvocationHandler
						|| object instanceof InvocationHandler) {
					visit(value);
				}
			}
		}
	}

}
