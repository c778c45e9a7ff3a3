package io.quorumlock.spring.reads.jpa;

import java.sql.Blob;
import java.sql.Clob;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.jpa.SessionHistory.Change;
import io.quorumlock.spring.reads.jpa.SessionHistory.Hiding;
import io.quorumlock.spring.reads.jpa.SessionHistory.KeyColumn;
import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import io.quorumlock.spring.reads.jpa.SessionHistory.UnsavedAttribute;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.type.OneToOneType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * An entity of the session, which finds out in which attributes another holder has
 * changed its row.
 */
final class LoadedEntity {

	private final RefreshContext refresh;

	private final Object entity;

	private final EntityEntry entry;

	private final EntityPersister type;

	/** What the session takes for the row. A read-only entity has only its own values. */
	private final Object[] loaded;

	private final StoredValueComparator values;

	private final @Nullable CallbackEffect effect;

	/** The positions of the attributes that the running transaction has written. */
	private final BitSet flushed;

	/** The values of the row, with a key in the place of an entity. */
	private final IdentityHashMap<EntityAttribute, @Nullable Object> row = new IdentityHashMap<>();

	/** The attributes in which the row differs from the loaded state. */
	private final List<EntityAttribute> differences = new ArrayList<>(0);

	/** Is filled before any entity is updated, because it depends on their states. */
	private final List<EntityAttribute> savedRemovals = new ArrayList<>(0);

	/** Whether any of these differences comes from another holder. */
	private boolean rowChanged;

	LoadedEntity(RefreshContext refresh, Object entity, EntityEntry entry) {
		this.refresh = refresh;
		this.entity = entity;
		this.entry = entry;
		this.type = entry.getPersister();
		Object[] state = entry.getLoadedState();
		this.loaded = (state != null) ? state : this.type.getValues(entity);
		this.effect = refresh.history().callbackEffect(entry);
		if (this.effect != null) {
			this.effect.includeLoadedState();
		}
		this.flushed = refresh.history().flushed().of(entry);
		// The second-level cache keeps values as an earlier session has written them
		this.values = refresh.values(wrote(Part.ROW) || this.type.canReadFromCache());
	}

	EntityKey key() {
		return this.entry.getEntityKey();
	}

	Object entity() {
		return this.entity;
	}

	EntityEntry entry() {
		return this.entry;
	}

	@Nullable CallbackEffect effect() {
		return this.effect;
	}

	IdentityHashMap<EntityAttribute, @Nullable Object> row() {
		return this.row;
	}

	@Nullable Object loaded(EntityAttribute attribute) {
		return attribute.in(this.loaded);
	}

	@Nullable Object current(EntityAttribute attribute) {
		return attribute.in(this.type.getValues(this.entity));
	}

	private boolean wrote(Change what) {
		return this.refresh.wrote(key(), what, 0);
	}

	/**
	 * Compares an attribute with its row.
	 * @param stored the value in the row, with a key in the place of an entity
	 */
	void compare(EntityAttribute attribute, @Nullable Object stored) {
		Object held = loaded(attribute);
		if (!EntityAttribute.isFetched(held)) {
			return;
		}
		this.row.put(attribute, stored);
		if (this.flushed.get(attribute.root().position())) {
			return;
		}
		// Hibernate does not record an edit of the mappedBy side in the loaded state
		if (this.values.isSame(attribute.type(), attribute.mapping(), held, stored)
				&& (!isInverse(attribute) || this.values.isSame(attribute.type(), current(attribute), stored))) {
			return;
		}
		if (isWorkOfListener(attribute, stored)) {
			return;
		}
		this.differences.add(attribute);
		if (hasSavedRemoval(attribute)) {
			this.savedRemovals.add(attribute);
		}
	}

