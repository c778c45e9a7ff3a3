package com.example.shop;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.testkit.PostgresDatabase;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each transaction chooses its tenant with {@code set local}, so a refresh can run before
 * that choice. The generated programs have the usual cases, and these are the limits.
 */
@Tag("slow")
class TenantSettingTests {

	private static final List<Long> KEY = List.of(1L);

	private static final String SCHEMA = "set local search_path = acme";

	private static final String TABLES = """
			create table %1$s.invoice (id bigint primary key, total int, tenant text);
			create table %1$s.items (invoice_id bigint, amount int, tenant text);
			insert into %1$s.invoice values (1, 0, '%2$s');
			insert into %1$s.items values (1, %3$d, '%2$s');
			""";

	private static final String ACME = "create schema acme;" + TABLES.formatted("acme", "acme", 70);

	private static final String DEFAULT_TENANT = TABLES.formatted("public", "default", 5);

	private final String url = PostgresDatabase.create().url();

	private final JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(this.url));

	private final Chooser listener = new Chooser();

	private String queryMode = "extended";

	private Shop shop;

	@AfterEach
	void stop() {
		this.shop.close();
	}

	@Test
	void schemaThatTheMethodChoosesIsLeftAloneUntilAListenerChoosesIt() {
		start(ACME + DEFAULT_TENANT);
		assertTotal("acme", 70, 1, close(SCHEMA, Call.TRANSACTION, ""));
		Outcome read = close(SCHEMA, Call.READ_ONLY_TRANSACTION, "");
		assertThat(read.seen()).containsExactly("acme");
		assertThat(read.warnings()).singleElement().asString().contains("Invoice was not refreshed");
		this.listener.statement = SCHEMA;
		assertTotal("acme", 80, 0, close("", Call.TRANSACTION, "update acme.items set amount = 80"));
		assertTotal("acme", 80, 0, close("", Call.NO_TRANSACTION, ""));
		// The method could have read the items before its transaction
		assertTotal("acme", 90, 1, close("", Call.NO_TRANSACTION, "update acme.items set amount = 90"));
	}

	@Test
	void schemaThatAppearsLaterFailsOneCallWithNothingWritten() {
		start(DEFAULT_TENANT);
		assertTotal("public", 5, 0, close("", Call.TRANSACTION, ""));
		this.admin.execute(ACME);
		assertRefusedWithNothingWritten(close(SCHEMA, Call.TRANSACTION, ""), "acme");
		assertTotal("acme", 70, 1, close(SCHEMA, Call.TRANSACTION, ""));
	}

	@Test
	void tableThatOnlyTheTenantHasIsNotMissedOutsideOfATransaction() {
		start(ACME);
		this.listener.statement = SCHEMA;
		assertTotal("acme", 70, 0, close("", Call.TRANSACTION, ""));
		assertTotal("acme", 70, 0, close("", Call.NO_TRANSACTION, ""));
		assertTotal("acme", 80, 1, close("", Call.NO_TRANSACTION, "update acme.items set amount = 80"));
		assertTotal("acme", 90, 0, close("", Call.TRANSACTION, "update acme.items set amount = 90"));
	}

	@Test
	void tableThatIsMissingInATransactionFailsOneCallWithARemedy() {
		start(ACME);
		this.listener.statement = SCHEMA;
		assertTotal("acme", 70, 0, close("", Call.TRANSACTION, ""));
		this.listener.statement = "";
		assertThat(close(SCHEMA, Call.TRANSACTION, "").failure()).hasMessageContaining("TransactionExecutionListener");
		assertTotal("acme", 70, 1, close(SCHEMA, Call.TRANSACTION, ""));
	}

	@ParameterizedTest
	@ValueSource(strings = { "current_setting('app.tenant', true)", "current_setting('app.tenant')",
			"current_setting('app.tenant')::regnamespace::text" })
	void policyWithoutItsSettingHidesRowsOrFails(String tenant) {
		start(ACME + DEFAULT_TENANT.replace("default", "acme") + "drop table acme.invoice, acme.items;"
				+ policy("invoice", tenant) + policy("items", tenant));
		String choice = "set local app.tenant = 'acme'";
		assertTotal("public", 5, 1, close(choice, Call.TRANSACTION, ""));
		assertTotal("public", 5, 1, close(choice, Call.NO_TRANSACTION, ""));
		this.listener.statement = choice;
		assertTotal("public", 5, 0, close("", Call.NO_TRANSACTION, ""));
		assertTotal("public", 0, 0, close("", Call.TRANSACTION, "delete from items"));
	}

	@Test
	void policyOnlyForTheElementsDoesNotEmptyTheirCollection() {
		start(DEFAULT_TENANT + policy("items", "current_setting('app.tenant', true)"));
		assertTotal("public", 5, 1, close("set local app.tenant = 'default'", Call.TRANSACTION, ""));
	}

	@Test
	void policyThatAMigrationAddsIsNoticed() {
		start(DEFAULT_TENANT);
		assertTotal("public", 5, 0, close("", Call.TRANSACTION, ""));
		this.admin.execute(policy("invoice", "current_setting('app.tenant', true)"));
		assertTotal("public", 5, 1, close("set local app.tenant = 'default'", Call.TRANSACTION, ""));
	}

	@Test
	void policyThatShowsTheRowOfADefaultTenantWritesNothing() {
		String tenant = "tenant()";
		start(DEFAULT_TENANT + """
				create function tenant() returns text language sql
				as $$ select coalesce(nullif(current_setting('app.tenant', true), ''), 'default') $$;
				""" + "alter table invoice drop constraint invoice_pkey;"
				+ "insert into invoice values (1, 0, 'acme'); insert into items values (1, 70, 'acme');"
				+ policy("invoice", tenant) + policy("items", tenant));
		assertRefusedWithNothingWritten(close("set local app.tenant = 'acme'", Call.TRANSACTION, ""), "public");
	}

	@Test
	void archiveWithTheSameTablesTakesNoProtectionAway() {
		start(DEFAULT_TENANT + ACME);
		assertTotal("public", 6, 0, close("", Call.TRANSACTION, "update items set amount = 6"));
		assertTotal("public", 7, 0, close("", Call.NO_TRANSACTION, "update items set amount = 7"));
		assertThat(close("", Call.TRANSACTION, "delete from invoice").isRefused()).isTrue();
	}

	@ParameterizedTest
	@EnumSource(names = { "TRANSACTION", "NO_TRANSACTION" })
	void onlyTenantIsNotRefusedAfterAValueHasChangedBack(Call call) {
		start(DEFAULT_TENANT + "create schema extensions;" + policy("invoice", "current_setting('app.tenant')"),
				"set app.tenant = 'default'");
		this.listener.statement = "set local search_path = extensions, public";
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.inRequest(() -> {
			Invoice invoice = this.shop.entities().find(Invoice.class, 1L);
			this.admin.execute("update invoice set total = 7");
			this.shop.callLocked(call, KEY, () -> this.shop.see(invoice.total));
			this.admin.execute("update invoice set total = 0");
			this.shop.callLocked(Call.TRANSACTION, KEY, () -> invoice.total += 11);
		}));
		assertThat(outcome.seen()).containsExactly("7");
		assertTotal("public", 10, 0, outcome);
	}

	@Test
	void methodWithoutAnyTransactionIsWarnedOfAHiddenRow() {
		start(DEFAULT_TENANT + policy("invoice", "current_setting('app.tenant', true)"));
		this.listener.statement = "set local app.tenant = 'default'";
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.inRequest(() -> {
			this.shop.call(Call.TRANSACTION, () -> this.shop.entities().find(Invoice.class, 1L));
			this.shop.callLocked(Call.NO_TRANSACTION, KEY,
					() -> this.shop.see(this.shop.entities().find(Invoice.class, 1L).tenant));
		}));
		assertThat(outcome.seen()).containsExactly("default");
		assertThat(outcome.warnings()).singleElement().asString().contains("Invoice was not refreshed");
	}

	@Test
	void policyOfANamesakeAndALongerSearchPathTakeNoProtectionAway() {
		this.queryMode = "simple";
		start(DEFAULT_TENANT + ACME + "create schema reports;" + policy("acme.items", "current_setting('app.tenant')"));
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.call(Call.TRANSACTION, () -> {
			Invoice invoice = this.shop.entities().find(Invoice.class, 1L);
			Hibernate.initialize(invoice.items);
			// The questions to the catalog have left no subtransaction open
			this.shop.jdbc().execute("select pg_export_snapshot(); set local search_path = reports, public");
			this.shop.elsewhere(() -> this.admin.execute("update invoice set total = 7; delete from items"));
			this.shop.callLocked(Call.TRANSACTION, KEY, () -> invoice.total += 1 + invoice.items.size());
		}));
		assertTotal("public", 7, 0, outcome);
	}

	@Test
	void rowThatAllSettingsShowMayChangeAgainBeforeTheWrite() {
		start(DEFAULT_TENANT + policy("invoice", "'default' or current_setting('app.user', true) = 'admin'"));
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.inRequest(() -> {
			this.shop.entities().find(Invoice.class, 1L);
			this.admin.execute("update invoice set total = 7");
			this.shop.callLocked(Call.TRANSACTION, KEY, () -> this.shop.jdbc()
				.execute("set local \"app.user\" = 'ann'; update invoice set total = total + 1"));
		}));
		assertTotal("public", 7, 0, outcome);
	}

	@Test
	void referenceIsClearedOnlyIfItsTargetIsInSight() {
		start(DEFAULT_TENANT + policy("invoice", "current_setting('app.tenant', true)") + """
				create table reminder (id bigint primary key, sent int, invoice_tenant text);
				insert into reminder values (1, 0, 'default');
				""");
		this.listener.statement = "set local app.tenant = 'default'";
		assertThat(remind("", "").warnings()).anyMatch((each) -> each.contains("Reminder was not refreshed"));
		assertThat(this.admin.queryForObject("select invoice_tenant from reminder", String.class)).isEqualTo("default");
		this.listener.statement = "set local app.tenant = 'default'";
		assertThat(remind(this.listener.statement, "update reminder set invoice_tenant = null").warnings()).isEmpty();
		assertThat(this.admin.queryForObject("select invoice_tenant from reminder", String.class)).isNull();
	}

	private Outcome remind(String choiceUnderLock, String otherHolder) {
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.inRequest(() -> {
			this.shop.call(Call.TRANSACTION, () -> this.shop.entities().find(Reminder.class, 1L));
			this.admin.execute(otherHolder);
			this.listener.statement = choiceUnderLock;
			this.shop.callLocked(Call.TRANSACTION, KEY, () -> this.shop.entities().find(Reminder.class, 1L).sent++);
		}));
		assertThat(outcome.failure()).isNull();
		return outcome;
	}

	private void start(String script) {
		start(script, "");
	}

	private void start(String script, String afterLogin) {
		String user = "clerk_" + this.admin.queryForObject("select current_database()", String.class);
		this.admin.execute(script + """
				create role %1$s; grant all on schema public to %1$s; grant pg_read_all_data, pg_write_all_data to %1$s
				""".formatted(user));
		this.shop = Shop.of(List.of(Invoice.class, Reminder.class), List.of(this.listener),
				this.url + "&preferQueryMode=" + this.queryMode, "spring.jpa.hibernate.ddl-auto=none",
				"spring.datasource.hikari.connection-init-sql=set role " + user + ";" + afterLogin);
		this.listener.jdbc = this.shop.jdbc();
	}

	private static String policy(String table, String tenant) {
		return "alter table %1$s enable row level security; create policy own on %1$s using (tenant = %2$s);"
			.formatted(table, tenant);
	}

	/**
	 * Reads the invoice, and then sums it up under the lock.
	 * @param choice the statement with which each transactional method begins
	 */
	private Outcome close(String choice, Call call, String otherHolder) {
		return this.shop.run(List.of(), true, () -> this.shop.inRequest(() -> {
			AtomicReference<Invoice> read = new AtomicReference<>();
			this.shop.call(Call.READ_ONLY_TRANSACTION, () -> {
				this.shop.jdbc().execute(choice);
				read.set(this.shop.entities().find(Invoice.class, 1L));
				Hibernate.initialize(read.get().items);
			});
			this.admin.execute(otherHolder);
			this.shop.callLocked(call, KEY, () -> this.shop.call(Call.TRANSACTION, () -> {
				Invoice invoice = read.get();
				this.shop.jdbc().execute(choice);
				this.shop.see(invoice.tenant);
				invoice.total = 1 + invoice.items.stream().mapToInt(Integer::intValue).sum();
			}));
		}));
	}

	private void assertTotal(String schema, int sum, int warnings, Outcome outcome) {
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).hasSize(warnings);
		assertThat(this.admin.queryForObject("select total from " + schema + ".invoice", Integer.class))
			.isEqualTo(1 + sum);
		this.admin.update("update " + schema + ".invoice set total = 0");
	}

	private void assertRefusedWithNothingWritten(Outcome outcome, String schema) {
		assertThat(outcome.isRefused()).as("%s", outcome).isTrue();
		assertThat(outcome.failure()).hasMessageContaining("from another tenant")
			.hasMessageContaining("TransactionExecutionListener");
		assertThat(this.admin.queryForList("select total from " + schema + ".invoice where tenant = 'acme'",
				Integer.class))
			.containsExactly(0);
	}

	@Entity(name = "Invoice")
	static class Invoice {

		@Id
		long id;

		int total;

		String tenant;

		@ElementCollection
		@CollectionTable(name = "items")
		@Column(name = "amount")
		List<Integer> items;

	}

	/** Its foreign key is not an ID, so only a join finds the invoice. */
	@Entity(name = "Reminder")
	static class Reminder {

		@Id
		long id;

		int sent;

		@ManyToOne
		@JoinColumn(name = "invoice_tenant", referencedColumnName = "tenant")
		Invoice invoice;

	}

	private static final class Chooser implements TransactionExecutionListener {

		JdbcTemplate jdbc;

		String statement = "";

		@Override
		public void afterBegin(TransactionExecution transaction, Throwable failure) {
			if (!this.statement.isEmpty()) {
				this.jdbc.execute(this.statement);
			}
		}

	}

}
