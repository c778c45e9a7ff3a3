package io.quorumlock.spring.autoconfigure;

import java.util.Objects;

import io.quorumlock.spring.autoconfigure.legacy.LegacyProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Checks the {@code lock} properties: their names before they are bound, and their values
 * while they are bound.
 */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
class PropertyChecks implements EnvironmentAware, BeanFactoryPostProcessor, ConfigurationPropertiesBindHandlerAdvisor {

	private @Nullable ConfigurableEnvironment environment;

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = (ConfigurableEnvironment) environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		LegacyProperties.apply(environment());
		UnknownPropertyCheck.check(environment(), beans);
	}

	@Override
	public BindHandler apply(BindHandler handler) {
		return new EmptyValueBindHandler(new DurationUnitCheck(handler, environment()));
	}

	private ConfigurableEnvironment environment() {
		return Objects.requireNonNull(this.environment);
	}

}
