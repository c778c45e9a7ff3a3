package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Records the {@link CallbackEffect} for each entity of a session that has callbacks. A
 * flush replaces the effect of the load, because an entity that is encrypted for an
 * update is decrypted again after it.
 */
@SuppressWarnings("serial") // Hibernate does not serialize the listeners of a session
final class CallbackEffects implements SessionEventListener {

	private final Map<EntityEntry, CallbackEffect> effects = new WeakHashMap<>();

	/** Records the effects once the present flush has ended. */
	private final List<Runnable> afterFlush = new ArrayList<>(0);

	CallbackEffects(SessionImplementor session) {
		session.addEventListeners(this);
	}

	@Nullable CallbackEffect of(@Nullable EntityEntry entry) {
		return this.effects.get(entry);
	}

	void beforeCallbacks(Object entity, EntityEntry entry, List<Field> fields) {
		if (entry.getLoadedState() != null) {
			this.effects.put(entry, new CallbackEffect(entry.getLoadedState(), TransientValue.read(fields, entity)));
		}
	}

	void afterCallbacks(Object entity, EntityEntry entry) {
		CallbackEffect effect = of(entry);
		if (effect != null) {
			effect.complete(entity, entry.getPersister());
		}
	}

	/** Notes a flush, which Hibernate drops again if a query does not need it. */
	void flushing(Object entity, EntityEntry entry) {
		Object[] former = entry.getLoadedState();
		boolean stored = entry.isExistsInDatabase();
		this.afterFlush.add(() -> {
			Object[] flushed = entry.getLoadedState();
			if (flushed != null && (flushed != former || stored != entry.isExistsInDatabase())) {
				CallbackEffect last = this.effects.computeIfAbsent(entry, (key) -> CallbackEffect.withoutLoad(flushed));
				this.effects.put(entry, last.afterFlush(entity, entry.getPersister(), flushed));
			}
		});
	}

	@Override
	public void flushEnd(int entities, int collections) {
		List<Runnable> steps = List.copyOf(this.afterFlush);
		this.afterFlush.clear();
		try {
			steps.forEach(Runnable::run);
		}
		catch (LinkageError ex) {
			HibernateLinkage.recordFailure(ex);
		}
	}

	@Override
	public void partialFlushEnd(int entities, int collections) {
		flushEnd(entities, collections);
	}

}
