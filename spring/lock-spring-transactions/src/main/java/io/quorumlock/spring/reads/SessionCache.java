package io.quorumlock.spring.reads;

import java.sql.Connection;
import java.util.Collection;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The cache from which a data access library answers repeated reads within a session.
 * Spring binds such sessions to the thread. Each method receives one of the thread's
 * resources, and ignores the resources of other libraries.
 */
public interface SessionCache {

	/** Returns whether the {@link RefreshChoice} of a lock applies to this cache. */
	default boolean isOfEntities() {
		return false;
	}

	/** Returns whether the session may have cached anything. This sends no statement. */
	boolean holdsData(Object resource);

	/**
	 * Returns an object for each entity or collection that a refresh would look at. One
	 * that is read again gets another object. This sends no statement.
	 */
	default Stream<Object> contents(Object resource) {
		return Stream.empty();
	}

	/** Brings the cache of a session up to date, or reports why that is not possible. */
	void refresh(Object resource, Findings findings);

	/**
	 * Returns the connection that the session keeps between transactions, or {@code null}
	 * if it keeps none.
	 */
	default @Nullable Connection keptConnection(Object resource) {
		return null;
	}

	/**
	 * Watches an item of a cache, such as an entity, from now on.
	 *
	 * @param item the item, which is compared by its identity
	 * @param changed tells whether the item differs from its present state
	 * @param cached tells whether the cache still has the item
	 */
	record Watch(Object item, BooleanSupplier changed, BooleanSupplier cached) {

	}

	/** Receives what a refresh has changed, and what it could not settle. */
	interface Findings {

		/**
		 * Reports that the refresh has changed entities of one type.
		 * @param parts what has changed, without any values
		 */
		void changed(String entity, Collection<String> parts);

		/** Reports that a large cache has been refreshed very often. */
		void costly(int entities, int refreshes);

		/**
		 * Reports that the cache may still be outdated.
		 * @param reason a clause that can follow "because"
		 * @param remedy a sentence without its full stop
		 */
		void outdated(String reason, String remedy);

		/** Leaves the refresh to the next transaction that the call begins. */
		void postpone();

		/**
		 * Reports that the database has aborted the caller's transaction. If a savepoint
		 * revives it, its next locked call refreshes the cache.
		 */
		void aborted();

		/**
		 * Leaves some items of a cache to the later transactions of the call.
		 * @param all the items that were due
		 * @param skipped those of them that have not been refreshed, each with whether a
		 * change that is found later may {@linkplain #refuseIfLate fail the call}. The
		 * call keeps this map, so it must never change
		 */
		void postponeSome(Collection<?> all, Map<?, Boolean> skipped);

		/**
		 * Names the items that a refresh is about to bring up to date. If any of them has
		 * been postponed, its findings count like those of the first refresh.
		 */
		void covers(Stream<?> items);

		/** Returns whether an item still waits for its first refresh. */
		boolean isPostponed(Object item);

		/**
		 * Returns whether the thread is in a transaction in which the call has run its
		 * code while an item was {@linkplain #isPostponed postponed}.
		 */
		boolean isRunning();

		/**
		 * Reports a change of another holder. If the method has begun without the refresh
		 * of that item, it may have missed the change, so none of its transactions may
		 * write any more. If one of them has committed already, this only warns, because
		 * a refusal would leave the method's work half done.
		 * @param failure creates the exception for each commit from its message
		 * @return whether the refresh is that late
		 * @see #outdated
		 */
		boolean refuseIfLate(Object item, String reason, String remedy, Function<String, RuntimeException> failure);

		/**
		 * Reports that the cache was outdated if an item has changed when the locked call
		 * commits.
		 * @see #outdated
		 */
		void outdatedIfChanged(Watch watch, String reason, String remedy);

		/**
		 * Reports that the cache was outdated if a condition holds at any commit of the
		 * locked call, even a read-only one, or at the end of a call without any
		 * transaction.
		 */
		void outdatedIfRead(BooleanSupplier condition, String reason, String remedy);

		/** Adds a check that fails the commits of the locked call by throwing. */
		void addCheck(Runnable check);

	}

}
