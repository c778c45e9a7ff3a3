package io.quorumlock.spring.autoconfigure;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the properties below {@code lock} that the application reads itself: through a
 * placeholder in its configuration or in an annotation of a bean, or through
 * {@link ConfigurationProperties}. It creates no beans, but inspects the classes of all
 * of them, so it is used only when a warning is about to be logged.
 */
final class PropertyUseFinder {

	private static final Logger logger = Loggers.get(PropertyUseFinder.class);

	private static final Pattern PLACEHOLDER = Pattern.compile("(?i)\\$\\{(lock[._][\\w.-]+)");

	/** The letters of the names that are read, each with everything below it. */
	private final Set<String> used = new HashSet<>();

	private final Set<Class<?>> ofTheLibrary;

	/** Searches the application, and ignores the given properties classes. */
	PropertyUseFinder(ConfigurableEnvironment environment, ConfigurableListableBeanFactory beans,
			Set<Class<?>> ofTheLibrary) {
		this.ofTheLibrary = ofTheLibrary;
		environment.getPropertySources().forEach(this::inspectSource);
		for (String bean : beans.getBeanDefinitionNames()) {
			try {
				inspectBean(beans, bean);
			}
			catch (RuntimeException | LinkageError ex) {
				logger.debug("Cannot tell which properties the bean '{}' reads", bean, ex);
			}
		}
	}

	boolean isUsed(ConfigurationPropertyName name) {
		return name.getNumberOfElements() > 1
				&& (this.used.contains(letters(name.toString())) || isUsed(name.getParent()));
	}

	/** Reads the maps directly, because asking for a value may decrypt or fetch it. */
	private void inspectSource(PropertySource<?> source) {
		if (source instanceof CompositePropertySource composite) {
			composite.getPropertySources().forEach(this::inspectSource);
		}
		else if (source.getSource() instanceof Map<?, ?> values) {
			values.values().forEach((value) -> addPlaceholders(String.valueOf(value)));
		}
		else if (source instanceof CommandLinePropertySource<?> arguments) {
			Stream.of(arguments.getPropertyNames())
				.forEach((name) -> addPlaceholders(String.valueOf(arguments.getProperty(name))));
		}
	}

	private void inspectBean(ConfigurableListableBeanFactory beans, String bean) {
		Class<?> type = beans.getType(bean, false);
		if (type == null || this.ofTheLibrary.contains(type)) {
			return;
		}
		ConfigurationProperties bound = beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
		if (bound != null) {
			this.used.add(letters(bound.prefix()));
			// The prefix "lock" is shared, so only the fields tell what belongs to whom
			ReflectionUtils.doWithFields(type, (field) -> this.used.add(letters(bound.prefix() + field.getName())));
		}
		Class<?> declared = ClassUtils.getUserClass(type);
		ReflectionUtils.doWithFields(declared, this::inspectAnnotations);
		ReflectionUtils.doWithMethods(declared, this::inspectAnnotations, ReflectionUtils.USER_DECLARED_METHODS);
		Stream.of(declared.getDeclaredConstructors()).forEach(this::inspectAnnotations);
	}

	private void inspectAnnotations(AnnotatedElement element) {
		for (Annotation annotation : element.getDeclaredAnnotations()) {
			addPlaceholders(annotation.toString());
		}
		if (element instanceof Executable executable) {
			Stream.of(executable.getParameters()).forEach(this::inspectAnnotations);
		}
	}

	private void addPlaceholders(String text) {
		PLACEHOLDER.matcher(text).results().forEach((found) -> this.used.add(letters(found.group(1))));
	}

	private static String letters(String name) {
		return name.replaceAll("[._-]", "").toLowerCase(Locale.ROOT);
	}

}
