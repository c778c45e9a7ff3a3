package io.quorumlock.spring.reads.jpa;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import io.quorumlock.spring.reads.SessionCache;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

/**
 * The entities that a refresh leaves alone, because they come from another tenant or are
 * out of its sight. A later transaction of the locked call can still refresh them, and so
 * can {@link PostponedEntities}. The call is warned if it may have used them without
 * that.
 */
final class SkippedEntities {

	private final RefreshContext refresh;

	private final Map<EntityKey, Skipped> entities = new HashMap<>();

	SkippedEntities(RefreshContext refresh) {
		this.refresh = refresh;
	}

	/** Returns whether the entity comes from another tenant. */
	boolean addIfForeign(Object entity) {
		EntityEntry entry = this.refresh.context().getEntry(entity);
		EntityOrigins origins = this.refresh.history().origins();
		if (!origins.isForeign(entry)) {
			return false;
		}
		BooleanSupplier changed = this.refresh.watch(entity, entry.getPersister());
		SessionImplementor session = this.refresh.session();
		// Without a transaction, only a router can still lead the method to the entity
		BooleanSupplier reached = () -> session.isTransactionInProgress() ? !origins.isForeign(entry)
				: !ReplicaCheck.releasesConnection(session);
		this.entities.put(entry.getEntityKey(),
				new Skipped(entry, changed, reached, origins.comesFromOtherName(entry)));
		return true;
	}

	/** Returns whether an entity has not been skipped so far. */
	boolean isNotSkipped(EntityKey key) {
		return !this.entities.containsKey(key) && !this.refresh.outOfSight().contains(key);
	}

	/**
	 * Ends the refresh.
	 * @param all the entities that were due, whether they were skipped or not
	 */
	void report(List<EntityKey> all) {
		this.refresh.outOfSight().forEach((key) -> this.entities.put(key, Skipped.OUT_OF_SIGHT));
		SessionCache.Findings findings = this.refresh.findings();
		SessionHistory history = this.refresh.history();
		Map<EntityKey, Boolean> mayFail = new HashMap<>();
		this.entities.forEach((key, each) -> mayFail.put(key, each.otherDatabase()));
		Snapshot own = new Snapshot(this.entities, mayFail);
		Snapshot skipped = mayFail.isEmpty() ? own : history.postponed().share(own);
		findings.postponeSome(all, skipped.mayFail());
		List<EntityKey> postponed = mayFail.keySet().stream().filter(findings::isPostponed).toList();
		if (!postponed.isEmpty()) {
			history.postponed().add(this.refresh, postponed);
		}
		// The call keeps its conditions until the commit, but must not keep this refresh
		PartialRefreshGuard guard = this.refresh.guard();
		for (String name : mayFail.keySet().stream().map(EntityKey::getEntityName).distinct().toList()) {
			findings.outdatedIfRead(() -> guard.holds(() -> skipped.mayHaveUsed(findings, history, name)),
					"a " + name
							+ " was not refreshed. It comes from another tenant or server than the one that was chosen "
							+ "when the lock was taken, or row-level security hides its row",
					SourceCheck.REMEDY);
		}
	}

	/**
	 * The entities that a refresh has skipped. The calls of a loop usually skip the same
	 * entities, and then share one snapshot.
	 *
	 * @param mayFail whether a late change of each entity fails the call
	 */
	record Snapshot(Map<EntityKey, Skipped> entities, Map<EntityKey, Boolean> mayFail) {

		/** Stands for a later snapshot too, if it has the same, unchanged entities. */
		@SuppressWarnings("ReferenceEquality")
		boolean takeOver(Snapshot later) {
			boolean isAlike = this.mayFail.equals(later.mayFail)
					&& this.entities.entrySet().stream().allMatch((each) -> {
						Skipped next = later.entities.get(each.getKey());
						return next != null && next.entry() == each.getValue().entry()
								&& !each.getValue().changed().getAsBoolean();
					});
			if (isAlike) {
				// The later watches include lazy attributes that were fetched meanwhile
				this.entities.putAll(later.entities);
			}
			return isAlike;
		}

		private boolean mayHaveUsed(SessionCache.Findings call, SessionHistory history, String name) {
			history.forgetConnection();
			return this.entities.entrySet()
				.stream()
				.anyMatch((each) -> each.getKey().getEntityName().equals(name) && call.isPostponed(each.getKey())
						&& each.getValue().mayBeUsed());
		}

	}

	/**
	 * An entity that was skipped.
	 *
	 * @param entry {@code null} if its row is out of sight
	 * @param changed tells whether it has changed since
	 * @param reached tells whether the call may have gone to its tenant
	 * @param otherDatabase whether it comes from a database with another name. A method
	 * goes there by its own choice, and fails if it finds the entity outdated. A schema
	 * or a policy is often chosen by each transaction, which the method cannot avoid
	 */
	private record Skipped(@Nullable EntityEntry entry, BooleanSupplier changed, BooleanSupplier reached,
			boolean otherDatabase) {

		static final Skipped OUT_OF_SIGHT = new Skipped(null, () -> false, () -> true, false);

		boolean mayBeUsed() {
			return this.changed.getAsBoolean() || this.reached.getAsBoolean();
		}

	}

}
