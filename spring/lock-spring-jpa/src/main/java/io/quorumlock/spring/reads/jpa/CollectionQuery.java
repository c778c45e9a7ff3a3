package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.jpa.CollectionElements.Element;
import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import io.quorumlock.spring.reads.jpa.SourceCheck.Finding;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.jspecify.annotations.Nullable;

/**
 * Compares all collections that have the same mapping with their rows, in one query.
 *
 * @param filters the filters under which the collections were loaded
 */
@SuppressWarnings("removal")
record CollectionQuery(RefreshContext refresh, CollectionPersister role, HibernateFilters filters) {

	/** The most rows to read beyond those that the session knows. */
	private static final int FURTHER_ROWS = 1000;

	/** Compares the collections, and returns the steps that update them. */
	List<Runnable> compare(List<LoadedCollection> collections) {
		int known = collections.stream().mapToInt((each) -> each.saved().size()).sum();
		// The limit of entities does not count those with a version
		boolean tooMany = this.role.getOwnerEntityPersister().isVersioned() && known > HibernateContext.LIMIT;
		boolean mayFail = this.refresh.hideRows(tables());
		Map<EntityKey, List<Element>> found = tooMany ? null : read(collections, known + FURTHER_ROWS, mayFail);
		if (found == null) {
			collections
				.forEach((!tooMany && this.refresh.awaitTenant(tables())) ? this::outOfSight : this::warnOfChange);
			return List.of();
		}
		boolean cutOff = found.values().stream().mapToInt(List::size).sum() >= known + FURTHER_ROWS;
		List<Runnable> updates = new ArrayList<>();
		List<LoadedCollection> unfiltered = new ArrayList<>();
		for (LoadedCollection each : collections) {
			List<Element> rows = found.getOrDefault(each.owner(), List.of());
			boolean differs = cutOff || (each.differs(rows) && !each.isEditedToMatch(rows));
			if (differs && rows.isEmpty() && this.refresh.hideRowsNow(tables()) && !isTenantChosen()) {
				outOfSight(each);
				continue;
			}
			if (differs && !each.baseline().whole() && !this.filters.equals(HibernateFilters.NONE)) {
				// The query may have fetched it before the filters were enabled
				unfiltered.add(each);
				continue;
			}
			if (!differs) {
				each.setBaseline(each.elements().collection(), rows, this.filters);
			}
			updates.add(() -> new CollectionUpdate(this.refresh, each).run(differs));
		}
		if (!unfiltered.isEmpty()) {
			updates.addAll(new CollectionQuery(this.refresh, this.role, HibernateFilters.NONE).compare(unfiltered));
		}
		return updates;
	}

	/**
	 * Compares a collection without updating it. One that may be a part is compared only
	 * if its next write would replace all rows.
	 */
	boolean isKnownToDiffer(LoadedCollection collection) {
		boolean matters = collection.baseline().whole() || collection.elements().collection().needsRecreate(this.role);
		Map<EntityKey, List<Element>> found = matters
				? read(List.of(collection), collection.saved().size() + FURTHER_ROWS, true) : null;
		return found != null && collection.differs(found.getOrDefault(collection.owner(), List.of()));
	}

	/** Returns the tables of the owner, of the collection and of its elements. */
	private String[] tables() {
		Stream<String[]> tables = Stream.of(this.role.getOwnerEntityPersister().getPropertySpaces(),
				this.role.getCollectionSpaces(),
				(this.role.getElementType() instanceof EntityType type)
						? this.refresh.values(false).persister(type.getAssociatedEntityName()).getPropertySpaces()
						: new String[0]);
		return tables.flatMap(Stream::of).distinct().toArray(String[]::new);
	}

	/** Returns whether the refresh has found the owner although its table hides rows. */
	private boolean isTenantChosen() {
		EntityPersister owner = this.role.getOwnerEntityPersister();
		return !owner.isVersioned() && this.refresh.hideRows(owner.getPropertySpaces());
	}

	private void outOfSight(LoadedCollection collection) {
		this.refresh.outOfSight().add(collection.owner());
	}

