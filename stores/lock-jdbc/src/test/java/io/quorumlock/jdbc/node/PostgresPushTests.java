package io.quorumlock.jdbc.node;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.quorumlock.node.LeaseNode;
import io.quorumlock.testing.PushContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Messages through PostgreSQL.
 */
class PostgresPushTests extends PushContract {

	/** A row for each channel of each connection, by the lock that marks it. */
	static final String SUBSCRIPTIONS = "from pg_locks join pg_stat_activity using (pid) where locktype = 'advisory' "
			+ "and datname = current_database() and state = 'idle' and query like '%hashtextextended(''%'";

	private static PostgresDatabase database;

	private List<DatabaseClient> clients = List.of();

	@BeforeAll
	static void start() {
		database = PostgresDatabase.create();
	}

	@AfterAll
	static void stop() {
		if (database != null) {
			database.close();
		}
	}

	@BeforeEach
	void connect() {
		this.clients = List.of(new DatabaseClient(database.dataSource()).connected(),
				new DatabaseClient(database.dataSource()).connected());
	}

	@AfterEach
	void close() {
		this.clients.forEach(DatabaseClient::close);
	}

	@Override
	protected void on(int client, Consumer<LeaseNode> action) {
		this.clients.get(client).on(action);
	}

	@Override
	protected void await(String what, BooleanSupplier condition) {
		Await.until(what, condition);
	}

	@Override
	protected void disconnect() {
		List<String> pids = database.query("select distinct pid " + SUBSCRIPTIONS);
		assertThat(pids).isNotEmpty();
		String terminate = "select pg_terminate_backend(pid) from pg_stat_activity where pid in ("
				+ String.join(", ", pids) + ")";
		Await.until("they have ended", () -> database.query(terminate), (seen) -> seen.isEmpty());
	}

}
