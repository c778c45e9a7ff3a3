package io.quorumlock.spring.reads.jpa;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.hibernate.FlushMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@code @PostLoad} callbacks of an entity that a refresh has changed. They
 * expect a freshly loaded entity, so the caller's pending values are set aside while they
 * run.
 * <p>
 * A change to a collection or to a transient field cannot be set aside, and not every
 * such change can be seen. So the call is warned if the callbacks may have missed or met
 * one. If they have visibly overwritten one, an entity with a pending change cannot be
 * saved.
 */
final class CallbackRerun {

	private static final String REASON = "its caller has changed an entity whose row has changed too, and ";

	private static final String REMEDY = "Change the entity only in the locked method";

	private final RefreshContext refresh;

	private final LoadedEntity loaded;

	private final EntityEntry entry;

	private final EntityPersister type;

	/** The paths of the attributes that the caller has changed. */
	private final List<String> pending;

	/** What the callbacks have done before, unless the session has created the entity. */
	private final @Nullable CallbackEffect effect;

	/** The transient fields as the caller has left them. */
	private final List<TransientValue> before;

	/** Call this before the refresh changes the entity. */
	CallbackRerun(RefreshContext refresh, LoadedEntity loaded) {
		this.refresh = refresh;
		this.loaded = loaded;
		this.entry = loaded.entry();
		this.type = this.entry.getPersister();
		this.pending = EntityAttribute.allOf(this.type)
			.stream()
			.filter(loaded::hasPendingChange)
			.map(EntityAttribute::path)
			.toList();
		CallbackEffect known = loaded.effect();
		this.effect = (known != null && known.knowsFields()) ? known : null;
		this.before = TransientValue.read(refresh.shared().callbacks(this.type).fields(), loaded.entity());
	}

	/** Returns whether the caller has changed nothing that the callbacks read or set. */
	boolean isUntouched() {
		return this.pending.isEmpty() && fields().noneMatch((each) -> isEdited(each) && isDerived(each));
	}

	private IntStream fields() {
		return IntStream.range(0, this.before.size());
	}

	private boolean isEdited(int field) {
		return this.effect != null && !this.effect.derived(field).isLike(this.before.get(field));
	}

	private boolean isDerived(int field) {
		return this.effect != null && this.effect.hasSet(field);
	}

	/** Call this once all other attributes are like the row. */
	void run() {
		List<EntityAttribute> aside = this.loaded.row()
			.keySet()
			.stream()
			.filter((each) -> each.parent() == null && this.pending.contains(each.path()))
			.toList();
		runWithout(aside);
		boolean replacedObject = aside.stream().anyMatch((each) -> each.type().isMutable());
		OptionalInt broken = fields().filter((each) -> isBroken(each, replacedObject)).findFirst();
		if (broken.isPresent()) {
			report("the @PostLoad callbacks have overwritten " + nameOf(broken.getAsInt()));
		}
		else if (!isUntouched() && (aside.size() < this.pending.size() || canKeepState())) {
			String outcome = "what the @PostLoad callbacks of that " + this.type.getEntityName()
					+ " derive may not fit both changes";
			this.refresh.findings().outdated(REASON + outcome, REMEDY);
		}
		fields().filter(this::isKeptContainer).forEach(this::warnOfKeptContainer);
	}

	private String nameOf(int field) {
		return this.type.getEntityName() + "." + this.before.get(field).field().getName();
	}

	private void warnOfKeptContainer(int field) {
		String reason = "the @PostLoad callbacks have kept " + nameOf(field) + " although its row has changed";
		this.refresh.findings().outdated(reason, "Let them replace that field each time they run");
	}

	/**
	 * A callback may fill a field only if it is empty. Any other object than a container
	 * may also be a bean, which is the same each time.
	 */
	private boolean isKeptContainer(int field) {
		TransientValue former = this.before.get(field);
		return this.effect != null && this.effect.hasCreated(field)
				&& (former.value() instanceof Iterable || former.value() instanceof Map)
				&& former.isLike(present(field));
	}

	private TransientValue present(int field) {
		return TransientValue.of(this.before.get(field).field(), this.loaded.entity());
	}

	/**
	 * Returns whether the callbacks have undone an edit of a field, or may have bound the
	 * field to an object that the entity has had only while they ran.
	 */
	private boolean isBroken(int field, boolean replacedObject) {
		TransientValue present = present(field);
		return !present.isLike(this.before.get(field)) && (isEdited(field) || (replacedObject && !present.isSimple()));
	}

	private void runWithout(List<EntityAttribute> aside) {
		SessionImplementor session = this.refresh.session();
		Object entity = this.loaded.entity();
		Object[] values = this.type.getValues(entity);
		FlushMode mode = session.getHibernateFlushMode();
		try {
			// A query of a callback must not flush only a part of the caller's changes
			session.setHibernateFlushMode(aside.isEmpty() ? mode : FlushMode.MANUAL);
			aside.forEach(this::setAside);
			LoadCallbacks.run(session, entity, this.entry);
		}
		finally {
			session.setHibernateFlushMode(mode);
			aside.forEach((each) -> this.type.setValue(entity, each.position(), each.in(values)));
		}
	}

	private void setAside(EntityAttribute attribute) {
		if (attribute.type().isAssociationType()) {
			this.type.setValue(this.loaded.entity(), attribute.position(), this.loaded.loaded(attribute));
		}
		else {
			attribute.set(this.loaded.entity(), this.entry, this.loaded.row().get(attribute));
		}
	}

	/** An embedded object can have transient fields too. */
	private boolean canKeepState() {
		return !this.before.isEmpty() || Stream.of(this.type.getPropertyTypes()).anyMatch(Type::isComponentType);
	}

	@SuppressWarnings("ReferenceEquality")
	private void report(String outcome) {
		this.refresh.findings().outdated(REASON + outcome, REMEDY);
		if (!this.pending.isEmpty()) {
			// The method may read the entity again, which gives it another entry
			this.refresh.refuse(() -> this.refresh.entry(this.loaded.key()) == this.entry, this.type.getEntityName(),
					this.entry.getId(), "The locked method cannot write, because " + REASON + outcome + ". " + REMEDY);
		}
	}

}
