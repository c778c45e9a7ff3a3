package io.quorumlock.spring.reads.jpa;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.quorumlock.spring.reads.SessionCache;
import org.hibernate.persister.entity.EntityPersister;

/** Collects what one refresh has changed in the session, for each type of entity. */
final class AppliedChanges {

	private final Map<String, Set<String>> parts = new TreeMap<>();

	void replaced(EntityPersister type, EntityAttribute attribute) {
		add(type, "attribute '" + attribute.path() + "'");
	}

	void detached(EntityPersister type) {
		add(type, "detached because its row is gone");
	}

	private void add(EntityPersister type, String part) {
		this.parts.computeIfAbsent(type.getEntityName(), (name) -> new TreeSet<>()).add(part);
	}

	void reportTo(SessionCache.Findings findings) {
		this.parts.forEach(findings::changed);
	}

}
