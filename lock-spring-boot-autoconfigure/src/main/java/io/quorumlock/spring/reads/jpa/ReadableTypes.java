package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

import org.hibernate.Session;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.exception.SQLGrammarException;
import org.hibernate.persister.entity.EntityPersister;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which types of entities can be read by their ID. An entity that only maps the
 * result of a native query may have no table, or columns that its table lacks.
 * <p>
 * The only way to find out is to try. On PostgreSQL, a failed statement ends the
 * transaction, and Hibernate 7 marks it for rollback. So the trial runs behind a
 * savepoint and in a session of its own. It does not read embedded objects. Only a
 * success is remembered, because a failure may concern one moment or one tenant.
 * Thread-safe.
 */
final class ReadableTypes {

	private static final Logger logger = LoggerFactory.getLogger(ReadableTypes.class);

	private final Set<EntityPersister> readable = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	/** Returns {@code false} if the database has no table from which to reload. */
	boolean includes(HeldEntity entity) {
		EntityPersister type = entity.entry().getPersister();
		if (!this.readable.contains(type)
				&& entity.session().doReturningWork((connection) -> tryBehindSavepoint(entity, connection))) {
			this.readable.add(type);
		}
		return this.readable.contains(type);
	}

	private static boolean tryBehindSavepoint(HeldEntity entity, Connection connection) throws SQLException {
		if (connection.getAutoCommit()) {
			return tryToRead(entity, connection);
		}
		Savepoint start;
		try {
			start = connection.setSavepoint();
		}
		catch (SQLException ex) {
			logger.debug("Could not set a savepoint, which is usual in a JTA transaction", ex);
			return true;
		}
		boolean success = tryToRead(entity, connection);
		connection.rollback(start);
		return success;
	}

	private static boolean tryToRead(HeldEntity entity, Connection connection) {
		Session callers = entity.session();
		try (Session own = callers.getSessionFactory()
			.withOptions()
			.connection(connection)
			.autoJoinTransactions(false)
			.tenantIdentifier(callers.getTenantIdentifierValue())
			.openSession()) {
			entity.entry().getPersister().getDatabaseSnapshot(entity.entry().getId(), (SessionImplementor) own);
			return true;
		}
		catch (RuntimeException ex) {
			logger.debug("Could not read a {} by its ID", entity.entry().getEntityName(), ex);
			// If another kind of failure lasts, the refresh reports it
			return !(ex instanceof SQLGrammarException);
		}
	}

}
