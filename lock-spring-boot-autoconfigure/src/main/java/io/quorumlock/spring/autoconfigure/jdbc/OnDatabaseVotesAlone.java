package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;

import io.quorumlock.spring.autoconfigure.store.StoreTypes;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if {@code lock.nodes} names no other node beside the database. */
class OnDatabaseVotesAlone extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		List<String> nodes = StoreTypes.nodes(context.getEnvironment());
		int others = (nodes != null) ? nodes.size() - 1 : 0;
		return new ConditionOutcome(others == 0,
				ConditionMessage.forCondition("Locks in the database").because(others + " other nodes vote"));
	}

}
