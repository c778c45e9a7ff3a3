package io.quorumlock.spring.reads.jpa;

import java.util.List;

import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * What the callbacks after a load or a flush have made of the attributes of an entity. A
 * callback may decrypt an attribute in place, for example, which is no change of the
 * caller.
 */
final class CallbackEffect {

	private final Object[] before;

	private final Object[] after;

	/** Hibernate's own array, until the first refresh has looked at it. */
	private Object @Nullable [] loaded;

	/** The effect of the load, if this is the effect of a flush. */
	private final @Nullable CallbackEffect ofLoad;

	/** The transient fields before the callbacks of the load. */
	private final List<TransientValue> initial;

	private List<TransientValue> derived;

	/** Begins with the loaded state, before any callback has run. */
	CallbackEffect(Object[] loaded, List<TransientValue> initial) {
		this(loaded, initial, null);
	}

	private CallbackEffect(Object[] loaded, List<TransientValue> initial, @Nullable CallbackEffect ofLoad) {
		this.initial = initial;
		this.derived = initial;
		this.ofLoad = ofLoad;
		this.before = loaded.clone();
		this.after = loaded.clone();
		this.loaded = loaded;
	}

	/** Stands for the load of an entity that the session has created instead. */
	static CallbackEffect withoutLoad(Object[] state) {
		return new CallbackEffect(state.clone(), List.of());
	}

	/**
	 * Returns the effect of a flush. It covers only the attributes that a load changes
	 * too, because running the callbacks of a load would not bring any other change back.
	 */
	CallbackEffect afterFlush(Object entity, EntityPersister type, Object[] flushed) {
		CallbackEffect next = new CallbackEffect(flushed, this.initial, (this.ofLoad != null) ? this.ofLoad : this);
		next.complete(entity, type);
		return next;
	}

	/**
	 * Notes the values that the callbacks have left. Copying any other mutable value
	 * would slow each load down, so a change to it counts as the caller's.
	 */
	void complete(Object entity, EntityPersister type) {
		this.derived = this.initial.stream().map((each) -> TransientValue.of(each.field(), entity)).toList();
		Type[] types = type.getPropertyTypes();
		Object[] values = type.getValues(entity);
		for (int i = 0; i < types.length; i++) {
			if (EntityAttribute.isFetched(values[i]) && (!types[i].isMutable() || types[i].isComponentType())) {
				this.after[i] = types[i].deepCopy(values[i], type.getFactory());
			}
		}
	}

	/**
	 * Notes what listeners have put into the loaded state, even if they run after the
	 * library's. Call this before a refresh changes that state.
	 */
	void includeLoadedState() {
		if (this.ofLoad != null) {
			this.ofLoad.includeLoadedState();
		}
		Object[] state = this.loaded;
		this.loaded = null;
		for (int i = 0; state != null && i < state.length; i++) {
			if (state[i] != this.before[i]) {
				this.after[i] = state[i];
			}
		}
	}

	/** Returns whether a load has shown what the callbacks put into transient fields. */
	boolean knowsFields() {
		return !this.initial.isEmpty();
	}

	/** Returns the value that the callbacks have left in a transient field. */
	TransientValue derived(int position) {
		return this.derived.get(position);
	}

	/** Returns whether the callbacks of the load have changed a transient field. */
	boolean hasSet(int position) {
		return (this.ofLoad != null) ? this.ofLoad.hasSet(position)
				: !this.initial.get(position).isLike(derived(position));
	}

	/** Returns whether the callbacks of the load have filled an empty transient field. */
	boolean hasCreated(int position) {
		return hasSet(position) && this.initial.get(position).value() == null;
	}

	/** Returns the values as they were in the row. */
	Object[] before() {
		return this.before;
	}

	boolean hasChanged(StoredValueComparator values, EntityAttribute attribute) {
		return differs(values, attribute) && isChangedByLoad(values, attribute);
	}

	/** Returns whether a change that this effect shows is also made by a load. */
	private boolean isChangedByLoad(StoredValueComparator values, EntityAttribute attribute) {
		return this.ofLoad == null || this.ofLoad.hasChanged(values, attribute);
	}

	private boolean differs(StoredValueComparator values, EntityAttribute attribute) {
		Object raw = attribute.in(this.before);
		return EntityAttribute.isFetched(raw) && !values.isSame(attribute.type(), raw, attribute.in(this.after));
	}

	/**
	 * Returns whether an attribute no longer has the value that a callback gave it, even
	 * if only the callback of a flush has done so.
	 */
	boolean isReplaced(StoredValueComparator values, EntityAttribute attribute, @Nullable Object current) {
		return differs(values, attribute) && !values.isSame(attribute.type(), attribute.in(this.after), current);
	}

	/** Returns whether the callbacks have turned the first value into the second one. */
	boolean turned(StoredValueComparator values, EntityAttribute attribute, @Nullable Object raw,
			@Nullable Object result) {
		return turnedInAnyCallback(values, attribute, raw, result) && isChangedByLoad(values, attribute);
	}

	/** Returns the same, even if only the callbacks of a flush have done so. */
	boolean turnedInAnyCallback(StoredValueComparator values, EntityAttribute attribute, @Nullable Object raw,
			@Nullable Object result) {
		return differs(values, attribute) && values.isSame(attribute.type(), attribute.in(this.before), raw)
				&& values.isSame(attribute.type(), attribute.in(this.after), result);
	}

}
