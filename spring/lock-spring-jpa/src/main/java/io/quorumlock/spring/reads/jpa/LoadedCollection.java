package io.quorumlock.spring.reads.jpa;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

import io.quorumlock.spring.reads.jpa.CollectionElements.Element;
import io.quorumlock.spring.reads.jpa.SessionHistory.Baseline;
import io.quorumlock.spring.reads.jpa.SessionHistory.Change;
import io.quorumlock.spring.reads.jpa.SessionHistory.KeyColumn;
import io.quorumlock.spring.reads.jpa.SessionHistory.Link;
import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import io.quorumlock.spring.reads.jpa.SessionHistory.Repetition;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * A loaded collection of the session, which finds out whether another holder has changed
 * its rows.
 * <p>
 * A collection can also differ from its rows through the session's own work. For example,
 * the application may have saved a child without adding it to its parent, or may have
 * edited only the {@code mappedBy} side of an association. Such differences exist without
 * a lock too, so they stay.
 */
final class LoadedCollection {

	private final RefreshContext refresh;

	private final PersistentCollection<?> collection;

	private final CollectionPersister role;

	private final EntityKey owner;

	private final boolean savesEdits;

	private final CollectionElements elements;

	/** Hibernate's record of the elements, as of the load or the last flush. */
	private final List<Element> saved;

	private final Baseline baseline;

	/** The elements in which the last comparison has found the session's own work. */
	private final Set<EntityKey> own = new HashSet<>();

	LoadedCollection(RefreshContext refresh, PersistentCollection<?> collection, CollectionPersister role,
			EntityKey owner) {
		this.refresh = refresh;
		this.collection = collection;
		this.role = role;
		this.owner = owner;
		this.savesEdits = CollectionElements.savesEdits(role);
		this.elements = new CollectionElements(refresh.values(true), role, collection);
		Baseline known = refresh.history().baseline(collection);
		// A collection that is never written has no snapshot
		Object snapshot = collection.getStoredSnapshot();
		if (snapshot == null && known != null && this.savesEdits) {
			snapshot = known.elements();
		}
		this.saved = (snapshot != null) ? this.elements.of(snapshot) : this.elements.current();
		this.baseline = (known != null) ? known
				: new Baseline(this.saved, 0, false, HibernateFilters.of(refresh.session(), role));
	}

	CollectionElements elements() {
		return this.elements;
	}

	EntityKey owner() {
		return this.owner;
	}

	List<Element> saved() {
		return this.saved;
	}

	Baseline baseline() {
		return this.baseline;
	}

	/** Returns whether the rows differ in a way that the session cannot explain. */
	boolean differs(List<Element> rows) {
		if (!this.elements.type().isEntityType()) {
			return !this.elements.isSame(this.saved, rows);
		}
		List<Element> read = this.savesEdits ? this.saved
				: this.elements.of(Objects.requireNonNullElse(this.baseline.elements(), rows));
		Set<EntityKey> before = this.elements.keys(read);
		Set<EntityKey> after = this.elements.keys(rows);
		Set<EntityKey> different = CollectionElements.inOnlyOne(this.elements.keys(this.saved), after);
		this.own.clear();
		different.stream()
			.filter((each) -> isOwnWork(each, before.contains(each), after.contains(each)))
			.forEach(this.own::add);
		return this.own.size() < different.size() || isRearranged(read, rows);
	}

	/**
	 * Returns whether a possible part has an unflushed edit that makes it agree with the
	 * rows. A {@code mappedBy} collection does not write that edit, so it needs no
	 * warning.
	 */
	boolean isEditedToMatch(List<Element> rows) {
		return !this.baseline.whole() && !this.savesEdits && this.elements.isSame(this.elements.current(), rows);
	}

	/** Compares positions, the keys of a map, and how often a list has an element. */
	private boolean isRearranged(List<Element> read, List<Element> rows) {
		// A many-to-one association has only one row in its join table
		boolean repeats = this.role.isManyToMany() && this.collection instanceof List && link() == null;
		if (!(this.role.hasIndex() || repeats) || this.elements.isSame(withoutOwn(this.saved), withoutOwn(rows))) {
			return false;
		}
		if (this.savesEdits && !(this.collection instanceof Map)) {
			return true;
		}
		if (!this.role.hasIndex()) {
			Map<EntityKey, Integer> held = this.elements.frequencies(this.saved);
			Map<EntityKey, Integer> before = this.elements.frequencies(read);
			return this.elements.frequencies(withoutOwn(rows))
				.entrySet()
				.stream()
				.anyMatch((each) -> !each.getValue().equals(held.get(each.getKey()))
						&& !isOwnRepetition(each.getKey(), before.getOrDefault(each.getKey(), 0), each.getValue()));
		}
		Set<EntityKey> stored = this.elements.keys(rows);
		List<Element> remaining = read.stream()
			.filter((each) -> stored.contains(this.elements.values().keyOf(each.value())))
			.toList();
		// An attribute of the element can be its index, which the session and another
		// holder can both change
		List<EntityKey> written = stored.stream().filter((each) -> wrote(each, Part.ROW)).toList();
		Predicate<EntityKey> isChanged = (each) -> this.refresh.isChanged(each, Part.ROW);
		if (this.elements.isSame(withoutOwn(remaining), withoutOwn(rows))) {
			return written.stream().anyMatch(isChanged);
		}
		return written.isEmpty() || stored.stream().anyMatch(isChanged);
	}

