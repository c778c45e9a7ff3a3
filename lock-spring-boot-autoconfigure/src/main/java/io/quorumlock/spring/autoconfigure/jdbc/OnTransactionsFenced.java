package io.quorumlock.spring.autoconfigure.jdbc;

import io.quorumlock.LockManager;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;

import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Conditional;

/**
 * Matches if {@code lock.fence-transactions} is true. Without that property, it matches
 * if the only store is the database of a {@code DataSource}, which then already has the
 * fence table.
 */
class OnTransactionsFenced extends AnyNestedCondition {

	OnTransactionsFenced() {
		super(ConfigurationPhase.REGISTER_BEAN);
	}

	@ConditionalOnSetting(value = "lock.fence-transactions", missing = false)
	static class Enabled {

	}

	@ConditionalOnSetting(value = "lock.fence-transactions", missing = true)
	@ConditionalOnBean(DatabaseNode.class)
	@ConditionalOnMissingBean(value = LockManager.class, ignored = QuorumLockManager.class)
	@Conditional({ OnDatabaseVotesAlone.class, OnJdbcUrl.Missing.class })
	static class InTheDatabaseOfTheLocks {

	}

}
