package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import javax.sql.DataSource;

import org.postgresql.ds.PGSimpleDataSource;

/**
 * An address that leads to one server at a time, like a proxy in front of a cluster.
 */
final class MovingAddress {

	private final List<Connection> connections = new ArrayList<>();

	private final Set<String> excluded = new HashSet<>();

	private String url;

	MovingAddress(String url) {
		this.url = url;
	}

	/** Returns the way of one instance to the address, for any driver. */
	DataSource dataSource(String instance) {
		return new PGSimpleDataSource() {

			@Override
			public Connection getConnection() throws SQLException {
				return connect(instance);
			}

		};
	}

	private synchronized Connection connect(String instance) throws SQLException {
		if (this.excluded.contains(instance)) {
			throw new SQLException("The instance is cut off", "08001");
		}
		Connection connection = DriverManager.getConnection(this.url);
		this.connections.add(connection);
		return connection;
	}

	/** Ends all connections, and leads new ones to another server. */
	synchronized void moveTo(String next) {
		this.url = next;
		for (Connection each : this.connections) {
			try {
				each.abort(Runnable::run);
			}
			catch (SQLException ex) {
				// It has ended before
			}
		}
		this.connections.clear();
	}

	/** Refuses new connections of an instance, or accepts them again. */
	synchronized void setExcluded(String instance, boolean isExcluded) {
		if (isExcluded) {
			this.excluded.add(instance);
		}
		else {
			this.excluded.remove(instance);
		}
	}

}
