package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@code @PostLoad} callbacks of an entity that a refresh has changed. They
 * expect a freshly loaded entity, so the caller's pending values are set aside while they
 * run. The result is that of a caller who has loaded the entity after the other holder.
 * <p>
 * Only an immutable value in a field is set aside, because a callback may keep a
 * reference to any other value, and a setter may have side effects. The call is warned if
 * the callbacks may have met a change that has stayed in place. If they have certainly
 * overwritten one, an entity with a pending change cannot be saved.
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
		Map<String, BooleanSupplier> inPlace = new LinkedHashMap<>();
		this.pending.stream()
			.filter((each) -> !canBeSetAside(each) && !each.type().isAssociationType())
			.forEach((each) -> inPlace.put(each.path(),
					this.refresh.watch(each.type(), each.in(values), () -> this.loaded.current(each))));
		try {
			aside.forEach((each) -> each.set(entity, this.entry, this.loaded.row().get(each)));
			LoadCallbacks.run(this.refresh.session(), entity, this.entry);
		}
		finally {
			aside.forEach((each) -> this.type.setValue(entity, each.position(), each.in(values)));
		}
		inPlace.entrySet()
			.stream()
			.filter((each) -> each.getValue().getAsBoolean())
			.forEach((each) -> overwritten(each.getKey()));
		for (int i = 0; i < this.before.size(); i++) {
			settle(i, aside.size() == this.pending.size());
		}
	}

	private boolean canBeSetAside(EntityAttribute attribute) {
		Type kind = attribute.type();
		return attribute.parent() == null && !kind.isMutable() && !kind.isAssociationType()
				&& this.type.getAttributeMapping(attribute.position())
					.getPropertyAccess()
					.getGetter()
					.getMember() instanceof Field
				&& EntityAttribute.isFetched(this.loaded.loaded(attribute))
				&& this.pending.stream().anyMatch((each) -> each.path().equals(attribute.path()));
	}

	/**
	 * Looks at what the callbacks have done to a transient field.
	 * @param fresh whether they have seen none of the caller's pending changes
	 */
	private void settle(int field, boolean fresh) {
		TransientValue former = this.before.get(field);
		TransientValue present = TransientValue.of(former.field(), this.loaded.entity());
		boolean changed = !present.isLike(former);
		TransientValue derived = (this.effect != null && this.effect.hasSet(field)) ? this.effect.derived(field) : null;
		if (changed && mayBeEdited(field)) {
			if (derived != null && derived.isSimple() && present.isLike(derived)) {
				// The field does not depend on what the other holder has changed
				former.restore(this.loaded.entity());
			}
			else {
				overwritten(former.field().getName());
			}
		}
		else if ((changed && !fresh)
				|| (derived != null && (mayBeEdited(field) || (!former.isSimple() && !this.pending.isEmpty())))) {
			this.refresh.findings()
				.outdated(reason("may have left a wrong value in ", former.field().getName()), REMEDY);
		}
	}

	private String reason(String outcome, String field) {
		return "its caller has changed an entity whose row has changed too, and the @PostLoad callbacks " + outcome
				+ this.type.getEntityName() + "." + field;
	}

	@SuppressWarnings("ReferenceEquality")
	private void overwritten(String field) {
		String reason = reason("have overwritten ", field);
		this.refresh.findings().outdated(reason, REMEDY);
		if (!this.pending.isEmpty()) {
			// The method may read the entity again, which gives it another entry
			this.refresh.refuse(() -> this.refresh.entry(this.loaded.key()) == this.entry, this.type.getEntityName(),
					this.entry.getId(), "The locked method cannot write, because " + reason + ". " + REMEDY);
		}
	}

}
