package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import com.p6spy.engine.event.SimpleJdbcEventListener;
import com.p6spy.engine.spy.P6DataSource;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.instrumentation.jdbc.datasource.JdbcTelemetry;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** What applications put around their pools. */
public enum Wrapper {

	/** The pool itself. */
	NONE(true, (pool) -> pool),

	/** The library datasource-proxy. */
	DATASOURCE_PROXY(true, (pool) -> ProxyDataSourceBuilder.create(pool).build()),

	/**
	 * The same as its starter arranges it, which shows the pool only to {@code unwrap}.
	 */
	DECORATOR(true, (pool) -> new DelegatingDataSource(DATASOURCE_PROXY.around(pool)) {
		@Override
		public <T> T unwrap(Class<T> type) throws SQLException {
			return type.isInstance(pool) ? type.cast(pool) : super.unwrap(type);
		}
	}),

	/** P6Spy, without the file to which it logs by default. */
	P6SPY(true, (pool) -> {
		P6DataSource spy = new P6DataSource(pool);
		spy.setJdbcEventListenerFactory(() -> new SimpleJdbcEventListener() {
		});
		return spy;
	}),

	/** The instrumentation of OpenTelemetry. */
	OPEN_TELEMETRY(true, (pool) -> JdbcTelemetry.create(OpenTelemetry.noop()).wrap(pool)),

	/** Spring's proxy that fetches a connection for the first statement. */
	LAZY(true, LazyConnectionDataSourceProxy::new),

	/** Spring's proxy that hands out the connection of the current transaction. */
	TRANSACTION_AWARE(true, TransactionAwareDataSourceProxy::new),

	/** A router behind the lazy proxy, as it is used for tenants and replicas. */
	ROUTING(false, (pool) -> {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
			@Override
			protected Object determineCurrentLookupKey() {
				return "primary";
			}
		};
		router.setTargetDataSources(Map.of("primary", pool));
		router.afterPropertiesSet();
		return LAZY.around(router);
	}),

	/** A proxy of Spring AOP, whose advice might do anything. */
	AOP(false, (pool) -> (DataSource) new ProxyFactory(DataSource.class, new SingletonTargetSource(pool)).getProxy()),

	/** A class of the application, around two libraries that wrap connections. */
	CUSTOM(false, (pool) -> new DelegatingDataSource(P6SPY.around(DATASOURCE_PROXY.around(pool))) {
		@Override
		public Connection getConnection() throws SQLException {
			return obtainTargetDataSource().getConnection();
		}
	}),

	/** The same around OpenTelemetry. */
	CUSTOM_WITH_TELEMETRY(false, (pool) -> CUSTOM.around(OPEN_TELEMETRY.around(pool))),

	/**
	 * Two known wrappers, between which the fence of transactions puts one of its own.
	 */
	LAZY_WITH_PROXY(true, (pool) -> LAZY.around(DATASOURCE_PROXY.around(pool))),

	/** A class of the application that does not reveal what is behind it. */
	HIDING(false, (pool) -> new Hiding(CUSTOM_WITH_TELEMETRY.around(pool)));

	private final boolean isKnown;

	@SuppressWarnings("ImmutableEnumChecker")
	private final UnaryOperator<DataSource> wrap;

	Wrapper(boolean isKnown, UnaryOperator<DataSource> wrap) {
		this.isKnown = isKnown;
		this.wrap = wrap;
	}

	public boolean isKnown() {
		return this.isKnown;
	}

	public DataSource around(DataSource pool) {
		return this.wrap.apply(pool);
	}

	/** Passes on nothing but the requests for connections. */
	public static class Hiding extends AbstractDataSource {

		private final DataSource target;

		public Hiding(DataSource target) {
			this.target = target;
		}

		@Override
		public Connection getConnection() throws SQLException {
			return this.target.getConnection();
		}

		@Override
		public Connection getConnection(String username, String password) {
			throw new UnsupportedOperationException();
		}

	}

}