	/**
	 * Listeners that encrypt a value can leave the plain text in the loaded state after a
	 * load, and the cipher text after a write.
	 */
	private boolean isWorkOfListener(EntityAttribute attribute, @Nullable Object stored) {
		StoredValueComparator exact = this.values.exact();
		// A read-only entity has no loaded state, which would show what a flush has
		// written
		if (this.effect != null && this.entry.isReadOnly()
				&& this.effect.turnedInAnyCallback(exact, attribute, stored, loaded(attribute))) {
			return true;
		}
		return (this.effect != null && this.effect.turned(exact, attribute, stored, loaded(attribute)))
				|| (this.refresh.shared().callbacks(this.type).beforeLoad() && wrote(Part.ROW)
						&& !attribute.type().isAssociationType()
						&& exact.isSame(attribute.type(), current(attribute), stored));
	}

	/**
	 * Tells the refresh what another holder has changed. Call this once all entities are
	 * compared.
	 */
	void report() {
		for (EntityAttribute each : this.differences) {
			if (isInverse(each) || isLocator(each) || isOwnWork(each) || isComputed(each) || leadsToHiddenRow(each)) {
				continue;
			}
			this.rowChanged = true;
			// The caller may have changed a read-only entity, and the database may have
			// computed a value that Hibernate does not insert
			if (!this.entry.isReadOnly()
					&& (this.type.getPropertyInsertability()[each.root().position()] || !wrote(Part.ROW))) {
				this.refresh.changes()
					.merge(key(), each.type().isAssociationType() ? Part.FOREIGN_KEY : Part.ROW,
							(first, second) -> (first == Part.ROW) ? second : first);
			}
		}
	}

	private static boolean isInverse(EntityAttribute attribute) {
		return attribute.type() instanceof OneToOneType;
	}

	/** Hibernate loads a foreign key as {@code null} if it does not find the row. */
	private boolean leadsToHiddenRow(EntityAttribute attribute) {
		return loaded(attribute) == null && attribute.type().isAssociationType()
				&& (this.refresh.hidden().contains(this.values.keyOf(this.row.get(attribute)))
						|| resolve(attribute) == null);
	}

	/** Tells the refresh why the query has not found the entity. */
	void notFound() {
		SessionHistory history = this.refresh.history();
		if ((this.refresh.hideRowsNow(this.type.getPropertySpaces()) && rowDespiteRestriction() == null)
				|| (history.knowsOrigins() && history.origins().comesFromOtherName(this.entry))) {
			outOfSight();
		}
		else if (isOnlyHidden()) {
			this.refresh.hidden().add(key());
		}
		else {
			this.refresh.changes().put(key(), Part.DELETION);
		}
	}

	/** Returns whether others have hidden a row that the query has not found. */
	boolean isDeletedSoftly() {
		if (rowDespiteRestriction() != null && !isOnlyHidden()) {
			return true;
		}
		// No query finds a row with @SoftDelete, which the method may have deleted itself
		List<String> tables = List.of(this.type.getPropertySpaces());
		return this.type.getSoftDeleteMapping() != null
				&& !this.refresh.shared().tables().wereWritten(this.refresh.session(), tables);
	}

	/** A policy hides a row from this query too, unlike a restriction of the mapping. */
	private Object @Nullable [] rowDespiteRestriction() {
		return this.type.hasWhereRestrictions()
				? this.type.getDatabaseSnapshot(this.entry.getId(), this.refresh.session()) : null;
	}

	/** Leaves the entity alone, because the tenant may not have been chosen yet. */
	void outOfSight() {
		this.refresh.hidden().add(key());
		this.refresh.outOfSight().add(key());
	}

	/**
	 * A row that a restriction hides counts as deleted, unless the session has hidden it
	 * itself, or has found it as it is, for example with a native query.
	 */
	private boolean isOnlyHidden() {
		SessionHistory history = this.refresh.history();
		if (history.timeOf(key(), new Hiding()) > history.timeOf(key(), Part.ROW)) {
			return true;
		}
		// This query ignores the restriction, and does not read embedded objects
		Object[] row = this.type.getDatabaseSnapshot(this.entry.getId(), this.refresh.session());
		if (row == null) {
			return false;
		}
		if (differsFrom(row)) {
			if (!this.entry.isReadOnly() || !wrote(Part.ROW)) {
				return false;
			}
			// Hibernate no longer knows what the session has written into the row
			warnOfReadOnly();
		}
		else if (wrote(Part.ROW)) {
			// That saves reading the row at each lock
			history.wrote(key(), new Hiding());
		}
		else {
			warnOfChange("a restriction hides the row of a " + this.type.getEntityName());
		}
		return true;
	}

