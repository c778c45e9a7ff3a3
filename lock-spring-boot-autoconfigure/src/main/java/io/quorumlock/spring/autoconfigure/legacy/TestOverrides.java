package io.quorumlock.spring.autoconfigure.legacy;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The beans that the running test overrides, for example with {@code @MockitoBean}. There
 * are none outside of a test.
 */
final class TestOverrides {

	private static final String OVERRIDES = "org.springframework.test.context.bean.override."
			+ "internalBeanOverridePostProcessor";

	/** Applies {@code @MockBean} and {@code @SpyBean}, which only Spring Boot 3.5 has. */
	private static final String MOCK_BEANS = "org.springframework.boot.test.mock.mockito.MockitoPostProcessor";

	private final List<Target> targets;

	/** The descriptions of the mocks of Spring Boot 3.5, which have no public getters. */
	private final List<String> mockBeans;

	TestOverrides(ConfigurableListableBeanFactory beans) {
		Object processor = beans.getSingleton(OVERRIDES);
		Set<?> handlers = (processor != null) ? ForeignField.TEST_OVERRIDES.read(processor, Set.class) : null;
		this.targets = (handlers != null) ? handlers.stream().map(Target::of).toList() : List.of();
		this.mockBeans = !beans.containsBeanDefinition(MOCK_BEANS) ? List.of()
				: beans.getBeanDefinition(MOCK_BEANS)
					.getConstructorArgumentValues()
					.getIndexedArgumentValues()
					.values()
					.stream()
					.map((argument) -> String.valueOf(argument.getValue()))
					.toList();
	}

	/** Returns whether an override asks for a bean of this type by this name. */
	boolean replace(String name, Class<?> type) {
		return this.mockBeans.stream().anyMatch((mocks) -> mocks.contains("name = '" + name + "'"))
				|| this.targets.stream()
					.anyMatch((target) -> name.equals((target.name() != null) ? target.name() : target.field())
							&& target.type().isAssignableFrom(type));
	}

	/** Returns whether an override of any type has this name. */
	boolean use(String name) {
		return this.targets.stream().anyMatch((target) -> name.equals(target.name()));
	}

	private record Target(@Nullable String name, @Nullable String field, Class<?> type) {

		/** Reads a {@code BeanOverrideHandler}, on which this module does not depend. */
		static Target of(Object handler) {
			ResolvableType type = (ResolvableType) Objects.requireNonNull(get(handler, "getBeanType"));
			return new Target((String) get(handler, "getBeanName"),
					(get(handler, "getField") instanceof Field field) ? field.getName() : null, type.toClass());
		}

		private static @Nullable Object get(Object handler, String getter) {
			return ReflectionUtils.invokeMethod(ClassUtils.getMethod(handler.getClass(), getter), handler);
		}

	}

}
