package io.quorumlock.spring.boot;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The types that have the same methods in Spring Boot 3.5 and 4, but different names. The
 * library uses them only through reflection, so that none of its classes has to exist
 * once per version.
 */
public enum MovedType {

	HEALTH("actuate.health.Health", "health.contributor.Health"),

	HEALTH_INDICATOR("actuate.health.HealthIndicator", "health.contributor.HealthIndicator"),

	MONGO_CONNECTION_DETAILS("autoconfigure.mongo.MongoConnectionDetails",
			"mongodb.autoconfigure.MongoConnectionDetails"),

	MONGO_PROPERTIES("autoconfigure.mongo.MongoProperties", "mongodb.autoconfigure.MongoProperties"),

	REDIS_CONNECTION_DETAILS("autoconfigure.data.redis.RedisConnectionDetails",
			"data.redis.autoconfigure.DataRedisConnectionDetails");

	private final String inBoot3;

	private final String inBoot4;

	MovedType(String inBoot3, String inBoot4) {
		this.inBoot3 = "org.springframework.boot." + inBoot3;
		this.inBoot4 = "org.springframework.boot." + inBoot4;
	}

	public Optional<Class<?>> find(@Nullable ClassLoader loader) {
		return Stream.of(this.inBoot4, this.inBoot3)
			.filter((name) -> ClassUtils.isPresent(name, loader))
			.findFirst()
			.map((name) -> ClassUtils.resolveClassName(name, loader));
	}

	/**
	 * Calls a getter by name. Returns {@code null} if the getter does, or if this version
	 * of the type has no such getter. Interfaces are asked first, because a native image
	 * has hints for them, but not for each implementation.
	 */
	public static @Nullable Object get(Object target, String getter) {
		Method method = Stream.concat(Stream.of(ClassUtils.getAllInterfaces(target)), Stream.of(target.getClass()))
			.flatMap((type) -> Stream.ofNullable(ClassUtils.getMethodIfAvailable(type, getter)))
			.findFirst()
			.orElse(null);
		if (method == null) {
			return null;
		}
		ReflectionUtils.makeAccessible(method);
		return ReflectionUtils.invokeMethod(method, target);
	}

}
