package io.quorumlock.spring.reads.jpa;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.hibernate.Filter;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.internal.FilterImpl;
import org.hibernate.persister.collection.CollectionPersister;

/**
 * The Hibernate filters under which rows are read, by their names and with their
 * parameters.
 */
record HibernateFilters(Map<String, Map<String, ?>> parameters) {

	static final HibernateFilters NONE = new HibernateFilters(Map.of());

	/** The filter behind {@code @TenantId}, which each session enables itself. */
	private static final String TENANT = "_tenantId";

	/** Returns the filters under which a session would now load a collection. */
	static HibernateFilters of(SessionImplementor session, CollectionPersister role) {
		if (!session.getLoadQueryInfluencers().hasEnabledFilters() || !role.isAffectedByEnabledFilters(session)) {
			return NONE;
		}
		Map<String, Map<String, ?>> parameters = new HashMap<>();
		for (String name : session.getLoadQueryInfluencers().getEnabledFilterNames()) {
			if (!name.equals(TENANT)
					&& session.getLoadQueryInfluencers().getEnabledFilter(name) instanceof FilterImpl filter) {
				parameters.put(name, new HashMap<>(filter.getParameters()));
			}
		}
		return new HibernateFilters(parameters);
	}

	/** Enables exactly these filters in a new session. */
	void enableIn(SessionImplementor session) {
		List.copyOf(session.getLoadQueryInfluencers().getEnabledFilterNames())
			.stream()
			.filter((name) -> !name.equals(TENANT))
			.forEach(session.getLoadQueryInfluencers()::disableFilter);
		this.parameters.forEach((name, values) -> {
			Filter filter = session.getLoadQueryInfluencers().enableFilter(name);
			values.forEach((parameter, value) -> {
				if (value instanceof Collection<?> list) {
					filter.setParameterList(parameter, list);
				}
				else if (value instanceof Object[] list) {
					filter.setParameterList(parameter, list);
				}
				else {
					filter.setParameter(parameter, value);
				}
			});
		});
	}

}
