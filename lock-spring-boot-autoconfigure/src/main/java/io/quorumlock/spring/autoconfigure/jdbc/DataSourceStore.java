package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;
import java.util.Optional;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.node.JdbcLeaseNode;
import io.quorumlock.jdbc.store.TableLocation;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.StoreContext;
import io.quorumlock.spring.datasource.LockConnections;
import io.quorumlock.spring.datasource.UnsupportedDataSourceDetector;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;

/**
 * The database behind the application's {@link DataSource}, as the store. The library
 * keeps connections of its own, because an exhausted pool must not delay the renewal of a
 * lease.
 */
final class DataSourceStore implements DatabaseNode {

	private final DataSource dataSource;

	private final JdbcLockProperties properties;

	private final LockSettings settings;

	private volatile @Nullable JdbcLeaseNode node;

	DataSourceStore(DataSource dataSource, JdbcLockProperties properties, LockSettings settings) {
		this.dataSource = dataSource;
		this.properties = properties;
		this.settings = settings;
	}

	@Override
	public Connection connect(StoreContext context) {
		JdbcNodeSettings nodeSettings = nodeSettings();
		LockConnections connections = LockConnections.toKeep(this.dataSource, nodeSettings.tablePrefix(),
				context.guard().member(), nodeSettings.silence());
		String url = connections.url();
		JdbcLeaseNode started = new JdbcLeaseNode((url != null) ? DatabaseAddress.of(url, NAME) : NAME, connections,
				nodeSettings, context.guard(), context.ticker(), context.timers());
		// A DataSource that has worked before does not refuse the statements as such
		started.explainFailuresWith(
				(ex) -> started.connectedUrl().isEmpty() ? UnsupportedDataSourceDetector.problemOf(ex) : null);
		this.node = started;
		Waits.join(started.start());
		DatabaseSwitchDetector detector = new DatabaseSwitchDetector(started::connectedUrl, connections::urlAfterSwitch,
				context.timers());
		detector.start();
		return new Connection(List.of(started), connections.report(), () -> {
			detector.close();
			started.close();
		});
	}

	@Override
	public boolean mayBeShared() {
		return connectedUrl().filter(DatabaseAddress::isInMemory).isEmpty();
	}

	/** Where the tables are, once a connection has found them. */
	Optional<TableLocation> tableLocation() {
		return Optional.ofNullable(this.node).flatMap(JdbcLeaseNode::tableLocation);
	}

	/** The URL of the connection for locks, once there is one. It may contain secrets. */
	Optional<String> connectedUrl() {
		return Optional.ofNullable(this.node).flatMap(JdbcLeaseNode::connectedUrl);
	}

	DataSource dataSource() {
		return this.dataSource;
	}

	private JdbcNodeSettings nodeSettings() {
		return DatabaseSettings.of(this.properties, this.settings,
				() -> EmbeddedDatabaseConnection.isEmbedded(this.dataSource));
	}

}
