package io.quorumlock.job;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Spreads the items of a scheduled method over all instances, and steers scheduled
 * methods. A job is named by its {@link JobName}, by a lock or role that only this job
 * has, by its class and method, such as {@code com.example.Catalog.refresh}, or by an end
 * of that which is unique, such as {@code Catalog.refresh}. Thread-safe.
 */
public interface Jobs {

	/**
	 * Runs an action once for each item, four at a time on each instance.
	 * @param <T> the type of the items
	 * @param name the name of the lock, of which the items are the keys
	 * @param items the ids of the items
	 * @param action the work for one item
	 * @see #forEach(String, Collection, int, Consumer)
	 */
	default <T> void forEach(String name, Collection<? extends T> items, Consumer<? super T> action) {
		forEach(name, items, 4, action);
	}

	/**
	 * Runs an action for each item on one of the instances, each time the calling
	 * {@code @Scheduled} method is due. It returns at once. The actions run in the
	 * background, each under the lock of its item, with the scheduler's
	 * {@code TaskDecorator} and the caller's security context. If one throws, the others
	 * go on, and the round is recorded as failed. The method is also called to let an
	 * instance join a round, so it should do nothing else.
	 * <p>
	 * An action such as {@code this::process} bypasses the bean's proxy, and with it
	 * {@code @Transactional}.
	 * <p>
	 * If the method is called by hand, or has a lock of its own, the items run one after
	 * the other on the calling thread, and the first exception is thrown after the last
	 * item.
	 * @param <T> the type of the items
	 * @param name the name of the lock, of which the items are the keys
	 * @param items the ids of the items: texts, numbers, arrays of bytes, or other values
	 * that may be the key of a lock
	 * @param threads how many items each instance runs at a time
	 * @param action the work for one item
	 * @throws IllegalArgumentException if the name cannot be that of a lock; an item that
	 * cannot be a key fails
	 */
	<T> void forEach(String name, Collection<? extends T> items, int threads, Consumer<? super T> action);

	/**
	 * Pauses a job on all instances, new ones included. Runs and items that have begun go
	 * on.
	 * @param job the name of the job
	 * @param until when the pause ends by itself, {@code null} for never
	 * @return what may let the job run all the same, as sentences for people
	 * @throws IllegalArgumentException if there is no such job, or the time has passed
	 * @throws io.quorumlock.LockException if the nodes have not confirmed the pause
	 */
	List<String> pause(String job, @Nullable Instant until);

	/**
	 * Ends a pause. Whether the job makes up for what it has missed is decided by its
	 * {@code onMissed}.
	 * @param job the name of the job
	 * @throws IllegalArgumentException if there is no such job
	 * @throws io.quorumlock.LockException if the nodes have not confirmed it
	 */
	void resume(String job);

	/**
	 * Runs a job on this instance, even if it is paused or not due, and does not wait for
	 * its end. If the last run has failed or was cut short, this run repeats its
	 * scheduled time. A job of a role runs only if this instance leads.
	 * @param job the name of the job
	 * @throws IllegalArgumentException if there is no such job
	 */
	void run(String job);

}
