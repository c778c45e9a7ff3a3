package io.quorumlock.spring.versions;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.fence.FenceTables;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The table of the portable fence on Derby, which exists since version 1.0-rc3. This
 * class calls internal classes, because an application cannot choose its token. Of the
 * releases, only the one that is being recorded has to run it.
 */
final class PortableFenceState {

	static final String SCRIPT = "io/quorumlock/jdbc/fence-derby.sql";

	static final long TOKEN = 17;

	/** A name whose hash depends on the character set. */
	private static final String LOCK = "shop/Zo\u00eb";

	private final Connection connection;

	private final JdbcTemplate database;

	private final String prefix;

	private final Fence fence;

	PortableFenceState(Connection connection, String prefix) {
		this.connection = connection;
		this.database = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
		this.prefix = prefix;
		this.fence = new Fence(prefix);
	}

	static String resource(String release) {
		return "io/quorumlock/spring/versions/" + release + "/Portable-fence.txt";
	}

	/** Creates the table, and leaves the rows of a lock and of the cleanup. */
	static void use(String url, String prefix) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			PortableFenceState state = new PortableFenceState(connection, prefix);
			state.fence.createTable(connection);
			assertThat(state.enter(TOKEN)).isEqualTo(Fence.Outcome.ENTERED);
			state.sweep();
		}
	}

	Fence.Outcome enter(long token) throws SQLException {
		return new FenceTables(this.fence, () -> null).open(this.connection, true, () -> 0)
			.enter(Fence.State.NEW, LOCK, token, List.of());
	}

	void sweep() throws SQLException {
		assertThat(new FenceSweep(this.fence, null).step(this.connection).state()).isEqualTo(FenceSweep.State.COMPLETE);
	}

	/** Returns a statement for each row. */
	List<String> rows() {
		return this.database.query(
				"select id_high, id_low, name, token, raised_at from " + this.prefix + "fence order by name",
				(row, index) -> ("insert into lock_fence (id_high, id_low, name, token, raised_at)%n"
						+ "values (%d, %d, '%s', %d, '%s');%n")
					.formatted(row.getLong(1), row.getLong(2), row.getString(3), row.getLong(4), row.getString(5)));
	}

	void load(String recorded) {
		List.of(recorded.replace("lock_fence", this.prefix + "fence").split(";\n")).forEach(this.database::execute);
	}

}
