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

	private final String name;

	private final DataSource dataSource;

	private final String prefix;

	private final boolean anotherVotes;

	private @Nullable LockConnections connections;

	private boolean isSupported = true;

	private boolean isRegistered;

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
	public RegisteredPeers look(Member self, @Nullable PeerNodeSet own) throws SQLException {
		if (!this.isSupported) {
			return new RegisteredPeers(Instances.NO_IDENTITY, List.of());
		}
		try (Connection connection = connect(self)) {
			Instances instances = instances(connection);
			boolean hasRegistry = instances.hasTable("instance");
			if (hasRegistry && own != null && !this.anotherVotes) {
				register(instances, self, own);
			}
			String identity = hasRegistry ? instances.storedIdentity() : Instances.NO_IDENTITY;
			return new RegisteredPeers(identity,
					peers(self, instances, hasRegistry ? instances.registered(self, identity) : Map.of()));
		}
		catch (UnsupportedDatabaseException ex) {
			this.isSupported = false;
			return new RegisteredPeers(Instances.NO_IDENTITY, List.of());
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
