package io.quorumlock.spring.autoconfigure;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Treats an empty value of a {@code lock} property as its default. Empty values typically
 * come from environment variables, and Spring Boot would refuse them for properties of a
 * primitive type.
 */
final class EmptyValueBindHandler extends AbstractBindHandler {

	private static final ConfigurationPropertyName LOCK = ConfigurationPropertyName.of("lock");

	EmptyValueBindHandler(BindHandler parent) {
		super(parent);
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		ConfigurationProperty property = context.getConfigurationProperty();
		boolean isEmpty = property != null && property.getName().equals(name)
				&& String.valueOf(property.getValue()).isBlank();
		Class<?> type = target.getType().resolve();
		return (isEmpty && LOCK.isAncestorOf(name) && type != null && type.isPrimitive()) ? null
				: super.onFailure(name, target, context, error);
	}

}
