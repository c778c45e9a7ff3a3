package io.quorumlock.spring.reads.jpa;

import java.sql.Blob;
import java.sql.Clob;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Date;
import java.util.Objects;
import java.util.stream.IntStream;

import org.hibernate.engine.jdbc.BlobImplementer;
import org.hibernate.engine.jdbc.ClobImplementer;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.proxy.LazyInitializer;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.spi.FormatMapperBasedJavaType;
import org.jspecify.annotations.Nullable;

/**
 * Compares values by what they store, because they may have no equals method. Entities
 * are compared by their keys, without loading them.
 *
 * @param tables describes the columns if the first value of a comparison may come from
 * the application, so that a {@link ColumnRounding} may have changed it. Otherwise it is
 * {@code null}
 */
record StoredValueComparator(SessionImplementor session, @Nullable EntityTableInspector tables) {

	/** Returns values that are the same only if they are equal. */
	StoredValueComparator exact() {
		return new StoredValueComparator(this.session, null);
	}

	boolean isSame(Type type, @Nullable Object held, @Nullable Object read) {
		return isSame(type, null, held, read);
	}

	/**
	 * Compares a value with what has been read from its columns.
	 * @param mapping names those columns
	 */
	boolean isSame(Type type, @Nullable ModelPart mapping, @Nullable Object held, @Nullable Object read) {
		if (held == read) {
			return true;
		}
		if (type instanceof ComponentType embedded) {
			Object[] before = embedded.getPropertyValues(held);
			Object[] after = embedded.getPropertyValues(read);
			return IntStream.range(0, embedded.getSubtypes().length)
				.allMatch((i) -> isSame(embedded.getSubtypes()[i],
						EntityAttribute.mapping(mapping, embedded.getPropertyNames()[i]), before[i], after[i]));
		}
		if (this.tables != null && type instanceof JdbcMapping converted && converted.getValueConverter() != null) {
			// A converter may turn null into an empty value, for example
			return exact().isSame(type, held, read) || isSameColumn(mapping,
					column(type, converted.convertToDomainValue(column(type, held))), column(type, read));
		}
		if (held == null || read == null || type.isCollectionType()) {
			return false;
		}
		if (type.isAssociationType()) {
			EntityKey key = keyOf(held);
			return key != null && key.equals(keyOf(read));
		}
		if (held instanceof Blob || held instanceof Clob) {
			return hasSameContent(held, read);
		}
		return type.isEqual(held, read, this.session.getFactory())
				|| isSameColumn(mapping, column(type, held), column(type, read))
				|| (type.isMutable() && ObjectTrees.areEqual(held, read, mayBeRewrittenJson(mapping)));
	}

	private boolean mayBeRewrittenJson(@Nullable ModelPart mapping) {
		return this.tables != null && mapping instanceof SelectableMapping column
				&& this.tables.describe(this.session, column).kind() == ColumnRounding.Kind.JSON;
	}

	/**
	 * Returns whether a value still is as it was when Hibernate has copied it. A copy
	 * that goes through JSON or a converter keeps only what the column would give back.
	 */
	boolean isUnchanged(Type type, @Nullable Object copy, @Nullable Object value) {
		return isSame(type, copy, value) || (type.isMutable() && !type.isAssociationType()
				&& isSame(type, copy, type.deepCopy(value, this.session.getFactory())));
	}

	@SuppressWarnings("unchecked")
	private @Nullable Object column(Type type, @Nullable Object value) {
		if (type instanceof JdbcMapping mapping && mapping.getValueConverter() != null) {
			return mapping.convertToRelationalValue(value);
		}
		if (type instanceof JdbcMapping mapping
				&& mapping.getJavaTypeDescriptor() instanceof FormatMapperBasedJavaType<?> document) {
			return ((JavaType<@Nullable Object>) document).toString(value);
		}
		return (type.isMutable() && !(value instanceof Date)) ? type.disassemble(value, this.session, null) : value;
	}

	private boolean isSameColumn(@Nullable ModelPart mapping, @Nullable Object held, @Nullable Object read) {
		return Objects.deepEquals(held, read) || (this.tables != null && mapping instanceof SelectableMapping column
				&& ColumnRounding.mayChange(held) && this.tables.describe(this.session, column).turns(held, read));
	}

	/**
	 * Reads only a LOB that the application has created. That of a driver may refer to a
	 * connection that has gone back to the pool.
	 */
	private static boolean hasSameContent(Object held, Object read) {
		try {
			if (held instanceof BlobImplementer && held instanceof Blob own && read instanceof Blob stored) {
				return own.length() == stored.length() && (own.length() == 0
						|| Arrays.equals(own.getBytes(1, (int) own.length()), stored.getBytes(1, (int) own.length())));
			}
			return held instanceof ClobImplementer && held instanceof Clob own && read instanceof Clob stored
					&& own.length() == stored.length() && (own.length() == 0 || own.getSubString(1, (int) own.length())
						.equals(stored.getSubString(1, (int) own.length())));
		}
		catch (SQLException | RuntimeException ex) {
			// The LOB has streamed its content once, and is of no further use
			return false;
		}
	}

	/**
	 * Returns the key of an entity or a proxy, or {@code null} if it has no ID yet. A key
	 * is returned as it is.
	 */
	@Nullable EntityKey keyOf(@Nullable Object entity) {
		if (entity == null || entity instanceof EntityKey) {
			return (EntityKey) entity;
		}
		LazyInitializer proxy = HibernateProxy.extractLazyInitializer(entity);
		if (proxy != null) {
			return key(proxy.getEntityName(), proxy.getInternalIdentifier());
		}
		EntityEntry entry = this.session.getPersistenceContextInternal().getEntry(entity);
		if (entry != null) {
			return entry.getEntityKey();
		}
		EntityPersister type = this.session.getEntityPersister(null, entity);
		return key(type.getEntityName(), type.getIdentifier(entity, this.session));
	}

	@Nullable EntityKey key(String entityName, @Nullable Object id) {
		if (id instanceof String text && text.endsWith(" ")) {
			// A CHAR column pads an ID that the application has assigned
			EntityKey assigned = this.session.generateEntityKey(text.stripTrailing(), persister(entityName));
			if (this.session.getPersistenceContextInternal().containsEntity(assigned)) {
				return assigned;
			}
		}
		return (id != null) ? this.session.generateEntityKey(id, persister(entityName)) : null;
	}

	EntityPersister persister(String entityName) {
		return this.session.getFactory().getMappingMetamodel().getEntityDescriptor(entityName);
	}

}
