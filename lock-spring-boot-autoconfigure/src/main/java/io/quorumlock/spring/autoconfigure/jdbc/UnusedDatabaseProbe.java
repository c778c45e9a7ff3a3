package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.UnsupportedDatabaseException;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.node.set.RegistryRules;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.quorumlock.spring.datasource.LockConnections;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A database of the application in which this instance keeps no locks. The instance looks
 * there for other instances that do, and never creates a table in it.
 */
final class UnusedDatabaseProbe implements UnusedStoreProbe {

	private static final Logger logger = Loggers.get(UnusedDatabaseProbe.class);

	/**
	 * How long a statement waits for a lock. The server ends the wait before the client
	 * gives the connection up, so that no statement stays behind there.
	 */
	private static final int WAIT_SECONDS = 8;

	private final String name;

	private final DataSource dataSource;

	private final String prefix;

	private final boolean anotherVotes;

	private @Nullable LockConnections connections;

	private boolean isSupported = true;

	private boolean isRegistered;

	private boolean hasRead;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private String identity = InstanceRows.NO_IDENTITY;

	private Map<String, PeerNodeSet> registered = Map.of();

	UnusedDatabaseProbe(String name, DataSource dataSource, String prefix, boolean anotherVotes) {
		this.name = name;
		this.dataSource = dataSource;
		this.prefix = prefix;
		this.anotherVotes = anotherVotes;
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	@SuppressWarnings("try")
	public RegisteredPeers readPeers(RegisteredLockManager self, @Nullable PeerNodeSet own) throws SQLException {
		if (!this.isSupported) {
			return new RegisteredPeers(InstanceRows.NO_IDENTITY, List.of());
		}
		try (Connection connection = connect(self)) {
			InstanceRows instances = instances(connection);
			try (InstanceRows.Restorer ignored = instances.limitWaits(WAIT_SECONDS)) {
				this.hasRead |= readRegistry(instances, self, own);
				return new RegisteredPeers(this.identity,
						this.hasRead ? peers(self, instances, this.registered) : hiddenPeers(instances));
			}
		}
		catch (UnsupportedDatabaseException ex) {
			this.isSupported = false;
			return new RegisteredPeers(InstanceRows.NO_IDENTITY, List.of());
		}
	}

	/**
	 * Returns {@code false} if the table of instances is locked. The entries that were
	 * last read then remain.
	 */
	private boolean readRegistry(InstanceRows instances, RegisteredLockManager self, @Nullable PeerNodeSet own)
			throws SQLException {
		if (!instances.hasTable("instance")) {
			this.identity = InstanceRows.NO_IDENTITY;
			this.registered = Map.of();
			return true;
		}
		try {
			String stored = instances.storedIdentity();
			if (own != null && !this.anotherVotes) {
				register(instances, self, own);
			}
			this.registered = instances.registered(self, stored);
			this.identity = stored;
			return true;
		}
		catch (SQLException ex) {
			instances.lock().requireTimeout(ex);
			return false;
		}
	}

	/**
	 * The instances of this database keep their locks while their table is locked, so a
	 * new instance must not overlook them.
	 */
	private List<PeerNodeSet> hiddenPeers(InstanceRows instances) throws SQLException {
		if (this.anotherVotes || !instances.mayHaveResidents()) {
			return List.of();
		}
		this.warnOnce.atWarn()
			.log("Some instances keep their locks in the database behind the bean '{}', but its table {}instance "
					+ "is locked, so this instance cannot tell whether they belong to the same application. Until "
					+ "the table is free, it counts them as the instance '{}'. Look for an open transaction or a "
					+ "maintenance command on that table", this.name, this.prefix, HIDDEN);
		return List
			.of(PeerNodeSet.of(HIDDEN, PeerNodeSet.TODAY, 1, Map.of(InstanceRows.NO_IDENTITY, InstanceRows.NODE)));
	}

	private List<PeerNodeSet> peers(RegisteredLockManager self, InstanceRows instances,
			Map<String, PeerNodeSet> registered) throws SQLException {
		List<PeerNodeSet> peers = new ArrayList<>(RegistryRules.VISITOR_AMONG_VISITORS.peers(self, registered));
		// The tables of version 0.2 have no identity. If another database votes, they
		// might be the very tables of that database
		if (!this.anotherVotes && instances.hasTable("session")) {
			List<String> known = RegistryRules.RESIDENT.peers(self, registered)
				.stream()
				.map(PeerNodeSet::instance)
				.toList();
			instances.holders(self.namespace())
				.stream()
				.filter((each) -> !known.contains(each.instance()))
				.forEach(peers::add);
		}
		return peers;
	}

	private void register(InstanceRows instances, RegisteredLockManager self, PeerNodeSet own) {
		try {
			instances.registerElsewhere(self, own);
			this.isRegistered = true;
		}
		catch (SQLException ex) {
			// On a replica or with a read-only user, this instance can still see the
			// others
		}
	}

	@Override
	public void leave(RegisteredLockManager self) throws SQLException {
		if (this.isRegistered) {
			try (Connection connection = connect(self)) {
				instances(connection).remove(self);
			}
		}
	}

	private InstanceRows instances(Connection connection) throws SQLException {
		connection.setAutoCommit(true);
		return new InstanceRows(connection, Dialect.of(connection), this.prefix);
	}

	private Connection connect(RegisteredLockManager self) throws SQLException {
		if (this.dataSource instanceof DriverDataSource) {
			return this.dataSource.getConnection();
		}
		if (this.connections == null) {
			this.connections = LockConnections.forInspection(this.dataSource, this.prefix, self,
					JdbcNodeSettings.defaults().silence());
		}
		return this.connections.getConnection();
	}

}
