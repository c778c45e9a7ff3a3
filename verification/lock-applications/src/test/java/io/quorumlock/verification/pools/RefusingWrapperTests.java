package io.quorumlock.verification.pools;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.jdbc.Applications;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests connections that refuse the methods of JDBC 4.1, as those of Narayana do. */
class RefusingWrapperTests {

	private static final Set<String> REFUSED = Set.of("getNetworkTimeout", "setNetworkTimeout", "abort", "getSchema",
			"setSchema");

	private final List<Connection> opened = new CopyOnWriteArrayList<>();

	@Test
	void locksWorkAndKeepTheirNetworkTimeout() {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			Applications.on(refusing(database.dataSource())).run((context) -> {
				context.getBean(LockManager.class).acquire(LeaseRequest.of("orders")).close();
				assertThat(this.opened).anyMatch(RefusingWrapperTests::hasNetworkTimeout);
			});
		}
	}

	private static boolean hasNetworkTimeout(Connection connection) {
		try {
			return connection.getNetworkTimeout() > 0;
		}
		catch (SQLException ex) {
			return false;
		}
	}

	private DataSource refusing(DataSource target) {
		return new DelegatingDataSource(target) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection driver = target.getConnection();
				RefusingWrapperTests.this.opened.add(driver);
				return refusing(driver);
			}

		};
	}

	private static Connection refusing(Connection driver) {
		return (Connection) Proxy.newProxyInstance(RefusingWrapperTests.class.getClassLoader(),
				new Class<?>[] { Connection.class }, (proxy, method, arguments) -> {
					if (REFUSED.contains(method.getName())) {
						throw new SQLException();
					}
					try {
						return method.invoke(driver, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

}
