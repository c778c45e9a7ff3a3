package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.hibernate.LockMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Records which attributes the running transaction of a session has written. The database
 * has locked their rows since then, so no other holder can have changed them, whatever
 * the database has made of the values.
 * <p>
 * Hibernate gives an entity the lock mode {@code WRITE} from its first statement to the
 * end of the transaction.
 */
final class FlushedAttributes {

	private final Map<EntityEntry, Flush> flushes = new WeakHashMap<>(0);

	/** Notes a flush, which Hibernate drops again if a query does not need it. */
	void planned(EntityEntry entry, int @Nullable [] dirty) {
		BitSet planned = new BitSet();
		for (int i = 0; dirty != null && i < dirty.length; i++) {
			planned.set(dirty[i]);
		}
		BitSet earlier = entry.isExistsInDatabase() ? changed(entry) : all(entry.getPersister());
		this.flushes.put(entry, new Flush(earlier, planned, entry.getLoadedState()));
	}

	/** Returns the positions of the attributes whose columns were all written. */
	BitSet of(EntityEntry entry) {
		BitSet changed = changed(entry);
		if (changed.isEmpty()) {
			return changed;
		}
		EntityPersister type = entry.getPersister();
		Set<String> tables = changed.stream()
			.boxed()
			.flatMap((i) -> writtenColumns(type, i).stream())
			.map(SelectableMapping::getContainingTableExpression)
			.collect(Collectors.toSet());
		BitSet written = new BitSet();
		(HibernateVersions.updatesWholeRows(type) ? all(type) : changed).stream().filter((i) -> {
			List<SelectableMapping> columns = writtenColumns(type, i);
			return !columns.isEmpty() && tables.contains(columns.get(0).getContainingTableExpression());
		}).forEach(written::set);
		return written;
	}

	private BitSet changed(EntityEntry entry) {
		if (entry.getLockMode() != LockMode.WRITE) {
			return new BitSet();
		}
		Flush last = this.flushes.get(entry);
		if (last == null) {
			// Hibernate inserts an entity with an identity column before the flush. But
			// the recording may also have begun after an update
			EntityPersister type = entry.getPersister();
			boolean whole = type.getPropertySpaces().length == 1 && HibernateVersions.updatesWholeRows(type);
			return whole ? all(type) : new BitSet();
		}
		BitSet changed = (BitSet) last.earlier().clone();
		if (entry.getLoadedState() != last.formerState()) {
			changed.or(last.planned());
		}
		return changed;
	}

	private static BitSet all(EntityPersister type) {
		return IntStream.range(0, type.getPropertyTypes().length).collect(BitSet::new, BitSet::set, BitSet::or);
	}

	/**
	 * Returns the columns of an attribute, or none if an update leaves any of them out.
	 */
	private static List<SelectableMapping> writtenColumns(EntityPersister type, int position) {
		List<SelectableMapping> columns = new ArrayList<>();
		if (type.getPropertyUpdateability()[position] && !type.getPropertyTypes()[position].isCollectionType()) {
			type.getAttributeMapping(position).forEachSelectable((i, column) -> columns.add(column));
		}
		return columns.stream().allMatch((each) -> each.isUpdateable() && !each.isFormula()) ? columns : List.of();
	}

	void clear() {
		this.flushes.clear();
	}

	/**
	 * The last flush of an entity.
	 *
	 * @param earlier the attributes that the transaction had changed in the row before
	 * @param formerState the loaded state, which Hibernate replaces when it has sent the
	 * update
	 */
	@SuppressWarnings("ArrayRecordComponent") // Only its identity counts
	private record Flush(BitSet earlier, BitSet planned, Object @Nullable [] formerState) {

	}

}