	private boolean differsFrom(Object[] row) {
		Type[] types = this.type.getPropertyTypes();
		int[] modified = this.type.findModified(row, this.loaded, this.entity, this.refresh.session());
		return modified != null && !IntStream.of(modified)
			.allMatch((i) -> types[i].isComponentType() || (!types[i].isAssociationType()
					&& this.values.isSame(types[i], this.type.getAttributeMapping(i), this.loaded[i], row[i])));
	}

	void warnOfReadOnly() {
		this.refresh.findings()
			.outdated("a read-only " + this.type.getEntityName() + " differs from its row",
					PersistenceContexts.READ_UNDER_LOCK + ", or load them without a read-only transaction or hint");
	}

	/** The content of a driver's LOB is not compared, so it is always exchanged. */
	boolean isLocator(EntityAttribute attribute) {
		return Stream.of(loaded(attribute), this.row.get(attribute))
			.allMatch((each) -> each instanceof Blob || each instanceof Clob);
	}

	boolean isTime(EntityAttribute attribute) {
		return isTimeValue(this.row.get(attribute));
	}

	/** The row lacks such a time if the session has inserted it without that column. */
	boolean isComputedTime(EntityAttribute attribute) {
		return isComputed(attribute) && (isTime(attribute) || isTimeValue(loaded(attribute)));
	}

	private static boolean isTimeValue(@Nullable Object value) {
		return value instanceof Temporal || value instanceof Date || value instanceof Calendar;
	}

	/**
	 * Returns whether the session's own work explains a difference. That is possible only
	 * for an attribute that Hibernate does not update, such as a second mapping of a
	 * foreign key.
	 */
	private boolean isOwnWork(EntityAttribute attribute) {
		int position = attribute.root().position();
		if (this.type.getPropertyUpdateability()[position] || !wrote(Part.ROW)) {
			return false;
		}
		return wrote(new UnsavedAttribute(attribute.root().path())) || (!this.type.getPropertyInsertability()[position]
				&& (attribute.type().isAssociationType() || EntityAttribute.columns(this.type, position)
					.stream()
					.anyMatch((column) -> wrote(new KeyColumn(column))
							|| EntityAttribute.writerOf(this.type, column) != null)));
	}

	/**
	 * Returns whether the database may have computed a value when the session wrote the
	 * row, as a trigger does. No holder writes such a column through its entity.
	 */
	boolean isComputed(EntityAttribute attribute) {
		return !this.type.getPropertyUpdateability()[attribute.root().position()]
				&& !attribute.type().isAssociationType() && wrote(Part.ROW);
	}

	/**
	 * Returns whether the session's own work explains a difference in the
	 * {@code mappedBy} side of a one-to-one association.
	 */
	private boolean isOwnWorkOnOtherSide(EntityAttribute attribute) {
		Object stored = this.row.get(attribute);
		if (this.values.isSame(attribute.type(), current(attribute), stored)) {
			return true;
		}
		EntityKey removed = this.savedRemovals.contains(attribute) ? this.values.keyOf(loaded(attribute)) : null;
		if (isTakenAway(attribute) || (removed != null && removed.equals(this.values.keyOf(stored))
				&& this.refresh.isChanged(removed, Part.FOREIGN_KEY))) {
			return false;
		}
		return this.values.isSame(attribute.type(), loaded(attribute), stored)
				|| Stream.of(loaded(attribute), stored)
					.map(this.values::keyOf)
					.allMatch((target) -> target == null || ((wrote(new UnsavedAttribute(attribute.root().path()))
							|| this.refresh.wrote(target, Part.ROW, 0))
							&& !this.refresh.isChanged(target, Part.FOREIGN_KEY)));
	}

