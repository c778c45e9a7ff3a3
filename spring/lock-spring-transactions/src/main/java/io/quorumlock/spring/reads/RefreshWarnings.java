package io.quorumlock.spring.reads;

import java.util.Collection;
import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.DeclaredNames;

/**
 * Tells the application what the refresh of one lock has changed, and what it costs. The
 * messages contain no values, IDs or lock keys.
 */
record RefreshWarnings(LockName lock, RefreshChoice choice, WarnOnce warnOnce) {

	void changed(String entity, Collection<String> parts) {
		if (this.choice == RefreshChoice.UNDECIDED) {
			this.warnOnce.about(List.of(this.lock.name(), entity))
				.log(() -> "The refresh for " + subject() + " has changed a " + entity + " that was loaded before "
						+ "the lock (" + String.join(", ", parts) + "). This is expected if another holder has "
						+ "written. Otherwise, the lock may have changed the result of your code, for example after "
						+ "a native query or a bulk update. Take the lock before the entities are read, or set '"
						+ property() + "' to true to confirm the refresh, or to false to switch it off");
		}
	}

	void costly(int entities, int refreshes) {
		this.warnOnce.about(this.lock.name())
			.log(() -> "The refresh for " + subject() + " is slow, because a persistence context with " + entities
					+ " entities has been refreshed " + refreshes + " times, and each refresh looks at all of them. "
					+ "Loop over IDs, load each entity under its lock, and flush and clear the EntityManager at the "
					+ "end of each call. If the locked code needs no refresh, for example because its entities have "
					+ "a @Version, set '" + property() + "' to false");
	}

	private String subject() {
		return this.lock.isRole() ? "the work of a leader" : "the lock '" + this.lock.name() + "'";
	}

	private String property() {
		return DeclaredNames.propertyOf(this.lock, "refresh-entities");
	}

}
