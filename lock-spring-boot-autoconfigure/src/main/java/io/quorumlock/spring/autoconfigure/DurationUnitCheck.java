package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.Objects;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.lock.advice.LockTimes;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.env.Environment;

/**
 * Refuses durations without a unit in {@link LockProperties}, which Spring Boot would
 * read as milliseconds. It also explains how to write a duration that cannot be parsed.
 */
final class DurationUnitCheck extends AbstractBindHandler {

	private final Environment environment;

	private boolean isLockProperties;

	DurationUnitCheck(BindHandler parent, Environment environment) {
		super(parent);
		this.environment = environment;
	}

	@Override
	public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
		this.isLockProperties |= target.getType().resolve() == LockProperties.class;
		return super.onStart(name, target, context);
	}

	@Override
	public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Object result) {
		ConfigurationProperty property = context.getConfigurationProperty();
		if (this.isLockProperties && result instanceof Duration && property != null) {
			check(name, property.getValue());
		}
		return super.onSuccess(name, target, context, result);
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		ConfigurationProperty property = context.getConfigurationProperty();
		if (this.isLockProperties && property != null && target.getType().resolve() == Duration.class
				&& error instanceof ConversionFailedException) {
			String text = text(property.getValue());
			throw new InvalidLockPropertyException(name.toString(), text, "that is not a duration",
					Objects.requireNonNullElse(LockTimes.remedy(text), "Write a duration such as '30s' or '500ms'"));
		}
		return super.onFailure(name, target, context, error);
	}

	private String text(@Nullable Object value) {
		return this.environment.resolvePlaceholders(String.valueOf(value));
	}

	private void check(ConfigurationPropertyName name, @Nullable Object value) {
		String text = text(value).trim();
		if (LockTimes.lacksUnit(text)) {
			throw new InvalidLockPropertyException(name.toString(), text, "it has no unit",
					"Write '" + text + "s' or '" + text + "ms'");
		}
	}

}