	/** Returns whether the session has left as many links to an element as there are. */
	private boolean isOwnRepetition(EntityKey element, int before, int stored) {
		long edited = this.refresh.history().timeOf(element, new Link(this.role, null, true));
		return (edited > this.baseline.time())
				? this.refresh.wrote(element, new Repetition(new Link(this.role, this.owner, true), stored), edited)
				: before == stored;
	}

	/** Returns whether another holder has changed an entity in this collection. */
	boolean hasChangedElement() {
		return !this.refresh.changes().isEmpty() && this.elements.type().isEntityType()
				&& this.elements.keys(this.saved).stream().anyMatch(this.refresh.changes()::containsKey);
	}

	boolean isOwnWork(Element element) {
		return !this.own.isEmpty() && this.own.contains(this.elements.values().keyOf(element.value()));
	}

	List<Element> withoutOwn(List<Element> content) {
		return content.stream().filter((each) -> !isOwnWork(each)).toList();
	}

	/**
	 * Explains why the collection and the rows disagree on an element.
	 * @param before whether the rows had the element when the session last read them
	 * @param stored whether they have it now
	 */
	private boolean isOwnWork(EntityKey element, boolean before, boolean stored) {
		if (this.refresh.changes().get(element) == Part.DELETION) {
			return false;
		}
		if (wrote(element, Part.DELETION)) {
			return true;
		}
		boolean restricted = this.role.hasWhereRestrictions() || !this.baseline.filters().equals(HibernateFilters.NONE);
		long ownLink = this.refresh.history().timeOf(this.owner, new Link(this.role, element, !stored));
		// If this collection has written the link last, another holder has undone it
		long since = Math.max(this.baseline.time(), restricted ? 0 : ownLink);
		Change link = restricted ? Part.ROW : link();
		if (link != null && this.refresh.wrote(element, link, since)) {
			return !this.refresh.isChanged(element, (link == Part.ROW) ? Part.ROW : Part.FOREIGN_KEY);
		}
		if (this.role.isManyToMany()
				&& (this.role.isInverse() || !element.getEntityName().equals(this.owner.getEntityName()))) {
			// The element's side of the association writes the same table
			SessionHistory history = this.refresh.history();
			long added = history.timeOf(element, new Link(this.role, this.owner, true));
			long removed = Math.max(history.timeOf(element, new Link(this.role, this.owner, false)),
					history.timeOf(element, new Link(this.role, null, false)));
			if (Math.max(added, removed) > since) {
				return stored == (added > removed) || (restricted && !stored);
			}
		}
		if (stored && !before && wrote(element, this.refresh.history().queuedAdditionTo(this.collection))) {
			return !this.refresh.isChanged(element, restricted ? Part.ROW : Part.FOREIGN_KEY);
		}
		return before == stored || (restricted && !stored && ownLink > 0);
	}

	private boolean wrote(EntityKey element, Change what) {
		return this.refresh.wrote(element, what, this.baseline.time());
	}

	/**
	 * Returns which write of an element decides where it belongs, or {@code null} if only
	 * collections write the links.
	 */
	private @Nullable Change link() {
		EntityPersister element = this.elements.values()
			.persister(((EntityType) this.elements.type()).getAssociatedEntityName());
		if (!this.role.isOneToMany()) {
			// A many-to-one association can have a join table too
			int position = List.of(element.getPropertyNames()).indexOf(String.valueOf(this.role.getMappedByProperty()));
			return (position >= 0 && element.getPropertyTypes()[position].isEntityType()) ? Part.FOREIGN_KEY : null;
		}
		String column = CollectionElements.keyColumn(this.role).getSelectionExpression();
		Type writer = EntityAttribute.writerOf(element, column);
		if (writer != null && writer.isEntityType()) {
			return Part.FOREIGN_KEY;
		}
		return (this.savesEdits && writer == null) ? new KeyColumn(column) : Part.ROW;
	}

	/** Lets the next comparison begin from these rows. */
	void setBaseline(PersistentCollection<?> successor, List<Element> rows, HibernateFilters filters) {
		// A collection that saves its edits is compared with its snapshot instead, so
		// the writes since its load still count
		SessionHistory history = this.refresh.history();
		history.setBaseline(successor, new Baseline(rows, this.savesEdits ? this.baseline.time() : history.time(),
				this.baseline.whole(), filters));
	}

}
