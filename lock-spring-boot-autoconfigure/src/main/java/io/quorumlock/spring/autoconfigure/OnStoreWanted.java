package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.Objects;

import io.quorumlock.spring.autoconfigure.store.StoreType;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the application asks for the type of {@link ConditionalOnStore}. The
 * fallback type also matches as long as there is no other store.
 */
class OnStoreWanted extends SpringBootCondition implements ConfigurationCondition {

	@Override
	public ConfigurationPhase getConfigurationPhase() {
		return ConfigurationPhase.REGISTER_BEAN;
	}

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
		Class<?> own = metadata.getAnnotations().get(ConditionalOnStore.class).getClass("value");
		StoreTypes types = StoreTypes.load(context.getClassLoader());
		List<StoreType> wanted = types.wanted(beans, context.getEnvironment());
		boolean hasNone = types.used(beans, context.getEnvironment()).isEmpty();
		boolean matches = types.all()
			.stream()
			.anyMatch((type) -> own.isInstance(type) && (wanted.contains(type) || (type.isFallback() && hasNone)));
		return new ConditionOutcome(matches, ConditionMessage.forCondition(ConditionalOnStore.class)
			.because("the application asks for " + StoreTypes.describe(wanted)));
	}

}
