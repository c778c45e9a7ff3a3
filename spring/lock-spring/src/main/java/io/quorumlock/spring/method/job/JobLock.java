package io.quorumlock.spring.method.job;

import io.quorumlock.LockName;
import io.quorumlock.LockScope;
import org.jspecify.annotations.Nullable;

/**
 * What keeps a job from running twice, as its annotations declare it: a lock, a role, or
 * a lock for each item.
 */
public sealed interface JobLock {

	/**
	 * Returns the name of the lock or role, which becomes the job's id unless another job
	 * uses it too, or {@code null} if it cannot be an id.
	 */
	@Nullable String name();

	/**
	 * Returns the lock, or {@code null} if there is none or if it is only known once the
	 * method is called.
	 */
	@Nullable LockName lock();

	/**
	 * Returns the role whose leader runs the job, or {@code null} if any instance does.
	 */
	default @Nullable String role() {
		return null;
	}

	/**
	 * Returns whether the job runs in rounds of items. Its method then has no locking
	 * annotation, and its runs are saved with its control locks.
	 */
	default boolean hasRounds() {
		return this instanceof PerItem;
	}

	/** Returns whether each call adds a key to the lock. */
	default boolean hasKeyExpression() {
		return false;
	}

	/**
	 * Describes the lock of a job. The name of a global lock never becomes a job's id,
	 * because the jobs of other applications may use that lock too.
	 */
	static JobLock of(LockName lock, boolean hasKeyExpression) {
		boolean isOwn = lock.scope() == LockScope.APPLICATION && lock.keys().isEmpty();
		return new Plain(isOwn ? lock.name() : null, hasKeyExpression ? null : lock);
	}

	/** Any instance runs the job, under a lock. */
	record Plain(@Nullable String name, @Nullable LockName lock) implements JobLock {

		@Override
		public boolean hasKeyExpression() {
			return this.lock == null;
		}

	}

	/** The leader of a role runs the job. */
	record Role(String name) implements JobLock {

		@Override
		public LockName lock() {
			return LockName.ofRole(this.name);
		}

		@Override
		public String role() {
			return this.name;
		}

	}

	/**
	 * The job has no lock, but passes items to {@code forEach}, which locks each of them.
	 */
	record PerItem() implements JobLock {

		@Override
		public @Nullable String name() {
			return null;
		}

		@Override
		public @Nullable LockName lock() {
			return null;
		}

	}

}