	/**
	 * Refuses later writes if their connection still has what the refresh has replaced.
	 */
	void checkSourceLater(LoadedCollection collection, EntityEntry owner, List<Element> taken) {
		CollectionElements elements = collection.elements();
		List<Element> before = collection.withoutOwn(collection.saved());
		if (elements.isSame(before, collection.withoutOwn(taken))) {
			return;
		}
		Set<EntityKey> removed = new HashSet<>();
		if (elements.type().isEntityType()) {
			removed.addAll(elements.keys(before));
			removed.removeAll(elements.keys(taken));
		}
		// A replica may lack a new element that only the collection has linked so far
		List<EntityKey> missing = removed.stream()
			.filter((each) -> this.refresh.changes().get(each) == Part.DELETION)
			.toList();
		this.refresh.history().sources().add(this.refresh, owner, this.role.getRole(), tables(), (sameTables) -> {
			Map<EntityKey, List<Element>> found = read(List.of(collection), before.size() + FURTHER_ROWS, true);
			List<Element> rows = (found != null) ? found.getOrDefault(collection.owner(), List.of()) : List.of();
			if (found != null && (elements.isSame(before, collection.withoutOwn(rows))
					|| (!removed.isEmpty() && !Collections.disjoint(removed, elements.keys(rows)))
					|| missing.stream().anyMatch((each) -> EntityQuery.finds(this.refresh, each)))) {
				return Finding.WRONG;
			}
			return rows.isEmpty() && !taken.isEmpty() ? Finding.NOTHING : Finding.RIGHT;
		});
	}

	private @Nullable Map<EntityKey, List<Element>> read(List<LoadedCollection> collections, int limit,
			boolean mayFail) {
		EntityPersister owner = this.role.getOwnerEntityPersister();
		String path = this.role.getRole().substring(owner.getEntityName().length() + 1);
		CollectionElements elements = collections.get(0).elements();
		List<EntityKey> keys = collections.stream().map(LoadedCollection::owner).toList();
		Map<EntityKey, List<Element>> stored = new HashMap<>();
		Map<EntityKey, List<Object[]>> found = this.refresh.read(
				RowQuery.of(text(path, elements), List.of(this.role.getElementType()), this.filters, limit), keys,
				mayFail);
		if (found != null) {
			found.forEach((key, rows) -> stored.put(key, elements.of(rows.stream().map(this::element).toList())));
			return stored;
		}
		found = EntityAttribute.allOf(owner)
			.stream()
			.filter((each) -> each.path().equals(path))
			.findAny()
			.map((attribute) -> this.refresh.read(RowQuery.ofCopies(owner, attribute, this.filters), keys, mayFail))
			.orElse(null);
		if (found == null) {
			return null;
		}
		found.forEach((key, rows) -> rows.forEach((row) -> stored.put(key, elements.of(row[1]))));
		return stored;
	}

	private String text(String path, CollectionElements elements) {
		String index = "0";
		if (elements.collection() instanceof Map) {
			index = "key(x)";
		}
		else if (this.role.hasIndex()) {
			index = "index(x) - " + this.role.getAttributeMapping().getIndexMetadata().getListIndexBase();
		}
		String condition = "id(e) in :ids";
		String value = "x, 0";
		if (this.role.getElementType() instanceof EntityType type) {
			value = readsVersions(type) ? "id(x), version(x)" : "id(x), 0";
			if (this.refresh.values(false).persister(type.getAssociatedEntityName()).getSoftDeleteMapping() != null) {
				// A join finds the links to softly deleted entities too
				condition += " and exists (select 1 from " + type.getAssociatedEntityName() + " t where t = x)";
			}
		}
		return "select id(e), %s, %s from %s e join e.%s x where %s".formatted(index, value,
				this.role.getOwnerEntityPersister().getEntityName(), path, condition);
	}

	/**
	 * The order depends on attributes of the elements. Entities with a version are not
	 * compared, so only their version shows that they have changed.
	 */
	private boolean readsVersions(EntityType type) {
		return (this.role.hasOrdering() || this.role.hasManyToManyOrdering())
				&& this.refresh.values(false).persister(type.getAssociatedEntityName()).isVersioned();
	}

	private Element element(Object[] row) {
		Object index = this.role.hasIndex() ? row[1] : null;
		if (!(this.role.getElementType() instanceof EntityType type)) {
			return new Element(index, row[2]);
		}
		EntityKey key = this.refresh.values(false).key(type.getAssociatedEntityName(), row[2]);
		EntityEntry entry = (key != null && readsVersions(type)) ? this.refresh.entry(key) : null;
		if (entry != null && !Objects.equals(entry.getVersion(), row[3])) {
			this.refresh.changes().putIfAbsent(entry.getEntityKey(), Part.FOREIGN_KEY);
		}
		return new Element(index, key);
	}

	private void warnOfChange(LoadedCollection collection) {
		CollectionElements elements = collection.elements();
		List<Element> before = elements.current();
		this.refresh.outdatedIfChanged(elements.collection(), () -> elements.isEditedSince(before),
				"it changes " + this.role.getRole() + ", which could not be compared with its rows, for example "
						+ "because more than " + HibernateContext.LIMIT + " of them are loaded");
	}

}
