package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.query.SelectionQuery;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * What {@link EntityColumnReader} reads for a list of IDs. Each row begins with one of
 * these IDs.
 *
 * @param name identifies the query, also in the log
 * @param copies whether it loads whole entities instead of columns
 * @param types the types that it reads
 */
record RowQuery(String name, boolean copies, List<Type> types, HibernateFilters filters,
		BiFunction<Session, List<Object>, List<Object[]>> reader) {

	/** The most IDs in one statement, which every database accepts. */
	private static final int BATCH = 500;

	/**
	 * Returns a query for columns.
	 * @param hql has the parameter {@code ids}
	 * @param limit the most rows to read with one statement, or 0 for all
	 */
	static RowQuery of(String hql, List<Type> types, HibernateFilters filters, int limit) {
		return new RowQuery(hql, false, types, filters, (session, ids) -> {
			List<Object[]> rows = new ArrayList<>();
			for (int first = 0; first < ids.size(); first += BATCH) {
				SelectionQuery<Object[]> batch = select(session, hql,
						ids.subList(first, Math.min(first + BATCH, ids.size())));
				rows.addAll(((limit > 0) ? batch.setMaxResults(limit) : batch).getResultList());
			}
			return rows;
		});
	}

	/**
	 * Creates the query for some IDs. A single ID gets no list, because Hibernate
	 * translates a query with a list to SQL again each time it runs.
	 */
	private static SelectionQuery<Object[]> select(Session session, String hql, List<Object> ids) {
		if (ids.size() > 1) {
			return session.createSelectionQuery(hql, Object[].class).setParameterList("ids", ids);
		}
		return session.createSelectionQuery(hql.replace(" in :ids", " = :id"), Object[].class)
			.setParameter("id", ids.get(0));
	}

	/**
	 * Returns a query that loads a copy of each entity, and has its state in the row.
	 * That is the last resort, because it is slow and runs the application's callbacks.
	 * Hibernate cannot select the columns of an embeddable with a {@code @Parent}, or of
	 * a generic association in version 6.6, or any columns if it enforces strict JPQL.
	 * @param collection a collection to put into the row instead of the state
	 */
	static RowQuery ofCopies(EntityPersister type, @Nullable EntityAttribute collection, HibernateFilters filters) {
		String name = "a load of " + type.getEntityName() + ((collection != null) ? "." + collection.path() : "");
		List<Type> types = List.of(type.getPropertyTypes());
		return new RowQuery(name, true, types, filters, (session, ids) -> {
			List<Object[]> rows = new ArrayList<>();
			for (Object id : ids) {
				// An entity can be its own ID, and Hibernate would load the row into it
				Object ownId = type.getIdentifierType().deepCopy(id, type.getFactory());
				Object copy = ((SessionImplementor) session).internalLoad(type.getEntityName(), ownId, true, true);
				Object[] state = (copy != null) ? rowOf((SessionImplementor) session, Hibernate.unproxy(copy)) : null;
				Object value = (state != null && collection != null) ? collection.in(state) : state;
				if (value != null) {
					Hibernate.initialize(value);
					rows.add(new Object[] { id, value });
				}
			}
			return rows;
		});
	}

	/** Returns the values that a copy has had before the callbacks after its load. */
	private static Object[] rowOf(SessionImplementor session, Object copy) {
		EntityEntry entry = session.getPersistenceContextInternal().getEntry(copy);
		CallbackEffect effect = SessionHistory.of(session).callbackEffect(entry);
		return (effect != null) ? effect.before() : entry.getPersister().getValues(copy);
	}

	boolean hasLob() {
		return this.types.stream()
			.flatMap(EntityAttribute::leaves)
			.anyMatch((type) -> type instanceof JdbcMapping column && column.getJdbcType().isLob());
	}

}
