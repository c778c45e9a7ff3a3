package io.quorumlock.spring.reads.jpa;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.persister.entity.EntityPersister;

/** Keeps what all sessions of one factory have found out. Thread-safe. */
final class FactoryHistory {

	/** The values do not refer to their factory, so that it can be collected. */
	private static final Map<EventListenerRegistry, FactoryHistory> ALL = Collections
		.synchronizedMap(new WeakHashMap<>());

	private final Map<String, LoadCallbacks> callbacks = new ConcurrentHashMap<>();

	private final TenantTables tables = new TenantTables();

	private final Set<EntityOrigins.Database> writtenDatabases = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean recording = new AtomicBoolean();

	private FactoryHistory() {
	}

	static FactoryHistory of(SessionFactoryImplementor factory) {
		return ALL.computeIfAbsent(factory.getEventEngine().getListenerRegistry(), (key) -> new FactoryHistory());
	}

	/** Returns {@code true} only for the first call. */
	boolean beginRecording() {
		return this.recording.compareAndSet(false, true);
	}

	TenantTables tables() {
		return this.tables;
	}

	/** Returns the databases that are known not to be replicas. */
	Set<EntityOrigins.Database> writtenDatabases() {
		return this.writtenDatabases;
	}

	LoadCallbacks callbacks(EntityPersister type) {
		LoadCallbacks known = this.callbacks.get(type.getEntityName());
		return (known != null) ? known
				: this.callbacks.computeIfAbsent(type.getEntityName(), (name) -> LoadCallbacks.of(type));
	}

}
