package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.sql.ConnectionUrls;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records where the entities of a session come from, if that can change. One session can
 * hold entities of several tenants or shards, and an entity must not be compared with the
 * row of another one.
 * <p>
 * The database is recorded if the session releases its connections, because a router may
 * then choose another one. The search path is recorded only for a table that exists in
 * several schemas, because it costs a statement in each transaction.
 */
@SuppressWarnings("serial") // Hibernate does not serialize the listeners of a session
final class EntityOrigins implements SessionEventListener {

	private final SessionImplementor session;

	private final FactoryHistory shared;

	private final Map<EntityEntry, Origin> origins = new WeakHashMap<>();

	/** The schema in which each search path finds each table. */
	private final Map<List<String>, String> schemas = new HashMap<>(0);

	/** The database of the present connection, or {@code null} if it is not known yet. */
	private @Nullable Database database;

	private @Nullable String path;

	/** Whether a transaction was in progress when these two were found out. */
	private boolean inTransaction;

	EntityOrigins(SessionImplementor session) {
		this.session = session;
		this.shared = FactoryHistory.of(session.getFactory());
		session.addEventListeners(this);
	}

	/**
	 * Returns whether the origin of an entity that has just been used is worth noting.
	 */
	static boolean canVary(SessionImplementor session, EntityPersister type, FactoryHistory shared) {
		return session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected()
				// A hit in the second-level cache must not make a lazy proxy connect
				&& (!type.canReadFromCache() || ReplicaCheck.isRouted(session))
				&& (ReplicaCheck.releasesConnection(session) || dependsOnSchema(session, type, shared));
	}

	private static boolean dependsOnSchema(SessionImplementor session, EntityPersister type, FactoryHistory shared) {
		return type.isMutable() && (!type.isVersioned() || type.hasCollections())
				&& shared.tables().dependOnSchema(session, type.getPropertySpaces());
	}

	void loaded(EntityEntry entity) {
		// A refresh runs the callbacks of a load again
		if (!this.origins.containsKey(entity)) {
			this.origins.put(entity, here(entity));
		}
	}

	void written(EntityEntry entity) {
		Origin here = here(entity);
		// Any other flush may go to a replica, and fail there
		if (here.writing()) {
			this.origins.put(entity, here);
			this.shared.writtenDatabases().add(here.database());
		}
		else {
			this.origins.putIfAbsent(entity, here);
		}
	}

	private Origin here(EntityEntry entity) {
		return here(dependsOnSchema(this.session, entity.getPersister(), this.shared));
	}

	private Origin here(boolean withPath) {
		if (this.inTransaction != this.session.isTransactionInProgress()) {
			forgetConnection();
			this.inTransaction = !this.inTransaction;
		}
		// Each question can take another connection, which resets the fields
		Database known = (this.database != null) ? this.database : this.session.doReturningWork(Database::of);
		this.database = known;
		if (withPath && this.path == null) {
			this.path = this.session.doReturningWork(EntityOrigins::searchPath);
		}
		return new Origin(known, withPath ? this.path : null,
				this.inTransaction && !TransactionSynchronizationManager.isCurrentTransactionReadOnly());
	}

	/**
	 * Returns whether an entity is known to come from somewhere else than the present
	 * connection reads.
	 */
	boolean isForeign(EntityEntry entity) {
		Origin origin = this.origins.get(entity);
		if (origin == null) {
			return false;
		}
		Origin here = here(origin.path() != null);
		return !findSameTables(entity.getPersister(), origin.path(), here.path())
				|| (!origin.database().equals(here.database()) && !mayBeReplica(origin, here));
	}

	private static String searchPath(Connection connection) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement("select current_schemas(false)::text");
				ResultSet row = statement.executeQuery()) {
			row.next();
			return row.getString(1);
		}
	}

	private boolean findSameTables(EntityPersister type, @Nullable String path, @Nullable String other) {
		return path == null || other == null || path.equals(other)
				|| Stream.of(type.getPropertySpaces())
					.filter(TenantTables::isUnqualified)
					.allMatch((table) -> schemaOf(path, table).equals(schemaOf(other, table)));
	}

	private String schemaOf(String path, String table) {
		return this.schemas.computeIfAbsent(List.of(path, table),
				(key) -> this.session.doReturningWork((connection) -> TenantTables.schemaOf(connection, path, table)));
	}

	/** After a failover, a replica can also be a database that was once written to. */
	private boolean mayBeReplica(Origin origin, Origin here) {
		boolean written = this.shared.writtenDatabases().contains(origin.database());
		return origin.database().hasNameOf(here.database()) ? (!written || (here.writing() && !origin.writing()))
				: !(written || origin.writing());
	}

	/** Returns whether an entity is known to come from where the connection reads. */
	boolean isLocal(EntityEntry entity) {
		Origin origin = this.origins.get(entity);
		return origin != null && origin.database().equals(here(false).database()) && !isForeign(entity);
	}

	/** A replica usually has the name of its primary. */
	boolean comesFromOtherName(EntityEntry entity) {
		Origin origin = this.origins.get(entity);
		return origin != null && !origin.database().hasNameOf(here(false).database());
	}

	/** Lets the next question ask again, because the application may choose a tenant. */
	void forgetConnection() {
		this.database = null;
		this.path = null;
	}

	@Override
	public void jdbcConnectionAcquisitionEnd() {
		forgetConnection();
	}

	@Override
	public void transactionCompletion(boolean successful) {
		forgetConnection();
	}

	/**
	 * Where a connection leads.
	 *
	 * @param writing whether the connection is in a transaction that may write
	 */
	private record Origin(Database database, @Nullable String path, boolean writing) {

	}

	/**
	 * A database, as far as a driver knows it without a statement.
	 *
	 * @param url has no parameters, in which two pools for one database can differ
	 */
	record Database(String url, @Nullable String name) {

		/** For replication, MySQL's driver puts the time of the login between stars. */
		private static final Pattern PARAMETERS = Pattern.compile("[?;*]");

		static Database of(Connection connection) throws SQLException {
			// A lazy proxy knows the name only after it has connected
			String url = ConnectionUrls.of(connection);
			return new Database(PARAMETERS.split(url, 2)[0], connection.getCatalog());
		}

		boolean hasNameOf(Database other) {
			return Objects.equals(this.name, other.name);
		}

	}

}
