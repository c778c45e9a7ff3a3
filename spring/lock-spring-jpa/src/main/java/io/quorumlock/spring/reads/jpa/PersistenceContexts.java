package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.reads.SessionCache;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.Version;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The JPA persistence contexts that Spring binds to a thread, for a web request or for a
 * transaction. JPA has no way to list their entities, so only those of Hibernate can be
 * refreshed. This class works without Hibernate on the class path, and does nothing once
 * the {@link HibernateLinkage} is broken.
 */
public final class PersistenceContexts implements SessionCache {

	private static final Logger logger = Loggers.get(PersistenceContexts.class);

	static final String READ_UNDER_LOCK = "Take the lock before the entities are read";

	private static final boolean HIBERNATE_SUPPORTED = ClassUtils.isPresent("org.hibernate.Version",
			PersistenceContexts.class.getClassLoader())
			&& ifLinked(() -> isSupported(Version.getVersionString()), false);

	/**
	 * Not even a method reference, because the class cannot be linked without Hibernate.
	 */
	private final Supplier<EntityColumnReader> rows = SingletonSupplier.of(() -> new EntityColumnReader());

	/**
	 * Returns whether a version of Hibernate is known to have the SPI that a refresh
	 * uses. A repackaged Hibernate may not know its version, and is then taken for a
	 * known one.
	 */
	static boolean isSupported(String version) {
		return version.matches("(6\\.6|7\\.|8\\.0|\\D).*");
	}

	/**
	 * Lets the sessions of the application record what a refresh needs to know. That
	 * costs every session a little, so call this only if a lock can cause a refresh.
	 * Without this call, the recording begins with the first lock that does.
	 */
	public static void prepare(ListableBeanFactory beans) {
		if (!HIBERNATE_SUPPORTED) {
			return;
		}
		for (String name : beans.getBeanNamesForType(EntityManagerFactory.class, false, false)) {
			try {
				HistoryListeners.register(beans.getBean(name, EntityManagerFactory.class));
			}
			catch (RuntimeException ex) {
				logger.debug("The bean '{}' is not a factory of Hibernate that is ready for use", name, ex);
			}
			catch (LinkageError ex) {
				HibernateLinkage.recordFailure(ex);
			}
		}
	}

	@Override
	public boolean isOfEntities() {
		return true;
	}

	@Override
	public boolean holdsData(Object resource) {
		return ifLinked(() -> {
			EntityManager manager = manager(resource);
			HibernateContext context = hibernate(manager);
			return (context != null) ? !context.isEmpty() : manager != null;
		}, false);
	}

	@Override
	public Stream<Object> contents(Object resource) {
		List<Object> contents = ifLinked(() -> {
			EntityManager manager = manager(resource);
			return (manager != null && HIBERNATE_SUPPORTED) ? HibernateContext.contentsOf(manager) : List.of();
		}, List.of());
		return contents.stream();
	}

	@Override
	public void refresh(Object resource, Findings findings) {
		ifLinked(() -> {
			EntityManager manager = manager(resource);
			HibernateContext context = hibernate(manager);
			if (context != null) {
				context.refresh(this.rows.get(), findings);
			}
			else if (manager != null) {
				findings.outdated("only the persistence contexts of Hibernate 6.6 to 8.0 can be refreshed",
						READ_UNDER_LOCK + ", or refresh them in the method, and set 'lock.refresh-entities' to false");
			}
			return true;
		}, false);
	}

	@Override
	public @Nullable Connection keptConnection(Object resource) {
		Optional<Connection> kept = ifLinked(() -> {
			HibernateContext context = hibernate(manager(resource));
			return Optional.ofNullable((context != null) ? context.keptConnection() : null);
		}, Optional.empty());
		return kept.orElse(null);
	}

	private static <T> T ifLinked(Supplier<T> step, T otherwise) {
		try {
			return HibernateLinkage.isBroken() ? otherwise : step.get();
		}
		catch (LinkageError ex) {
			HibernateLinkage.recordFailure(ex);
			return otherwise;
		}
	}

	private static @Nullable EntityManager manager(Object resource) {
		try {
			return (resource instanceof EntityManagerHolder holder && holder.getEntityManager().isOpen())
					? holder.getEntityManager() : null;
		}
		catch (IllegalStateException ex) {
			// The holder has only a stateless session, which caches nothing
			return null;
		}
	}

	private static @Nullable HibernateContext hibernate(@Nullable EntityManager manager) {
		return (manager != null && HIBERNATE_SUPPORTED) ? HibernateContext.of(manager) : null;
	}

}
