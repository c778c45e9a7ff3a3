package io.quorumlock.spring.autoconfigure.redis;

import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for applications whose beans have
 * the types that {@link LockConnectionDetails} and {@link LockCredentialsProvider} had in
 * version 0.1.
 */
@AutoConfiguration(before = StoreChoiceAutoConfiguration.class)
@Lazy
@SuppressWarnings("deprecation")
public final class LegacyTypesAutoConfiguration {

	@Bean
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

	@Bean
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

}
