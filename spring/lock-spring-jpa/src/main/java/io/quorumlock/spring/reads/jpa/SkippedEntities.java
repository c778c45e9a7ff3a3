package io.quorumlock.spring.reads.jpa;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import io.quorumlock.spring.reads.SessionCache;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;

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
		// Without a transaction, only a router can still lead the method to the entity
		BooleanSupplier reached = () -> this.refresh.session().isTransactionInProgress() ? !origins.isForeign(entry)
				: !ReplicaCheck.releasesConnection(this.refresh.session());
		this.entities.put(entry.getEntityKey(),
				new Skipped(() -> changed.getAsBoolean() || reached.getAsBoolean(), origins.comesFromOtherName(entry)));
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
		this.refresh.outOfSight().forEach((key) -> this.entities.put(key, new Skipped(() -> true, false)));
		SessionCache.Findings findings = this.refresh.findings();
		Map<EntityKey, Boolean> skipped = new HashMap<>();
		this.entities.forEach((key, each) -> skipped.put(key, each.otherDatabase()));
		findings.postponeSome(all, skipped);
		List<EntityKey> postponed = skipped.keySet().stream().filter(findings::isPostponed).toList();
		if (!postponed.isEmpty()) {
			this.refresh.history().postponed().add(this.refresh, postponed);
		}
		for (String name : skipped.keySet().stream().map(EntityKey::getEntityName).distinct().toList()) {
			findings.outdatedIfRead(() -> this.refresh.holds(() -> mayHaveUsed(name)),
					"a " + name
							+ " was not refreshed. It comes from another tenant or server than the one that was chosen "
							+ "when the lock was taken, or row-level security hides its row",
					SourceCheck.REMEDY);
		}
	}

	private boolean mayHaveUsed(String name) {
		this.refresh.history().forgetConnection();
		return this.entities.entrySet()
			.stream()
			.anyMatch((each) -> each.getKey().getEntityName().equals(name)
					&& this.refresh.findings().isPostponed(each.getKey()) && each.getValue().used().getAsBoolean());
	}

	/**
	 * An entity that was skipped.
	 *
	 * @param used tells whether the call may have used it so far
	 * @param otherDatabase whether it comes from a database with another name. A method
	 * goes there by its own choice, and fails if it finds the entity outdated. A schema
	 * or a policy is often chosen by each transaction, which the method cannot avoid
	 */
	private record Skipped(BooleanSupplier used, boolean otherDatabase) {

	}

}
