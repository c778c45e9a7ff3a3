package io.quorumlock.spring.reads.jpa;

import java.util.List;
import java.util.Set;

import io.quorumlock.spring.reads.jpa.SourceCheck.Finding;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Copies the values that another holder has changed into an entity.
 * <p>
 * A {@link CallbackRerun} follows if the entity has callbacks. They do not run for the
 * time that the database has set at the session's own write, because they would not run
 * without the lock either. If the caller has changed the entity, they run only if the
 * request cannot have caused the difference itself.
 */
final class EntityUpdate {

	private final RefreshContext refresh;

	private final LoadedEntity loaded;

	private final EntityEntry entry;

	private final EntityPersister type;

	private final StoredValueComparator values;

	private final @Nullable CallbackEffect effect;

	private @Nullable CallbackRerun rerun;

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
		this.rerun = needsCallbacks ? planCallbacks(outdated) : null;
		boolean warned = leaveOutConflicts(outdated);
		if (needsCallbacks && this.rerun == null && !warned && callbacksMayMatter(outdated)) {
			this.refresh.outdated("a " + this.type.getEntityName() + " has a change that has not been flushed, "
					+ "possibly one of a callback, so its @PostLoad callbacks cannot run again for its new values");
		}
		if (outdated.stream().anyMatch(this::isFromOtherHolder)) {
			this.refresh.refuseIfLate(this.loaded.key(), this.type.getEntityName());
		}
		List<EntityAttribute> taken = outdated.stream().filter((each) -> !this.loaded.isLocator(each)).toList();
		taken.forEach((each) -> this.refresh.applied().replaced(this.type, each));
		checkSourceLater(taken);
		if (this.rerun != null) {
			this.loaded.row().keySet().stream().filter(this::needsReset).forEach(outdated::add);
		}
		outdated.forEach(this::copy);
	}

	/** Lets the entity derive its state again. Call this once the session is complete. */
	void callBack() {
		if (this.rerun != null) {
			this.rerun.run();
		}
	}

	/** Returns {@code null} if the callbacks must not run again. */
	private @Nullable CallbackRerun planCallbacks(Set<EntityAttribute> outdated) {
		List<EntityAttribute> changed = outdated.stream().filter(this::isFromOtherHolder).toList();
		// No row agrees with both sides of a conflict
		if (changed.stream().anyMatch(this.loaded::hasPendingChange)) {
			return null;
		}
		CallbackRerun planned = new CallbackRerun(this.refresh, this.loaded);
		// A method that is already running may have edited what the callbacks derive
		boolean harmless = planned.isUntouched() && !this.refresh.findings().isRunning();
		return (harmless || !new OwnWrites(this.refresh, this.loaded).excludeFrom(changed).isEmpty()) ? planned : null;
	}

	private boolean isFromOtherHolder(EntityAttribute attribute) {
		return !this.loaded.isLocator(attribute) && !this.loaded.isComputed(attribute);
	}

	private boolean concernsCallbacks(EntityAttribute attribute) {
		return !this.loaded.isLocator(attribute) && !this.loaded.isComputedTime(attribute);
	}

	private boolean isSetByCallback(EntityAttribute attribute) {
		return this.effect != null && this.effect.hasChanged(this.values, attribute);
	}

	/** Returns whether a change of another holder is among them. */
	private boolean leaveOutConflicts(Set<EntityAttribute> outdated) {
		List<EntityAttribute> conflicts = outdated.stream()
			.filter((each) -> this.loaded.hasPendingChange(each) || (this.rerun == null && isSetByCallback(each)))
			.toList();
		conflicts.forEach(outdated::remove);
		if (conflicts.stream().allMatch(this.loaded::isComputed)) {
			return false;
		}
		String where = conflicts.stream().anyMatch(this.loaded::hasPendingChange) ? "the same attribute"
				: "an attribute that a @PostLoad callback sets";
		this.refresh.conflict("a " + this.type.getEntityName() + " has a change that has not been flushed, and its "
				+ "row has changed in " + where, this.loaded.key(), this.type.getEntityName());
		return true;
	}

	/** Nothing tells what a callback does to a value in the place of {@code null}. */
	private boolean callbacksMayMatter(Set<EntityAttribute> outdated) {
		return !this.refresh.shared().callbacks(this.type).fields().isEmpty()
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
		return !attribute.type().isAssociationType() && !this.loaded.hasPendingChange(attribute) && !this.values
			.isSame(attribute.type(), this.loaded.current(attribute), this.loaded.row().get(attribute));
	}

	private void copy(EntityAttribute attribute) {
		EntityAttribute root = attribute.root();
		this.refresh.refuseChange(root.type(), this.loaded.current(root), this.type.getEntityName() + "." + root.path(),
				this.entry.getId());
		this.refresh.guard().beforeChange();
		attribute.set(this.loaded.entity(), this.entry, this.loaded.resolve(attribute));
	}

}
