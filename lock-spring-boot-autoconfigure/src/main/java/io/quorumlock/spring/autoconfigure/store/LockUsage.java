package io.quorumlock.spring.autoconfigure.store;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.method.AnnotatedMethods;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds out from the bean definitions whether an application can do without a store. */
public final class LockUsage {

	private static final List<Class<?>> API = List.of(LockManager.class, LeaderElection.class, Jobs.class);

	private LockUsage() {
	}

	/**
	 * Returns whether the application starts although it has no store. That requires that
	 * it lacks the client of the fallback store, which would report the missing store,
	 * and that none of its beans is known to use locks or roles.
	 */
	public static boolean runsWithoutStore(ConfigurableListableBeanFactory beans) {
		boolean hasFallback = Stream.of("io.lettuce.core.RedisClient", "io.quorumlock.redis.RedisNodes")
			.allMatch((type) -> ClassUtils.isPresent(type, beans.getBeanClassLoader()));
		return !hasFallback && Stream.of(beans.getBeanDefinitionNames()).noneMatch((name) -> usesLocks(beans, name));
	}

	/**
	 * Returns whether a test has replaced the store, with the test starter or with a mock
	 * of the lock manager.
	 */
	public static boolean isReplacedByTest(ConfigurableListableBeanFactory beans) {
		return beans.containsBean("testLocks") || beans.containsBean("lockManagerWithoutStore");
	}

	private static boolean usesLocks(ConfigurableListableBeanFactory beans, String name) {
		try {
			Class<?> type = beans.getType(name, false);
			return type != null && !type.getName().matches("io\\.quorumlock\\.spring\\..*Configuration")
					&& (asksForLocks(type) || !AnnotatedMethods.of(type, DistributedLock.class).isEmpty()
							|| !AnnotatedMethods.of(type, LeaderOnly.class).isEmpty());
		}
		catch (RuntimeException | LinkageError ex) {
			// Spring reports the broken class when it creates the bean.
			return false;
		}
	}

	/**
	 * Returns whether a field or a parameter of a class has a type of the library's API.
	 */
	private static boolean asksForLocks(Class<?> type) {
		Stream<Class<?>> parameters = Stream
			.<Executable>concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
			.flatMap((each) -> Stream.of(each.getParameterTypes()));
		boolean asks = Stream.concat(parameters, Stream.of(type.getDeclaredFields()).map(Field::getType))
			.anyMatch((each) -> API.stream().anyMatch((api) -> api.isAssignableFrom(each)));
		return asks || (type.getSuperclass() != null && asksForLocks(type.getSuperclass()));
	}

}
