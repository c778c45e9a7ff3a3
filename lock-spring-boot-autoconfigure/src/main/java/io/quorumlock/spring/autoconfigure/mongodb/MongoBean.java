package io.quorumlock.spring.autoconfigure.mongodb;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.boot.MovedType;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The types of beans through which an application reaches MongoDB, in the order in which
 * the library consults them. They are known by name, because each may be missing, and
 * read by reflection, because none of them offers its settings through an interface.
 */
enum MongoBean {

	FACTORY("org.springframework.data.mongodb.MongoDatabaseFactory"),

	CLIENT(MongoStoreType.DRIVER),

	REACTIVE_FACTORY("org.springframework.data.mongodb.ReactiveMongoDatabaseFactory"),

	REACTIVE_CLIENT("com.mongodb.reactivestreams.client.MongoClient"),

	TEMPLATE("org.springframework.data.mongodb.core.MongoOperations"),

	REACTIVE_TEMPLATE("org.springframework.data.mongodb.core.ReactiveMongoOperations");

	private final String type;

	MongoBean(String type) {
		this.type = type;
	}

	List<String> names(ConfigurableListableBeanFactory beans) {
		return BeanNames.ofType(beans, this.type);
	}

	/** Returns the only or the primary bean of this type, or else all of them. */
	List<?> instances(ConfigurableListableBeanFactory beans) {
		ObjectProvider<?> provider = beans
			.getBeanProvider(ClassUtils.resolveClassName(this.type, beans.getBeanClassLoader()));
		Object unique = provider.getIfUnique();
		return (unique != null) ? List.of(unique) : provider.stream().toList();
	}

	boolean isClient() {
		return this == CLIENT || this == REACTIVE_CLIENT;
	}

	/**
	 * Returns the client behind a bean, or {@code null} if the bean does not reveal it.
	 */
	@Nullable Object client(Object bean) {
		if (isClient()) {
			return target(bean);
		}
		Object factory = factory(bean);
		return Stream.of(ForeignField.MONGO_CLIENT, ForeignField.MONGO_REACTIVE_CLIENT)
			.map((field) -> field.read(factory))
			.filter(Objects::nonNull)
			.map(MongoBean::target)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Returns the default database of a factory or template. The factory is not asked for
	 * its current database, which may depend on the tenant of the calling thread.
	 */
	@Nullable String database(Object bean) {
		return (ForeignField.MONGO_DATABASE.read(factory(bean)) instanceof String name) ? name : null;
	}

	private Object factory(Object bean) {
		boolean isTemplate = this == TEMPLATE || this == REACTIVE_TEMPLATE;
		Object factory = isTemplate ? MovedType.get(target(bean), "getMongoDatabaseFactory") : null;
		return target((factory != null) ? factory : bean);
	}

	private static Object target(Object bean) {
		Object target = AopProxyUtils.getSingletonTarget(bean);
		return (target != null) ? target(target) : bean;
	}

	/** Registers what is found by name, for a native image. */
	static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			String core = "org.springframework.data.mongodb.core.";
			Stream.of(values()).forEach((bean) -> hints.reflection().registerTypeIfPresent(loader, bean.type));
			hints.reflection().registerTypeIfPresent(loader, MongoStoreType.MODULE);
			for (String type : List.of("com.mongodb.client.internal.MongoClientImpl",
					"com.mongodb.reactivestreams.client.internal.MongoClientImpl", core + "MongoTemplate",
					core + "ReactiveMongoTemplate")) {
				hints.reflection().registerTypeIfPresent(loader, type, MemberCategory.INVOKE_PUBLIC_METHODS);
			}
			registerFields(hints, loader, CLIENT, core + "MongoDatabaseFactorySupport");
			registerFields(hints, loader, REACTIVE_CLIENT, core + "SimpleReactiveMongoDatabaseFactory");
		}

		private static void registerFields(RuntimeHints hints, @Nullable ClassLoader loader, MongoBean client,
				String factory) {
			if (ClassUtils.isPresent(client.type, loader) && ClassUtils.isPresent(factory, loader)) {
				ReflectionUtils.doWithLocalFields(ClassUtils.resolveClassName(factory, loader),
						hints.reflection()::registerField);
			}
		}

	}

}
