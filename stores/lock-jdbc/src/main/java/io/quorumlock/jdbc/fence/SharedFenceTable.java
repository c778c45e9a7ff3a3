package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.quorumlock.jdbc.fence.Fence.State;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.RestoreSigns;
import io.quorumlock.jdbc.store.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The fence table that a database had when the application started, and that may have
 * been dropped since. The connection must not be in a transaction of the application,
 * because each method commits or rolls back.
 */
public final class SharedFenceTable {

	/** How long a statement waits for a table that is locked. */
	private static final int SECONDS = 1;

	private final Fence fence;

	private final Connection connection;

	/** The dialect, or {@code null} for the {@link PortableFence}. */
	private final @Nullable Dialect dialect;

	/** The name with its schema, because a pooled connection may still have a tenant. */
	private final String name;

	private final boolean isBesideLocks;

	/**
	 * Prepares the use of the table.
	 * @param schema the schema in which the table was, if that is known
	 * @param isBesideLocks whether the database also has the other tables for locks
	 */
	public SharedFenceTable(Fence fence, Connection connection, @Nullable String schema, boolean isBesideLocks)
			throws SQLException {
		this.fence = fence;
		this.connection = connection;
		this.dialect = Dialect.find(connection).orElse(null);
		this.name = (this.dialect != null) ? fence.lookup(connection).sql(schema) : fence.named("lock_fence");
		this.isBesideLocks = isBesideLocks;
	}

	/**
	 * Returns whether the table is missing.
	 * @throws SQLException if it cannot be read for another reason
	 */
	public boolean isMissing() throws SQLException {
		if (this.dialect == null) {
			return !new PortableTable(this.connection, this.fence.prefix(), () -> SECONDS).exists();
		}
		return isMissing(this.name);
	}

	private boolean isMissing(String table) throws SQLException {
		try {
			FenceSetupCommits.around(this.connection,
					(same) -> new FenceTableCheck(this.fence, table, same, State.RUNNING, SECONDS)
						.query("select 1 from lock_fence where 1 = 0", List.of()));
			return false;
		}
		catch (SQLException ex) {
			if (Schema.isMissing(ex)) {
				return true;
			}
			throw ex;
		}
	}

	/**
	 * Returns whether the restore of a dump may be about to create the table. That
	 * restore would fail if the table existed.
	 */
	public boolean mayBeRestored(Duration missingFor) throws SQLException {
		if (missingFor.compareTo(RestoreSigns.ONE_TABLE) < 0) {
			return true;
		}
		if (this.isBesideLocks) {
			// If the other tables are gone too, the store decides when to create them all
			return isMissing(this.name.substring(0, this.name.length() - "fence".length()) + "name");
		}
		return this.dialect == Dialect.POSTGRESQL && missingFor.compareTo(RestoreSigns.ALL_TABLES) < 0
				&& hasRestoringClient();
	}

	private boolean hasRestoringClient() throws SQLException {
		try {
			return RestoreSigns.of(this.connection, "", true).hasRestoringClient();
		}
		catch (SQLException ex) {
			if (FenceLookup.isUnreachable(ex)) {
				return false;
			}
			throw ex;
		}
		finally {
			FenceSetupCommits.rollBack(this.connection);
		}
	}

	/** Returns whether the settings would let a starting application create the table. */
	public boolean mayBeCreated() {
		return (this.dialect != null && !this.isBesideLocks) || this.fence.portable().mayCreateTable(this.connection);
	}

	/** Creates the table, unless another instance has just done so. */
	public void create() throws SQLException {
		Dialect known = this.dialect;
		FenceSetupCommits.around(this.connection, (known == null) ? this.fence::createTable
				: (same) -> Schema.run(same, Schema.fenceScript(known, "lock_").replace("lock_fence", this.name)));
	}

	/** Returns the path in the jar of the script that creates the table. */
	public String script() throws SQLException {
		return "io/quorumlock/jdbc/fence-"
				+ ((this.dialect != null) ? this.dialect.suffix() : PortableVendor.of(this.connection).suffix())
				+ ".sql";
	}

}
