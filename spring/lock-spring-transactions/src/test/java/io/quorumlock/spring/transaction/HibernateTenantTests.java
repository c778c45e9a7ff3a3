package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.testkit.PostgresDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Fenced transactions of JPA, with a schema for each tenant. */
@Tag("gate")
class HibernateTenantTests {

	private static PostgresDatabase postgres;

	private final LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();

	private TenantDatabase database;

	private EntityManager entities;

	private TransactionTemplate transactions;

	private String tenant;

	@BeforeAll
	static void start() {
		postgres = PostgresDatabase.create();
	}

	@AfterAll
	static void stop() {
		if (postgres != null) {
			postgres.close();
		}
	}

	@AfterEach
	void close() {
		this.factory.destroy();
	}

	static Stream<String> servers() {
		return TransactionFenceTests.servers().limit(2);
	}

	@ParameterizedTest
	@MethodSource("servers")
	void tenantsOfHibernateShareTheFence(String product) {
		this.database = new TenantDatabase(product, postgres);
		DataSource dataSource = new DriverManagerDataSource(this.database.url());
		String acme = this.database.schema("Acme");
		String globex = this.database.schema("Globex");
		this.tenant = acme;
		use(dataSource, Map.of("hibernate.multi_tenant_connection_provider", new SchemaPerTenant(dataSource),
				"hibernate.tenant_identifier_resolver", new PresentTenant()));
		locked(2, () -> this.entities.persist(new Payment(2)));
		this.tenant = globex;
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> locked(1, () -> this.entities.persist(new Payment(1))));
		locked(3, () -> this.entities.persist(new Payment(3)));
		assertThat(this.database.payments(acme)).containsExactly(2);
		assertThat(this.database.payments(globex)).containsExactly(3);
	}

	/** The first statement is the one with which the commit writes the entity. */
	@Test
	void tenantBehindALazyProxyIsChosenWithinTheTransaction() {
		this.database = new TenantDatabase("postgresql", postgres);
		String acme = this.database.schema("Acme");
		use(new LazyConnectionDataSourceProxy(this.database.dataSource()), Map.of());
		locked(2, () -> {
			this.database.choose(acme);
			this.entities.persist(new Payment(2));
		});
		assertThatExceptionOfType(TransactionSystemException.class)
			.isThrownBy(() -> locked(1, () -> this.entities.persist(new Payment(1))))
			.withRootCauseInstanceOf(LeaseLostException.class);
		assertThat(this.database.payments(acme)).containsExactly(2);
	}

	private void use(DataSource dataSource, Map<String, Object> properties) {
		this.factory.setDataSource(dataSource);
		this.factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		this.factory.setJpaPropertyMap(properties);
		this.factory.setManagedTypes(PersistenceManagedTypes.of(Payment.class.getName()));
		this.factory.afterPropertiesSet();
		this.entities = SharedEntityManagerCreator.createSharedEntityManager(this.factory.getObject());
		this.transactions = this.database.fenced(new JpaTransactionManager(this.factory.getObject()), dataSource);
	}

	private void locked(long token, Runnable work) {
		TenantDatabase.locked(LockName.of("payments"), token, this.transactions, work);
	}

	@SuppressWarnings("serial")
	private static final class SchemaPerTenant
			extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {

		private final DataSource dataSource;

		SchemaPerTenant(DataSource dataSource) {
			this.dataSource = dataSource;
		}

		@Override
		protected DataSource selectAnyDataSource() {
			return this.dataSource;
		}

		@Override
		protected DataSource selectDataSource(String tenant) {
			return this.dataSource;
		}

		/** Each driver follows one of the two calls, and ignores the other. */
		@Override
		public Connection getConnection(String tenant) throws SQLException {
			Connection connection = super.getConnection(tenant);
			connection.setSchema(tenant);
			connection.setCatalog(tenant);
			return connection;
		}

	}

	private final class PresentTenant implements CurrentTenantIdentifierResolver<String> {

		@Override
		public String resolveCurrentTenantIdentifier() {
			return HibernateTenantTests.this.tenant;
		}

		@Override
		public boolean validateExistingCurrentSessions() {
			return false;
		}

	}

	/** A payment. */
	@Entity(name = "paid")
	static class Payment {

		@Id
		int id;

		Payment() {
		}

		Payment(int id) {
			this.id = id;
		}

	}

}
