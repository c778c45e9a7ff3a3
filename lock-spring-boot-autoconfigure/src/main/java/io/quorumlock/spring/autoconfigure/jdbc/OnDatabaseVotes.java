package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;
import java.util.Objects;

import io.quorumlock.spring.autoconfigure.node.DatabaseNode;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if {@code lock.nodes} names the database, or if it is not set and the
 * application has no Redis.
 */
class OnDatabaseVotes extends SpringBootCondition implements ConfigurationCondition {

	private static final List<String> REDIS = List.of("io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails",
			"io.quorumlock.spring.autoconfigure.redis.LockNodeConnectionDetails",
			"org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails",
			"org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails");

	@Override
	public ConfigurationPhase getConfigurationPhase() {
		return ConfigurationPhase.REGISTER_BEAN;
	}

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConditionMessage.Builder message = ConditionMessage.forCondition("Locks in the database");
		List<String> nodes = nodes(context);
		if (nodes != null) {
			return new ConditionOutcome(nodes.contains(DatabaseNode.NAME), message.because("lock.nodes is set"));
		}
		for (String type : REDIS) {
			if (isPresent(type, context)) {
				return ConditionOutcome.noMatch(message.because("the application has a Redis"));
			}
		}
		return ConditionOutcome.match(message.because("the application has no Redis"));
	}

	/** The entries of {@code lock.nodes}, {@code null} if it is not set. */
	static @Nullable List<String> nodes(ConditionContext context) {
		return Binder.get(context.getEnvironment()).bind("lock.nodes", Bindable.listOf(String.class)).orElse(null);
	}

	private static boolean isPresent(String type, ConditionContext context) {
		try {
			Class<?> found = Class.forName(type, false, context.getClassLoader());
			return Objects.requireNonNull(context.getBeanFactory()).getBeanNamesForType(found, true, false).length > 0;
		}
		catch (ClassNotFoundException | LinkageError ex) {
			return false;
		}
	}

}
