package io.quorumlock.spring.reads.jpa;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.spi.FlushEntityEvent;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Follows the {@link SkippedEntities} of a session through the locked call. A method that
 * looks such an entity up, or queries its table, has chosen its tenant by then. So the
 * refresh is tried again at that point, once in each transaction. An
 * {@link OverwriteCheck} covers the objects that the method has from its caller.
 */
final class PostponedEntities {

	private final SessionImplementor session;

	private final Map<EntityKey, OverwriteCheck> checks = new HashMap<>();

	/** The tables that the present transaction has queried. */
	private final Set<String> queried = new HashSet<>();

	private boolean triedAgain;

	private SkippedEntities.@Nullable Snapshot last;

	PostponedEntities(SessionImplementor session) {
		this.session = session;
	}

	/** Returns the snapshot of an earlier refresh instead, if both are alike. */
	SkippedEntities.Snapshot share(SkippedEntities.Snapshot next) {
		if (this.last == null || !this.last.takeOver(next)) {
			this.last = next;
		}
		return this.last;
	}

	/** Notes the entities that a refresh has skipped. */
	void add(RefreshContext refresh, List<EntityKey> skipped) {
		this.checks.values().removeIf((each) -> !each.isAttached());
		for (EntityKey key : skipped) {
			OverwriteCheck known = this.checks.get(key);
			EntityEntry entry = refresh.entry(key);
			if (entry != null && (known == null || !known.refresh().findings().equals(refresh.findings()))) {
				this.checks.put(key, new OverwriteCheck(refresh, entry));
			}
		}
		if (!refresh.findings().isRunning()) {
			// This refresh is the first one of its transaction
			this.triedAgain = false;
			this.queried.clear();
		}
	}

	/** Notes an entity that a refresh has compared, before it takes anything over. */
	void compared(LoadedEntity entity) {
		OverwriteCheck check = running(entity.key());
		if (check != null) {
			check.refreshed(entity);
		}
		else {
			// The refresh has come before the method's code in this transaction
			this.checks.remove(entity.key());
		}
	}

	void beforeLoad(LoadEvent event) {
		if (event.isAssociationFetch() || event.getEntityClassName() == null) {
			return;
		}
		EntityPersister type = this.session.getFactory()
			.getMappingMetamodel()
			.findEntityDescriptor(event.getEntityClassName());
		// Hibernate itself refuses an ID of another class
		if (type != null && type.getIdentifierType().getReturnedClass().isInstance(event.getEntityId())) {
			lookUp(Stream.ofNullable(this.checks.get(this.session.generateEntityKey(event.getEntityId(), type))));
		}
	}

	void beforeQuery(Set<String> tables) {
		if (new HibernateContext(this.session).isAtRest() && this.queried.addAll(tables)) {
			lookUp(this.checks.values()
				.stream()
				.filter((each) -> Stream.of(each.type().getPropertySpaces()).anyMatch(tables::contains)));
		}
	}

	private void lookUp(Stream<OverwriteCheck> candidates) {
		List<OverwriteCheck> wanted = candidates.filter(OverwriteCheck::isRunning).toList();
		if (wanted.isEmpty() || !new HibernateContext(this.session).isAtRest()) {
			return;
		}
		if (!this.triedAgain) {
			this.triedAgain = true;
			RefreshContext first = wanted.get(0).refresh();
			// The refresh would take the method's own writes for those of another holder
			if (!first.shared().tables().wereWritten(this.session, tables())) {
				new HibernateContext(this.session, first.findings()::isPostponed).refresh(first.rows(),
						first.findings());
			}
		}
		markAsLookedUp(wanted);
	}

	/** Returns the tables of the skipped entities and of their collections. */
	private List<String> tables() {
		List<String> tables = new ArrayList<>();
		this.checks.values().stream().map(OverwriteCheck::type).distinct().forEach((type) -> {
			tables.addAll(List.of(type.getPropertySpaces()));
			for (EntityAttribute each : EntityAttribute.allOf(type)) {
				if (each.mapping() instanceof PluralAttributeMapping collection) {
					tables.addAll(List.of(collection.getCollectionDescriptor().getCollectionSpaces()));
				}
			}
		});
		return tables;
	}

	/** The method reaches further entities through those that it looks up. */
	private void markAsLookedUp(List<OverwriteCheck> wanted) {
		StoredValueComparator values = new StoredValueComparator(this.session, null);
		Deque<OverwriteCheck> open = new ArrayDeque<>(wanted);
		while (!open.isEmpty()) {
			LoadedEntity entity = open.pop().lookUp();
			if (entity != null) {
				EntityAttribute.targets(entity.entity(), entity.entry().getPersister())
					.map((each) -> this.checks.get(values.keyOf(each)))
					.filter(Objects::nonNull)
					.forEach(open::push);
			}
		}
	}

	void beforeFlush(FlushEntityEvent event) {
		OverwriteCheck check = running(event.getEntityEntry().getEntityKey());
		if (check != null) {
			check.beforeFlush(event);
		}
	}

	private @Nullable OverwriteCheck running(EntityKey key) {
		OverwriteCheck check = this.checks.get(key);
		return (check != null && check.isRunning()) ? check : null;
	}

}