	/**
	 * Returns whether the session has cleared a {@code mappedBy} side, and has saved the
	 * owning side. The loaded state then still has the former target.
	 */
	private boolean hasSavedRemoval(EntityAttribute attribute) {
		EntityKey former = (isInverse(attribute) && current(attribute) == null) ? this.values.keyOf(loaded(attribute))
				: null;
		if (former == null || !this.refresh.wrote(former, Part.FOREIGN_KEY, 0)) {
			return false;
		}
		EntityEntry target = this.refresh.entry(former);
		if (target == null || target.getLoadedState() == null) {
			return true;
		}
		// An association over the primary key has no such name
		String owningSide = ((OneToOneType) attribute.type()).getRHSUniqueKeyPropertyName();
		return EntityAttribute.allOf(target.getPersister())
			.stream()
			.filter((each) -> each.type().isEntityType() && (owningSide == null || each.path().equals(owningSide)))
			.map((each) -> each.in(target.getLoadedState()))
			.noneMatch((each) -> each == this.entity
					|| (each instanceof HibernateProxy && key().equals(this.values.keyOf(each))));
	}

	/** Returns whether another holder has moved or deleted the target of the entity. */
	private boolean isTakenAway(EntityAttribute attribute) {
		EntityKey target = isInverse(attribute) ? this.values.keyOf(current(attribute)) : null;
		return target != null && this.refresh.isChanged(target, Part.FOREIGN_KEY);
	}

	/** Returns the value of the row, with an entity of this session in place of a key. */
	@Nullable Object resolve(EntityAttribute attribute) {
		Object stored = this.row.get(attribute);
		EntityKey target = attribute.type().isAssociationType() ? this.values.keyOf(stored) : null;
		return (target != null)
				? this.refresh.session().internalLoad(target.getEntityName(), target.getIdentifier(), true, true)
				: stored;
	}

	boolean differs() {
		return !this.differences.isEmpty();
	}

	/** Returns the differences that an update of the whole row would undo. */
	List<EntityAttribute> updatableDifferences() {
		return this.differences.stream()
			.filter((each) -> this.type.getPropertyUpdateability()[each.root().position()] && !isInverse(each)
					&& !isLocator(each))
			.toList();
	}

	/** Returns what an update has to copy. Call this once all entities have reported. */
	Set<EntityAttribute> outdatedAttributes() {
		return this.differences.stream().filter(this::isOutdated).collect(Collectors.toCollection(LinkedHashSet::new));
	}

	private boolean isOutdated(EntityAttribute attribute) {
		if (isInverse(attribute)) {
			return !isOwnWorkOnOtherSide(attribute);
		}
		return this.rowChanged || (isLocator(attribute) ? current(attribute) == loaded(attribute)
				: isComputed(attribute) && !isOwnWork(attribute));
	}

	/** Returns whether the caller has changed an attribute, as opposed to a callback. */
	boolean hasPendingChange(EntityAttribute attribute) {
		Object held = loaded(attribute);
		Object current = current(attribute);
		if (attribute.type().isCollectionType()) {
			return (held != current && EntityAttribute.isFetched(held))
					|| (current instanceof PersistentCollection<?> collection && collection.isDirty());
		}
		StoredValueComparator exact = this.values.exact();
		// Hibernate sees no change if the new value happens to be the one in the row
		if (this.effect != null && this.effect.isReplaced(exact, attribute, current)) {
			return true;
		}
		return isDirty(attribute) && (this.effect == null || !this.effect.turned(exact, attribute, held, current));
	}

	private boolean isDirty(EntityAttribute attribute) {
		return EntityAttribute.isFetched(loaded(attribute))
				? !this.refresh.values(false).isUnchanged(attribute.type(), loaded(attribute), current(attribute))
						&& !isTakenAway(attribute) && !this.savedRemovals.contains(attribute)
				: EntityAttribute.isFetched(current(attribute));
	}

	/** Warns if the locked call changes this entity, which could not be compared. */
	void warnOfChange(String reason) {
		BooleanSupplier changed = this.refresh.watch(this.entity, this.type);
		this.refresh.outdatedIfChanged(this.entity, changed, reason);
	}

}
