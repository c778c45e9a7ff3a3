package io.quorumlock.spring.autoconfigure.redis;

import java.util.Objects;

import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.boot.BeanNames;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for applications whose beans have
 * the types that {@link LockConnectionDetails} and {@link LockCredentialsProvider} had in
 * version 0.1.
 */
@AutoConfiguration(before = StoreChoiceAutoConfiguration.class)
@Conditional(LegacyTypesAutoConfiguration.OnLegacyBean.class)
@Lazy
@SuppressWarnings("deprecation")
@Import(FormerBeanNames.class)
public final class LegacyTypesAutoConfiguration {

	@Bean("io.quorumlock.legacyLockConnectionDetails")
	@ConditionalOnBean(io.quorumlock.spring.autoconfigure.LockConnectionDetails.class)
	@ConditionalOnMissingBean
	LockConnectionDetails legacyLockConnectionDetails(
			io.quorumlock.spring.autoconfigure.LockConnectionDetails details) {
		return () -> details.getNodes()
			.stream()
			.map((node) -> new LockConnectionDetails.Node(node.host(), node.port(), node.database(), node.username(),
					node.password(), node.sslBundle()))
			.toList();
	}

	@Bean("io.quorumlock.legacyLockCredentialsProvider")
	@ConditionalOnBean(io.quorumlock.spring.autoconfigure.LockCredentialsProvider.class)
	@ConditionalOnMissingBean
	LockCredentialsProvider legacyLockCredentialsProvider(
			io.quorumlock.spring.autoconfigure.LockCredentialsProvider provider) {
		return (node) -> {
			var found = provider.getCredentials(new io.quorumlock.spring.autoconfigure.LockConnectionDetails.Node(
					node.host(), node.port(), node.database(), node.username(), node.password(), node.sslBundle()));
			return (found != null) ? new LockCredentialsProvider.Credentials(found.username(), found.password()) : null;
		};
	}

	/** Matches if the application has a bean of either legacy type. */
	static class OnLegacyBean implements ConfigurationCondition {

		@Override
		public ConfigurationPhase getConfigurationPhase() {
			return ConfigurationPhase.REGISTER_BEAN;
		}

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
			return BeanNames.has(beans, io.quorumlock.spring.autoconfigure.LockConnectionDetails.class)
					|| BeanNames.has(beans, io.quorumlock.spring.autoconfigure.LockCredentialsProvider.class);
		}

	}

}
