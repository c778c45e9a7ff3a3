package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.Objects;

import javax.sql.DataSource;

import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if exactly one database can be chosen for the locks: by {@code lock.jdbc.url},
 * by {@link LockDataSource}, as the single {@code DataSource}, or as the single R2DBC
 * database of an application without a {@code DataSource}.
 */
class OnSingleLockDatabase extends AnyNestedCondition {

	static final String BUILDER = "org.springframework.boot.jdbc.DataSourceBuilder";

	static final String SPRING_JDBC = "org.springframework.jdbc.datasource.SimpleDriverDataSource";

	OnSingleLockDatabase() {
		super(ConfigurationPhase.REGISTER_BEAN);
	}

	private static DataSourceBeans dataSources(ConditionContext context) {
		return new DataSourceBeans(Objects.requireNonNull(context.getBeanFactory()));
	}

	@Conditional(OnJdbcUrl.class)
	static class Url {

	}

	@ConditionalOnClass(name = { BUILDER, SPRING_JDBC })
	@Conditional(HasMarked.class)
	static class Marked {

	}

	@ConditionalOnClass(name = { BUILDER, SPRING_JDBC })
	@ConditionalOnSingleCandidate(DataSource.class)
	static class Only {

	}

	@ConditionalOnClass(name = { R2dbcDatabase.FACTORY, R2dbcDatabase.OPTIONS })
	@ConditionalOnSingleCandidate(type = R2dbcDatabase.FACTORY)
	@Conditional(HasNone.class)
	static class R2dbc {

	}

	static class HasMarked implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return dataSources(context).hasMarked();
		}

	}

	static class HasNone implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return dataSources(context).isEmpty();
		}

	}

}
