package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.service.spi.EventListenerGroup;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.persister.entity.EntityPersister;

/**
 * What the application runs when Hibernate loads an entity of one type.
 *
 * @param afterLoad whether it has {@code @PostLoad} methods, or listeners for that event
 * @param beforeLoad whether it has listeners that may change the values of a row before
 * the entity gets them
 * @param fields where the callbacks after a load can keep what they derive
 */
record LoadCallbacks(boolean afterLoad, boolean beforeLoad, List<Field> fields) {

	static LoadCallbacks of(EntityPersister type) {
		boolean afterLoad = HibernateVersions.hasPostLoadMethods(type) || hasListener(type, EventType.POST_LOAD);
		return new LoadCallbacks(afterLoad, hasListener(type, EventType.PRE_LOAD),
				afterLoad ? TransientValue.fieldsOf(type) : List.of());
	}

	private static <L> boolean hasListener(EntityPersister type, EventType<L> event) {
		List<L> found = new ArrayList<>();
		listeners(type, event).fireEventOnEachListener(found, (listener, all) -> all.add(listener));
		return found.stream()
			.anyMatch((each) -> !each.getClass().getName().startsWith("org.hibernate.")
					&& !(each instanceof GuardedListener.First || each instanceof GuardedListener.Last));
	}

	private static <L> EventListenerGroup<L> listeners(EntityPersister type, EventType<L> event) {
		return type.getFactory().getEventEngine().getListenerRegistry().getEventListenerGroup(event);
	}

	/** Runs the callbacks that follow a load. */
	static void run(SessionImplementor session, Object entity, EntityEntry entry) {
		PostLoadEvent event = new PostLoadEvent((EventSource) session).setEntity(entity)
			.setId(entry.getId())
			.setPersister(entry.getPersister());
		listeners(entry.getPersister(), EventType.POST_LOAD).fireEventOnEachListener(event,
				PostLoadEventListener::onPostLoad);
	}

}
