package io.quorumlock.spring.reads.jpa;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import org.hibernate.LockMode;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.persister.entity.EntityPersister;

/**
 * Tells which differences from a row the request may have caused itself. Taking such a
 * difference over does no harm, but a refusal or a second run of the callbacks would
 * change a program in which nobody competes. The questions cost statements, so they are
 * asked only in those two cases.
 */
record OwnWrites(RefreshContext refresh, LoadedEntity entity) {

	/** Looks for an assignment to a column, such as {@code new.total := 0}. */
	private static final String ASSIGNING_TRIGGER = """
			select 1 from pg_trigger join pg_proc f on f.oid = tgfoid
			where tgrelid = to_regclass(?::text) and replace(prosrc, '"', '') ~*
			    replace('(;|\\m(begin|then|else|loop))(\\s|--[^\\n]*)*new\\.#\\s*:?=|\\minto\\s+new\\.#\\M', '#',
			        regexp_replace(replace(?::text, '"', ''), '\\W', '.', 'g'))""";

	/**
	 * Asks for the state of the transaction that has last written a row. The row has only
	 * the lower 32 bits of its ID.
	 */
	private static final String LAST_WRITER = """
			select id(e), cast(sql('txid_status(txid_current_if_assigned() - 2147483648 +
			    ((cast(cast(? as text) as bigint) - txid_current_if_assigned() + 2147483648) & 4294967295))',
			    column(e.xmin as String)) as String)
			from %s e where id(e) in :ids""";

	/** Returns those of the attributes that only another holder can have changed. */
	List<EntityAttribute> excludeFrom(List<EntityAttribute> differences) {
		List<EntityAttribute> others = differences.stream().filter((each) -> !mayBeSetByDatabase(each)).toList();
		return (others.isEmpty() || isUpdatedPastSession()) ? List.of() : others;
	}

	private boolean mayBeSetByDatabase(EntityAttribute attribute) {
		if (!this.refresh.wrote(this.entity.key(), Part.ROW, 0)) {
			return false;
		}
		int position = attribute.root().position();
		if (this.entity.isComputed(attribute) || this.entity.isTime(attribute)
				|| !type().getPropertyInsertability()[position]
				|| (this.entity.loaded(attribute) == null && HibernateVersions.insertsDynamically(type()))) {
			return true;
		}
		List<SelectableMapping> columns = new ArrayList<>();
		type().getAttributeMapping(position).forEachSelectable((i, column) -> columns.add(column));
		return columns.stream().anyMatch((each) -> isTransformed(each) || isAssignedByTrigger(each));
	}

	private static boolean isTransformed(SelectableMapping column) {
		String write = column.getCustomWriteExpression();
		return write != null && !write.matches("\\?|cast\\(\\? as .*");
	}

	private boolean isAssignedByTrigger(SelectableMapping column) {
		String table = column.getContainingTableExpression();
		return isOnPostgres(table) && this.refresh.session().doReturningWork((connection) -> {
			try (PreparedStatement statement = connection.prepareStatement(ASSIGNING_TRIGGER)) {
				statement.setString(1, table);
				statement.setString(2, column.getSelectionExpression());
				try (ResultSet found = statement.executeQuery()) {
					return found.next();
				}
			}
		});
	}

	/**
	 * Returns whether the running transaction has updated the row in another way than by
	 * a flush, for example with JDBC. No other transaction in progress can have written a
	 * row that it sees.
	 */
	private boolean isUpdatedPastSession() {
		if (this.entity.entry().getLockMode() == LockMode.WRITE || !this.refresh.session().isTransactionInProgress()
				|| !isOnPostgres(type().getPropertySpaces()[0])) {
			return false;
		}
		RowQuery query = RowQuery.of(LAST_WRITER.formatted(type().getEntityName()), List.of(), HibernateFilters.NONE,
				0);
		Map<EntityKey, List<Object[]>> rows = this.refresh.read(query, List.of(this.entity.key()), true);
		return rows != null
				&& rows.values().stream().flatMap(List::stream).anyMatch((row) -> "in progress".equals(row[1]));
	}

	private boolean isOnPostgres(String table) {
		return this.refresh.shared().tables().describe(this.refresh.session(), table).known();
	}

	private EntityPersister type() {
		return this.entity.entry().getPersister();
	}

}
