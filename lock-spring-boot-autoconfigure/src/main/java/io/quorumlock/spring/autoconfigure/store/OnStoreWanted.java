package io.quorumlock.spring.autoconfigure.store;

import java.util.Objects;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the {@link StoreChoice} needs the beans of the type that
 * {@link ConditionalOnStore} names.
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
		StoreChoice choice = StoreChoice.choose(beans, context.getEnvironment());
		return new ConditionOutcome(choice.needsBeansOf(own, beans),
				ConditionMessage.forCondition(ConditionalOnStore.class)
					.because("the application asks for " + StoreTypes.describe(choice.stores())));
	}

}
