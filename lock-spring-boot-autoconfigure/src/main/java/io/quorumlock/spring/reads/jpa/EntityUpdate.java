package io.quorumlock.spring.reads.jpa;

import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Set;

import io.quorumlock.spring.reads.jpa.SourceCheck.Finding;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Copies the values that another holder has changed into an entity.
 * <p>
 * The application's callbacks expect an entity that is just like its row. They therefore
 * run again only if the entity has no pending change, and after all of it has been reset.
 * They do not run for the time that the database has set at the session's own write,
 * because they would not run without the lock either.
 */
final class EntityUpdate {

	private final RefreshContext refresh;

	private final LoadedEntity loaded;

	private final EntityEntry entry;

	private final EntityPersister type;

	private final StoredValueComparator values;

	private final @Nullable CallbackEffect effect;

	private boolean callsBack;

	EntityUpdate(RefreshContext refresh, LoadedEntity loaded) {
		this.refresh = refresh;
		this.loaded = loaded;
		this.entry = loaded.entry();
		this.type = this.entry.getPersister();
		this.values = refresh.values(false);
		this.effect = loaded.effect();
	}

	/** Call this once all entities have reported. */
	void run() {
		Set<EntityAttribute> outdated = this.loaded.outdatedAttributes();
		if (this.entry.isReadOnly() && !outdated.stream().allMatch(this.loaded::isLocator)) {
			if (outdated.stream().anyMatch(this::isFromOtherHolder)) {
				this.loaded.warnOfReadOnly();
			}
			return;
		}
		boolean needsCallbacks = this.refresh.shared().callbacks(this.type).afterLoad()
				&& outdated.stream().anyMatch(this::concernsCallbacks);
		this.callsBack = needsCallbacks && EntityAttribute.allOf(this.type).stream().noneMatch(this::hasPendingChange);
		boolean warned = !this.callsBack && leaveOutConflicts(outdated);
		if (needsCallbacks && !this.callsBack && !warned && callbacksMayMatter(outdated)) {
			this.refresh.outdated("a " + this.type.getEntityName() + " has a change that has not been flushed, "
					+ "possibly one of a callback, so its @PostLoad callbacks cannot run again for its new values");
		}
		if (outdated.stream().anyMatch(this::isFromOtherHolder)) {
			this.refresh.refuseIfLate(this.loaded.key(), this.type.getEntityName());
		}
		checkSourceLater(outdated.stream().filter((each) -> !this.loaded.isLocator(each)).toList());
		if (this.callsBack) {
			this.loaded.row().keySet().stream().filter(this::needsReset).forEach(outdated::add);
		}
		outdated.forEach(this::copy);
	}

	/** Lets the entity derive its state again. Call this once the session is complete. */
	void callBack() {
		if (this.callsBack) {
			LoadCallbacks.run(this.refresh.session(), this.loaded.entity(), this.entry);
		}
	}

	private boolean isFromOtherHolder(EntityAttribute attribute) {
		return !this.loaded.isLocator(attribute) && !this.loaded.isComputed(attribute);
	}

	private boolean concernsCallbacks(EntityAttribute attribute) {
		Object stored = this.loaded.row().get(attribute);
		boolean isTime = stored instanceof Temporal || stored instanceof Date || stored instanceof Calendar;
		return !this.loaded.isLocator(attribute) && !(isTime && this.loaded.isComputed(attribute));
	}

	private boolean hasPendingChange(EntityAttribute attribute) {
		Object held = this.loaded.loaded(attribute);
		Object current = this.loaded.current(attribute);
		if (attribute.type().isCollectionType()) {
			return (held != current && EntityAttribute.isFetched(held))
					|| (current instanceof PersistentCollection<?> collection && collection.isDirty());
		}
		// Hibernate sees no change if the new value happens to be the one in the row
		if (this.effect != null && this.effect.isReplaced(this.values, attribute, current)) {
			return true;
		}
		return this.loaded.hasPendingChange(attribute)
				&& (this.effect == null || !this.effect.turned(this.values, attribute, held, current));
	}

	private boolean isSetByCallback(EntityAttribute attribute) {
		return this.effect != null && this.effect.hasChanged(this.values, attribute);
	}

	/** Returns whether a change of another holder is among them. */
	private boolean leaveOutConflicts(Set<EntityAttribute> outdated) {
		List<EntityAttribute> conflicts = outdated.stream()
			.filter((each) -> hasPendingChange(each) || isSetByCallback(each))
			.toList();
		conflicts.forEach(outdated::remove);
		if (conflicts.stream().allMatch(this.loaded::isComputed)) {
			return false;
		}
		String where = conflicts.stream().anyMatch(this::hasPendingChange) ? "the same attribute"
				: "an attribute that a @PostLoad callback sets";
		this.refresh.conflict("a " + this.type.getEntityName() + " has a change that has not been flushed, and its "
				+ "row has changed in " + where, this.loaded.key(), this.type.getEntityName());
		return true;
	}

	/** Nothing tells what a callback does to a value in the place of {@code null}. */
	private boolean callbacksMayMatter(Set<EntityAttribute> outdated) {
		return LoadCallbacks.hasTransientFields(this.type)
				|| this.loaded.row().keySet().stream().anyMatch(this::isSetByCallback)
				|| outdated.stream().anyMatch((each) -> this.loaded.loaded(each) == null);
	}

	private void checkSourceLater(List<EntityAttribute> taken) {
		if (taken.stream().noneMatch(this::isFromOtherHolder)) {
			return;
		}
		// The method may change the objects that the entity gets
		List<@Nullable Object> after = taken.stream()
			.<@Nullable Object>map((each) -> each.type().deepCopy(this.loaded.row().get(each), this.type.getFactory()))
			.toList();
		List<@Nullable Object> before = taken.stream().map(this.loaded::loaded).toList();
		this.refresh.history()
			.sources()
			.add(this.refresh, this.entry, this.type.getEntityName(), this.type.getPropertySpaces(),
					(sameTables) -> reread(taken, sameTables ? before : null, after));
	}

	/**
	 * Compares the row on the writing connection with what the refresh has taken.
	 * @param before the only values that are wrong, or {@code null} if any other value is
	 */
	private Finding reread(List<EntityAttribute> taken, @Nullable List<@Nullable Object> before,
			List<@Nullable Object> after) {
		Object[] row = new EntityQuery(this.refresh, this.type).readCarefully(this.loaded.key(), taken);
		if (row == null) {
			return Finding.NOTHING;
		}
		for (int i = 0; i < row.length; i++) {
			EntityAttribute attribute = taken.get(i);
			if (EntityQuery.isKnown(row[i]) && !this.values.isSame(attribute.type(), after.get(i), row[i])
					&& (before == null || this.refresh.values(true)
						.isSame(attribute.type(), attribute.mapping(), before.get(i), row[i]))) {
				return Finding.WRONG;
			}
		}
		return Finding.RIGHT;
	}

	private boolean needsReset(EntityAttribute attribute) {
		return !attribute.type().isAssociationType() && !this.values.isSame(attribute.type(),
				this.loaded.current(attribute), this.loaded.row().get(attribute));
	}

	private void copy(EntityAttribute attribute) {
		EntityAttribute root = attribute.root();
		this.refresh.refuseChange(root.type(), this.loaded.current(root), this.type.getEntityName() + "." + root.path(),
				this.entry.getId());
		this.refresh.guard().beforeChange();
		attribute.set(this.loaded.entity(), this.entry, this.loaded.resolve(attribute));
	}

}
