package io.quorumlock.spring.reads.jpa;

import java.util.List;
import java.util.stream.IntStream;

import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@code @PostLoad} callbacks of an entity that a refresh has changed. They
 * expect a freshly loaded entity, so the caller's pending changes are set aside while
 * they run. The result is that of a caller who has loaded the entity after the other
 * holder.
 * <p>
 * The caller's change to a transient field is put back if the callbacks derive the same
 * value as before. If they derive another one, nothing tells which of the two is right.
 * The call is then warned, and an entity with a pending change cannot be saved.
 */
final class CallbackRerun {

	private static final String REMEDY = "Change the entity only in the locked method";

	private final RefreshContext refresh;

	private final LoadedEntity loaded;

	private final EntityEntry entry;

	private final EntityPersister type;

	private final List<EntityAttribute> pending;

	/** What the callbacks have done before, unless the session has created the entity. */
	private final @Nullable CallbackEffect effect;

	/** The transient fields as the caller has left them. */
	private final List<TransientValue> before;

	/** Call this before the refresh changes the entity. */
	CallbackRerun(RefreshContext refresh, LoadedEntity loaded, List<EntityAttribute> pending) {
		this.refresh = refresh;
		this.loaded = loaded;
		this.entry = loaded.entry();
		this.type = this.entry.getPersister();
		this.pending = pending;
		this.effect = loaded.effect();
		this.before = TransientValue.read(refresh.shared().callbacks(this.type).fields(), loaded.entity());
	}

	/** Returns whether the caller has left the entity as it was loaded or flushed. */
	boolean isUntouched() {
		return this.pending.isEmpty() && IntStream.range(0, this.before.size()).noneMatch(this::mayBeEdited);
	}

	private boolean mayBeEdited(int field) {
		return (this.effect != null) ? !this.effect.derived(field).isLike(this.before.get(field))
				: !this.pending.isEmpty();
	}

	/** Call this once all other attributes are like the row. */
	void run() {
		Object entity = this.loaded.entity();
		Object[] values = this.type.getValues(entity);
		List<EntityAttribute> aside = this.loaded.row().keySet().stream().filter(this::canBeSetAside).toList();
		try {
			aside.forEach(this::setAside);
			IntStream.range(0, this.before.size()).forEach(this::reset);
			LoadCallbacks.run(this.refresh.session(), entity, this.entry);
		}
		finally {
			aside.forEach((each) -> this.type.setValue(entity, each.position(), each.in(values)));
		}
		for (int i = 0; i < this.before.size(); i++) {
			settle(i, aside.size() == this.pending.size());
		}
	}

	/** A callback may add to a field, or may fill it only if it is empty. */
	private void reset(int field) {
		if (this.effect != null && this.effect.hasSet(field) && this.before.get(field).isTransparent()) {
			this.effect.initial(field).restore(this.loaded.entity());
		}
	}

	/**
	 * Looks at what the callbacks have done to a transient field.
	 * @param fresh whether they have seen none of the caller's pending changes
	 */
	private void settle(int field, boolean fresh) {
		TransientValue former = this.before.get(field);
		TransientValue present = TransientValue.of(former.field(), this.loaded.entity());
		boolean derived = this.effect != null && this.effect.hasSet(field);
		if (present.isLike(former) || (fresh && !mayBeEdited(field))) {
			if (derived && !former.isTransparent() && !this.pending.isEmpty()) {
				this.refresh.findings().outdated(reason("may have lost a change to ", former), REMEDY);
			}
		}
		else if (this.effect != null && derived && present.isLike(this.effect.derived(field))) {
			// The field does not depend on what the other holder has changed
			former.restore(this.loaded.entity());
		}
		else {
			report(reason("have overwritten ", former));
		}
	}

	private String reason(String outcome, TransientValue field) {
		return "its caller has changed an entity whose row has changed too, and the @PostLoad callbacks " + outcome
				+ this.type.getEntityName() + "." + field.field().getName();
	}

	private boolean canBeSetAside(EntityAttribute attribute) {
		return attribute.parent() == null
				&& this.pending.stream().anyMatch((each) -> each.path().equals(attribute.path()));
	}

	private void setAside(EntityAttribute attribute) {
		if (attribute.type().isAssociationType()) {
			this.type.setValue(this.loaded.entity(), attribute.position(), this.loaded.loaded(attribute));
		}
		else {
			attribute.set(this.loaded.entity(), this.entry, this.loaded.row().get(attribute));
		}
	}

	@SuppressWarnings("ReferenceEquality")
	private void report(String reason) {
		this.refresh.findings().outdated(reason, REMEDY);
		if (!this.pending.isEmpty()) {
			// The method may read the entity again, which gives it another entry
			this.refresh.refuse(() -> this.refresh.entry(this.loaded.key()) == this.entry, this.type.getEntityName(),
					this.entry.getId(), "The locked method cannot write, because " + reason + ". " + REMEDY);
		}
	}

}
