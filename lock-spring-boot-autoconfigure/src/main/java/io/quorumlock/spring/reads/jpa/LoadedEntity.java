package io.quorumlock.spring.reads.jpa;

import java.sql.Blob;
import java.sql.Clob;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.hibernate.type.OneToOneType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * An entity of the session, into which the values that another holder has changed are
 * copied. Nothing else of it is touched.
 */
final class LoadedEntity {

	private final Refresh refresh;

	private final Object entity;

	private final EntityEntry entry;

	private final EntityPersister type;

	/** What the session takes for the row. A read-only entity has only its own values. */
	private final Object[] loaded;

	private final StoredValues values;

	/** The values in which the row differs from the loaded state. */
	private final Map<Attribute, @Nullable Object> differences = new LinkedHashMap<>();

	/** Whether any of these differences comes from another holder. */
	private boolean rowChanged;

	LoadedEntity(Refresh refresh, Object entity, EntityEntry entry) {
		this.refresh = refresh;
		this.entity = entity;
		this.entry = entry;
		this.type = entry.getPersister();
		Object[] state = entry.getLoadedState();
		this.loaded = (state != null) ? state : this.type.getValues(entity);
		// The second-level cache keeps values as an earlier session has written them
		this.values = refresh.values(wrote(Part.ROW) || this.type.canReadFromCache());
	}

	EntityKey key() {
		return this.entry.getEntityKey();
	}

	@Nullable Object loaded(Attribute attribute) {
		return attribute.in(this.loaded);
	}

	private boolean wrote(Object what) {
		return this.refresh.wrote(key(), what, 0);
	}

	/**
	 * Compares an attribute with its row, and tells the refresh if another holder has
	 * changed it.
	 * @param stored the value in the row, with a key in the place of an entity
	 */
	void compare(Attribute attribute, @Nullable Object stored) {
		Object held = loaded(attribute);
		if (!Attribute.isFetched(held) || this.values.isSame(attribute.type(), held, stored)
				|| isHiddenTarget(attribute.type(), stored)) {
			return;
		}
		this.differences.put(attribute, stored);
		// A foreign key that leads to no visible row has been loaded as null
		if (!(attribute.type() instanceof OneToOneType) && !isLocator(attribute) && !isOwnWork(attribute)
				&& (held != null || resolve(attribute) != null)) {
			this.rowChanged = true;
			// Without a loaded state, nothing tells whether the caller has made the
			// change
			if (!this.entry.isReadOnly()) {
				this.refresh.changes()
					.merge(key(), attribute.type().isAssociationType() ? Part.FOREIGN_KEY : Part.ROW,
							(first, second) -> (first == Part.ROW) ? second : first);
			}
		}
	}

	/** Tells the refresh why the query has not found the entity. */
	void notFound() {
		if (isOnlyHidden()) {
			this.refresh.hidden().add(key());
		}
		else {
			this.refresh.changes().put(key(), Part.DELETION);
		}
	}

	/**
	 * A row that a restriction hides counts as deleted, unless the session has hidden it
	 * itself, or has found it as it is, for example with a native query.
	 */
	private boolean isOnlyHidden() {
		if (isRestricted(this.type) && wrote(Part.ROW)) {
			return true;
		}
		// This query ignores the restriction, and does not read embedded objects
		Object[] row = this.type.getDatabaseSnapshot(this.entry.getId(), this.refresh.session());
		int[] modified = (row != null) ? this.type.findModified(row, this.loaded, this.entity, this.refresh.session())
				: null;
		if (row == null || (modified != null
				&& !IntStream.of(modified).allMatch((i) -> this.type.getPropertyTypes()[i].isComponentType()))) {
			return false;
		}
		warnOfChange("a restriction hides the row of a " + this.type.getEntityName());
		return true;
	}

	private static boolean isRestricted(EntityPersister type) {
		return type.hasWhereRestrictions() || type.getSoftDeleteMapping() != null;
	}

	/** A join does not tell a hidden target from none, but the foreign key must stay. */
	private boolean isHiddenTarget(Type type, @Nullable Object stored) {
		return stored == null && type instanceof EntityType reference && !(type instanceof OneToOneType)
				&& !EntityQuery.hasPlainForeignKey(this.refresh, reference)
				&& isRestricted(this.values.persister(reference.getAssociatedEntityName()));
	}

