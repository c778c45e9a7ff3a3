package io.quorumlock.jdbc.store;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.sql.ConnectionUrls;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that MariaDB's driver is asked only once for the URL of each connection. */
@Installed("mariadbd")
@Tag("gate")
class ConnectionUrlsTests {

	@Test
	void urlIsRememberedForTheConnectionBehindAWrapper() throws SQLException {
		String url = SharedDatabases.mariaDb();
		try (Connection one = DriverManager.getConnection(url);
				Connection other = DriverManager.getConnection(url + "&connectTimeout=77000")) {
			AtomicReference<Connection> target = new AtomicReference<>(one);
			List<String> calls = new ArrayList<>();
			Connection wrapper = wrap((proxy, method, arguments) -> {
				calls.add(method.getName());
				return method.invoke(target.get(), arguments);
			});
			assertThat(ConnectionUrls.of(one)).isEqualTo(one.getMetaData().getURL());
			assertThat(ConnectionUrls.of(wrapper)).isEqualTo(one.getMetaData().getURL());
			assertThat(calls).doesNotContain("getMetaData");
			target.set(other);
			assertThat(ConnectionUrls.of(wrapper)).contains("connectTimeout=77000");
			assertThat(calls).containsOnlyOnce("getMetaData");
		}
	}

	@Test
	void wrapperThatHidesTheDriverIsAskedEachTime() throws SQLException {
		try (Connection driver = DriverManager.getConnection(SharedDatabases.mariaDb())) {
			Connection wrapper = wrap((proxy, method, arguments) -> {
				if (method.getDeclaringClass() == Wrapper.class) {
					throw new UnsupportedOperationException();
				}
				return method.invoke(driver, arguments);
			});
			assertThat(ConnectionUrls.of(wrapper)).isEqualTo(driver.getMetaData().getURL());
		}
	}

	private Connection wrap(InvocationHandler handler) {
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				handler);
	}

}
