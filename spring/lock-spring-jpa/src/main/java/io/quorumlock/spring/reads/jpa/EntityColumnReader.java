package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.log.Loggers;
import jakarta.persistence.EntityManager;
import org.hibernate.CacheMode;
import org.hibernate.HibernateException;
import org.hibernate.Session;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.exception.SQLGrammarException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads the columns of JPA entities for the refresh. It uses the caller's connection, but
 * a Hibernate session of its own, so that the caller's session notices nothing.
 * <p>
 * An entity that only maps the result of a native query may have no table, or columns
 * that its table lacks. The only way to find out is to try, and on PostgreSQL a failed
 * statement ends the transaction. So a query runs behind a savepoint until it has
 * succeeded once. A query for columns that does not fit is given up for good. The query
 * for copies that takes its place is tried whenever its table fits, because the failure
 * may concern one moment or one tenant. So is a query that fails after it has succeeded.
 * Thread-safe.
 */
final class EntityColumnReader {

	private static final Logger logger = Loggers.get(EntityColumnReader.class);

	private final Set<String> proven = ConcurrentHashMap.newKeySet();

	private final Set<String> abandoned = ConcurrentHashMap.newKeySet();

	/** The queries that fit the database only at times, or for some tenants. */
	private final Set<String> doubtful = ConcurrentHashMap.newKeySet();

	private final EntityTableInspector tables = new EntityTableInspector();

	EntityTableInspector tables() {
		return this.tables;
	}

	/**
	 * Returns the rows that belong to each entity, or {@code null} if the query does not
	 * fit the database.
	 * @param mayFail whether the query can fail for want of a tenant, as a policy does if
	 * its setting is missing
	 */
	@Nullable Map<EntityKey, List<Object[]>> read(SessionImplementor callers, RowQuery query, List<EntityKey> keys,
			boolean mayFail) {
		if (this.doubtful.contains(query.name()) && !this.tables.fit(callers, keys.get(0).getPersister())) {
			return null;
		}
		List<Object[]> found = fetch(callers, query, keys.stream().<Object>map(EntityKey::getIdentifier).toList(),
				mayFail);
		if (found == null) {
			return null;
		}
		Map<EntityKey, List<Object[]>> rows = new HashMap<>();
		keys.forEach((key) -> rows.put(key, new ArrayList<>(1)));
		boolean assigned = true;
		for (Object[] row : found) {
			List<Object[]> own = rows.get(callers.generateEntityKey(row[0], keys.get(0).getPersister()));
			if (own != null) {
				own.add(row);
			}
			else {
				assigned = false;
			}
		}
		if (!assigned) {
			// The database finds a row although its ID differs in case or in padding
			rows.forEach((key, own) -> {
				if (own.isEmpty()) {
					own.addAll(Objects.requireNonNullElse(fetch(callers, query, List.of(key.getIdentifier()), mayFail),
							List.of()));
				}
			});
		}
		return rows;
	}

	private @Nullable List<Object[]> fetch(SessionImplementor callers, RowQuery query, List<Object> ids,
			boolean mayFail) {
		if (this.abandoned.contains(query.name())) {
			return null;
		}
		return callers.doReturningWork((connection) -> {
			if (!query.hasLob() || !connection.getAutoCommit()) {
				return attempt(callers, connection, query, ids, mayFail);
			}
			// PostgreSQL reads a LOB only in a transaction
			connection.setAutoCommit(false);
			try {
				return attempt(callers, connection, query, ids, mayFail);
			}
			finally {
				connection.setAutoCommit(true);
			}
		});
	}

	private @Nullable List<Object[]> attempt(SessionImplementor callers, Connection connection, RowQuery query,
			List<Object> ids, boolean mayFail) throws SQLException {
		boolean trial = !this.proven.contains(query.name());
		Attempt attempt = (trial || mayFail) ? Attempt.begin(connection) : Attempt.withoutSavepoint(connection);
		// With the type Session, the class file would depend on the version of Hibernate
		try (EntityManager manager = ((Session) callers).getSessionFactory()
			.withOptions()
			.connection(connection)
			.autoJoinTransactions(false)
			.tenantIdentifier(((Session) callers).getTenantIdentifierValue())
			.openSession()) {
			Session own = (Session) manager;
			// The caller may not have committed what this session reads
			own.setCacheMode(CacheMode.IGNORE);
			query.filters().enableIn((SessionImplementor) own);
			List<Object[]> rows = query.reader().apply(own, ids);
			this.proven.add(query.name());
			return rows;
		}
		catch (RuntimeException ex) {
			boolean unfit = !isFromDatabase(ex) || (!mayFail && ex instanceof SQLGrammarException);
			if (unfit) {
				((query.copies() || (!trial && isFromDatabase(ex))) ? this.doubtful : this.abandoned).add(query.name());
			}
			// Any other failure of the database may have ended the caller's transaction
			if (!unfit && !mayFail && !EntityTableInspector.isBusy(callers, ex)) {
				throw ex;
			}
			if (ex instanceof SQLGrammarException && !trial && !mayFail && !connection.getAutoCommit()) {
				throw new HibernateException("The entities that were read before a lock cannot be refreshed, because "
						+ "their table is missing here. " + SourceCheck.REMEDY, ex);
			}
			logger.debug("Could not run {}", query.name(), ex);
			attempt.undo();
			return null;
		}
		finally {
			attempt.end();
		}
	}

	private static boolean isFromDatabase(@Nullable Throwable failure) {
		return failure != null && (failure instanceof SQLException || isFromDatabase(failure.getCause()));
	}

}
