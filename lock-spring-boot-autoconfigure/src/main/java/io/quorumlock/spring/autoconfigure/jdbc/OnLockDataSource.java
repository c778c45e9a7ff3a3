package io.quorumlock.spring.autoconfigure.jdbc;

import javax.sql.DataSource;

import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;

/** Matches if it is clear which {@link DataSource} is meant for locks. */
class OnLockDataSource extends AnyNestedCondition {

	OnLockDataSource() {
		super(ConfigurationPhase.REGISTER_BEAN);
	}

	@ConditionalOnBean(annotation = LockDataSource.class)
	static class Marked {

	}

	@ConditionalOnSingleCandidate(DataSource.class)
	static class Only {

	}

}
