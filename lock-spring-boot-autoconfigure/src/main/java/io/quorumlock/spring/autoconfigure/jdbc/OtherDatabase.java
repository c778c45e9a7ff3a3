package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Instances;
import io.quorumlock.jdbc.store.UnsupportedDatabaseException;
import io.quorumlock.node.set.Member;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.node.set.RegistryRules;
import io.quorumlock.spring.autoconfigure.store.OtherStore;
import io.quorumlock.spring.datasource.LockConnections;
import org.jspecify.annotations.Nullable;

/**
 * A database of the application in which this instance keeps no locks. The instance looks
 * there for other instances that do, and never creates a table in it.
 */
final class OtherDatabase implements OtherStore {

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

	private String identity = Instances.NO_IDENTITY;

	private Map<String, PeerNodeSet> registered = Map.of();

	OtherDatabase(String name, DataSource dataSource, String prefix, boolean anotherVotes) {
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
	public RegisteredPeers look(Member self, @Nullable PeerNodeSet own) throws SQLException {
		if (!this.isSupported) {
			return new RegisteredPeers(Instances.NO_IDENTITY, List.of());
		}
		try (Connection connection = connect(self)) {
			Instances instances = instances(connection);
			try (Instances.Restorer ignored = instances.limitWaits(WAIT_SECONDS)) {
				readRegistry(instances, self, own);
				return new RegisteredPeers(this.identity, peers(self, instances, this.registered));
			}
		}
		catch (UnsupportedDatabaseException ex) {
			this.isSupported = false;
			return new RegisteredPeers(Instances.NO_IDENTITY, List.of());
		}
	}

	/**
	 * While the table of instances is locked, the entries that were last read remain, and
	 * other instances are found by the locks that they hold.
	 */
	private void readRegistry(Instances instances, Member self, @Nullable PeerNodeSet own) throws SQLException {
		if (!instances.hasTable("instance")) {
			this.identity = Instances.NO_IDENTITY;
			this.registered = Map.of();
			return;
		}
		try {
			String stored = instances.storedIdentity();
			if (own != null && !this.anotherVotes) {
				register(instances, self, own);
			}
			this.registered = instances.registered(self, stored);
			this.identity = stored;
		}
		catch (SQLException ex) {
			instances.lock().requireTimeout(ex);
		}
	}

	private List<PeerNodeSet> peers(Member self, Instances instances, Map<String, PeerNodeSet> registered)
			throws SQLException {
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

	private void register(Instances instances, Member self, PeerNodeSet own) {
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
	public void leave(Member self) throws SQLException {
		if (this.isRegistered) {
			try (Connection connection = connect(self)) {
				instances(connection).remove(self);
			}
		}
	}

	private Instances instances(Connection connection) throws SQLException {
		connection.setAutoCommit(true);
		return new Instances(connection, Dialect.of(connection), this.prefix);
	}

	private Connection connect(Member self) throws SQLException {
		if (this.dataSource instanceof DriverDataSource) {
			return this.dataSource.getConnection();
		}
		if (this.connections == null) {
			this.connections = LockConnections.toLook(this.dataSource, this.prefix, self,
					JdbcNodeSettings.defaults().silence());
		}
		return this.connections.getConnection();
	}

}