	/** The content of a driver's LOB is not compared, so it is always exchanged. */
	private boolean isLocator(Attribute attribute) {
		return Stream.of(loaded(attribute), this.differences.get(attribute))
			.allMatch((each) -> each instanceof Blob || each instanceof Clob);
	}

	/**
	 * Returns whether the session's own work explains a difference. That is possible only
	 * for an attribute that Hibernate does not write, such as the {@code mappedBy} side
	 * of a one-to-one association, or a second mapping of a foreign key.
	 */
	private boolean isOwnWork(Attribute attribute) {
		int position = attribute.root().position();
		if (attribute.type() instanceof OneToOneType) {
			return Stream.of(loaded(attribute), this.differences.get(attribute))
				.map(this.values::keyOf)
				.allMatch((target) -> target == null
						|| ((wrote(attribute.root().path()) || this.refresh.wrote(target, Part.ROW, 0))
								&& !this.refresh.isChanged(target, Part.FOREIGN_KEY)));
		}
		if (this.type.getPropertyUpdateability()[position] || !wrote(Part.ROW)) {
			return false;
		}
		if (wrote(attribute.root().path()) || this.type.getPropertyInsertability()[position]) {
			return wrote(attribute.root().path());
		}
		// A value that the database generates is null in an entity that has just been
		// saved
		return attribute.type().isAssociationType() || (loaded(attribute) == null && wrote(Part.FOREIGN_KEY))
				|| Attribute.columns(this.type, position)
					.stream()
					.anyMatch((column) -> wrote(column) || Attribute.writerOf(this.type, column) != null);
	}

	/** Returns the value of the row, with an entity of this session in place of a key. */
	private @Nullable Object resolve(Attribute attribute) {
		Object stored = this.differences.get(attribute);
		EntityKey target = attribute.type().isAssociationType() ? this.values.keyOf(stored) : null;
		return (target != null)
				? this.refresh.session().internalLoad(target.getEntityName(), target.getIdentifier(), true, true)
				: stored;
	}

	/**
	 * Copies what another holder has changed. Call this once all entities are compared.
	 * @return whether the entity has changed
	 */
	boolean update() {
		if (this.differences.isEmpty()) {
			return false;
		}
		Object[] current = this.type.getValues(this.entity);
		this.differences.keySet()
			.removeIf((each) -> (each.type() instanceof OneToOneType) ? isOwnWork(each)
					: (!this.rowChanged && (!isLocator(each) || each.in(current) != loaded(each))));
		boolean changed = this.rowChanged || !this.differences.keySet().stream().allMatch(this::isLocator);
		if (changed && this.entry.isReadOnly()) {
			this.refresh.findings()
				.outdated("a read-only " + this.type.getEntityName() + " differs from its row",
						PersistenceContexts.READ_UNDER_LOCK + ", or load them without a read-only transaction or hint");
			return false;
		}
		if (!this.differences.keySet().stream().allMatch((each) -> hasNoPendingChange(each, current))) {
			this.refresh.outdated("a " + this.type.getEntityName()
					+ " has a change that has not been flushed, and its row has changed in the same attribute");
			return false;
		}
		for (Attribute each : this.differences.keySet()) {
			Attribute root = each.root();
			this.refresh.refuseChange(root.type(), root.in(current), this.type.getEntityName() + "." + root.path(),
					this.entry.getId());
			each.set(this.entity, this.entry, resolve(each));
		}
		return changed;
	}

	private boolean hasNoPendingChange(Attribute attribute, Object[] current) {
		return this.refresh.values(false).isSame(attribute.type(), loaded(attribute), attribute.in(current));
	}

	/** Lets the entity derive its transient state again, as after any load. */
	void postLoad() {
		PostLoadEvent event = new PostLoadEvent((EventSource) this.refresh.session()).setEntity(this.entity)
			.setId(this.entry.getId())
			.setPersister(this.type);
		this.type.getFactory()
			.getEventEngine()
			.getListenerRegistry()
			.getEventListenerGroup(EventType.POST_LOAD)
			.fireEventOnEachListener(event, PostLoadEventListener::onPostLoad);
	}

	/** Warns if the locked call changes this entity, which could not be compared. */
	void warnOfChange(String reason) {
		BooleanSupplier changed = this.refresh.watch(this.entity, this.type);
		this.refresh.findings().outdatedIf(changed, reason, PersistenceContexts.READ_UNDER_LOCK);
	}

}
