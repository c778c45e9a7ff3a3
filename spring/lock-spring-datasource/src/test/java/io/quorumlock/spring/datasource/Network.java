package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.UUID;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.testkit.TestTimeouts;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Stands between a pool and H2, and decides what becomes of new connections. The
 * connections that are already open keep working.
 */
final class Network extends DriverManagerDataSource {

	private volatile SQLException failure;

	Network() {
		failOver();
	}

	/** Leads new connections to another server, whose database has the same name. */
	void failOver() {
		setUrl("jdbc:h2:mem:" + UUID.randomUUID() + "/shop");
	}

	/** Refuses new connections, or accepts them again if the failure is null. */
	void failWith(SQLException failure) {
		this.failure = failure;
	}

	/** Returns a pool whose only connection is open. */
	HikariDataSource pool() throws SQLException {
		HikariDataSource pool = new HikariDataSource();
		pool.setDataSource(this);
		pool.setMaximumPoolSize(1);
		pool.setConnectionTimeout(TestTimeouts.MILLIS);
		pool.getConnection().close();
		return pool;
	}

	@Override
	protected Connection getConnectionFromDriver(Properties properties) throws SQLException {
		SQLException current = this.failure;
		if (current != null) {
			throw current;
		}
		return super.getConnectionFromDriver(properties);
	}

	@Override
	public void setLoginTimeout(int seconds) {
	}

}
