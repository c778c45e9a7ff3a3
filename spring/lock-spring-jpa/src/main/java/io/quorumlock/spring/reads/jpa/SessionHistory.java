package io.quorumlock.spring.reads.jpa;

import java.io.Serializable;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;

import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.jspecify.annotations.Nullable;

/**
 * Keeps facts that a Hibernate session forgets: which collections it has loaded whole,
 * what it has written itself, where each entity comes from, and what callbacks have made
 * of it. {@link HistoryListeners} records them. The history is a property of its session,
 * and a serialized session loses it.
 */
final class SessionHistory implements Serializable {

	private static final long serialVersionUID = 1;

	private static final String PROPERTY = "io.quorumlock.history";

	/** The most collections that one load looks at. */
	static final int LOAD_LIMIT = 1000;

	/** The number of writes from which on those of detached entities are dropped. */
	private static final int MANY_WRITES = 100_000;

	/** Saves asking the session, which copies its properties each time. */
	private static final ThreadLocal<@Nullable WeakReference<SessionHistory>> LAST = new ThreadLocal<>();

	private final transient SessionImplementor session;

	/** The keys are Hibernate's entries, which it drops when it detaches a collection. */
	private final transient Map<CollectionEntry, Baseline> baselines = new WeakHashMap<>(2);

	private final transient Map<Write, Long> writes = new HashMap<>();

	private final transient FlushedAttributes flushed = new FlushedAttributes();

	private transient int writeLimit = MANY_WRITES;

	/** Counts the writes, and so tells which of two facts is the later one. */
	private transient long time;

	private transient @Nullable Load load;

	private transient @Nullable PartialRefreshGuard guard;

	private transient @Nullable CallbackEffects effects;

	private transient @Nullable EntityOrigins origins;

	private transient @Nullable SourceCheck sources;

	private transient @Nullable PostponedEntities postponed;

	private transient int largeRefreshes;

	private SessionHistory(SessionImplementor session) {
		this.session = session;
	}

	static SessionHistory of(SessionImplementor session) {
		WeakReference<SessionHistory> last = LAST.get();
		SessionHistory history = (last != null) ? last.get() : null;
		if (history != null && history.session == session) {
			return history;
		}
		// A closed session still loads until its JTA transaction ends
		if (session.isClosed()) {
			return new SessionHistory(session);
		}
		if (session.getProperties().get(PROPERTY) instanceof SessionHistory known && known.session == session) {
			history = known;
		}
		else {
			history = new SessionHistory(session);
			session.setProperty(PROPERTY, history);
		}
		LAST.set(new WeakReference<>(history));
		return history;
	}

	/** Returns the session's only guard, because Hibernate cannot remove a listener. */
	PartialRefreshGuard guardForNextRefresh() {
		if (this.guard == null) {
			this.guard = new PartialRefreshGuard(this.session);
		}
		this.guard.beginRefresh();
		return this.guard;
	}

	/** Counts a refresh of many entities, and returns how many there have been. */
	int countLargeRefresh() {
		return ++this.largeRefreshes;
	}

	void clear() {
		this.baselines.clear();
		this.writes.clear();
		this.flushed.clear();
		this.postponed = null;
		this.load = null;
		forgetConnection();
	}

	/**
	 * Announces that the application may have chosen another tenant, or may do so now.
	 */
	void forgetConnection() {
		if (this.origins != null) {
			this.origins.forgetConnection();
		}
	}

	CallbackEffects effects() {
		if (this.effects == null) {
			this.effects = new CallbackEffects(this.session);
		}
		return this.effects;
	}

	/**
	 * Returns {@code null} unless callbacks have followed a load or a flush of the
	 * entity.
	 */
	@Nullable CallbackEffect callbackEffect(@Nullable EntityEntry entity) {
		return (this.effects != null) ? this.effects.of(entity) : null;
	}

	FlushedAttributes flushed() {
		return this.flushed;
	}

	void wrote(EntityKey entity, Change what) {
		if (this.writes.size() >= this.writeLimit) {
			this.writes.keySet()
				.removeIf((each) -> !this.session.getPersistenceContextInternal().containsEntity(each.entity()));
			this.writeLimit = 2 * this.writes.size() + MANY_WRITES;
		}
		this.writes.put(new Write(entity, what), ++this.time);
	}

	long time() {
		return this.time;
	}

	/** Returns when the session has last made a write, or 0 if it never has. */
	long timeOf(EntityKey entity, Change what) {
		return this.writes.getOrDefault(new Write(entity, what), 0L);
	}

	EntityOrigins origins() {
		if (this.origins == null) {
			this.origins = new EntityOrigins(this.session);
		}
		return this.origins;
	}

	/** Returns {@code false} if all entities come from where the session reads. */
	boolean knowsOrigins() {
		return this.origins != null;
	}

	SourceCheck sources() {
		if (this.sources == null) {
			this.sources = new SourceCheck(this.session);
		}
		return this.sources;
	}

	PostponedEntities postponed() {
		if (this.postponed == null) {
			this.postponed = new PostponedEntities(this.session);
		}
		return this.postponed;
	}

	/** Runs a step only if a refresh has skipped an entity of the session. */
	void ifPostponed(Consumer<PostponedEntities> step) {
		if (this.postponed != null) {
			step.accept(this.postponed);
		}
	}

	/** Announces a write of the present flush. */
	void beforeWrite() {
		if (this.sources != null) {
			this.sources.beforeWrite();
		}
	}

	@Nullable Baseline baseline(PersistentCollection<?> collection) {
		return this.baselines.get(entry(collection));
	}

	void setBaseline(PersistentCollection<?> collection, Baseline baseline) {
		this.baselines.put(entry(collection), baseline);
	}

	/** Lets a new collection continue the one that it replaces, if there is one. */
	void replaced(@Nullable PersistentCollection<?> former, PersistentCollection<?> successor,
			CollectionPersister role) {
		if (former == null || former == successor) {
			return;
		}
		Baseline baseline = baseline(former);
		if (CollectionElements.savesEdits(role) || !former.wasInitialized()) {
			baseline = new Baseline(null, this.time, true, HibernateFilters.of(this.session, role));
		}
		else if (baseline == null) {
			baseline = possiblePart(former, role);
		}
		setBaseline(successor, baseline);
	}

	/** Keeps a load that meets a loaded collection from taking it for a whole one. */
	void loadedEarlier(PersistentCollection<?> collection) {
		CollectionPersister role = role(collection);
		if (role != null && baseline(collection) == null) {
			setBaseline(collection, possiblePart(collection, role));
		}
	}

	private Baseline possiblePart(PersistentCollection<?> collection, CollectionPersister role) {
		return new Baseline(rows(new Filled(collection, new ArrayList<>()), role), 0, false,
				HibernateFilters.of(this.session, role));
	}

	/** Notes that the rows now follow the collection, and no longer its baseline. */
	void edited(PersistentCollection<?> collection) {
		this.baselines.computeIfPresent(entry(collection),
				(entry, known) -> new Baseline(null, known.time(), known.whole(), known.filters()));
	}

	void forget(PersistentCollection<?> collection) {
		this.baselines.remove(entry(collection));
	}

	/**
	 * Returns {@code null} for a collection that the session has not stored or loaded.
	 */
	@Nullable CollectionPersister role(PersistentCollection<?> collection) {
		CollectionEntry entry = entry(collection);
		return (entry != null) ? entry.getLoadedPersister() : null;
	}

	private CollectionEntry entry(PersistentCollection<?> collection) {
		return this.session.getPersistenceContextInternal().getCollectionEntry(collection);
	}

	/** Begins a load that Hibernate has planned itself, and which is therefore whole. */
	void beginLoad(Object event) {
		this.load = new Load(event, this.load, new ArrayList<>());
	}

	/** Returns whether a load is under way, and has room for further collections. */
	boolean isLoading() {
		return this.load != null && this.load.collections().size() < LOAD_LIMIT;
	}

	/** Notes a collection that the current load has filled, or may fill. */
	void loading(PersistentCollection<?> collection) {
		if (this.load != null) {
			List<@Nullable Object> queued = new ArrayList<>(0);
			collection.queuedAdditionIterator().forEachRemaining(queued::add);
			this.load.collections().add(new Filled(collection, queued));
		}
	}

	/** Ends a load. Those that have failed never end, and so record nothing. */
	void endLoad(Object event) {
		Load ended = this.load;
		while (ended != null && ended.event() != event) {
			ended = ended.outer();
		}
		if (ended == null) {
			return;
		}
		this.load = ended.outer();
		for (Filled each : ended.collections()) {
			CollectionPersister role = role(each.collection());
			if (role != null && each.collection().wasInitialized() && baseline(each.collection()) == null) {
				setBaseline(each.collection(),
						new Baseline(rows(each, role), this.time, true, HibernateFilters.of(this.session, role)));
				if (role.getElementType().isEntityType()) {
					noteQueuedAdditions(each);
				}
			}
		}
	}

	private void noteQueuedAdditions(Filled filled) {
		for (Object element : filled.queued()) {
			EntityKey key = new StoredValueComparator(this.session, null).keyOf(element);
			if (key != null) {
				wrote(key, queuedAdditionTo(filled.collection()));
			}
		}
	}

	Change queuedAdditionTo(PersistentCollection<?> collection) {
		return new QueuedAddition(entry(collection));
	}

	private @Nullable Object rows(Filled filled, CollectionPersister role) {
		// Hibernate never changes a snapshot, but takes a new one at each flush
		Object snapshot = filled.collection().getStoredSnapshot();
		if (snapshot != null && filled.queued().isEmpty()) {
			return snapshot;
		}
		CollectionElements elements = new CollectionElements(new StoredValueComparator(this.session, null), role,
				filled.collection());
		return filled.queued().contains(null) ? null
				: elements.current()
					.stream()
					.filter((each) -> filled.queued().stream().noneMatch((queued) -> queued == each.value()))
					.toList();
	}

	/** What a session can write of an entity. */
	sealed interface Change {

	}

	/** A part of an entity's row. */
	enum Part implements Change {

		/** Anything in its row. */
		ROW,

		/** A foreign key in its row. An insertion and a deletion count too. */
		FOREIGN_KEY,

		/** The deletion of its row. */
		DELETION

	}

	/**
	 * An element that a collection has added to its table or removed from it.
	 *
	 * @param element {@code null} for the collection as a whole, which has been edited if
	 * {@code added} is true, and otherwise removed
	 */
	record Link(String table, @Nullable EntityKey element, boolean added) implements Change {

		Link(CollectionPersister role, @Nullable EntityKey element, boolean added) {
			this(role.getAttributeMapping().getKeyDescriptor().getKeyTable(), element, added);
		}

	}

	/** How often a list has linked an element when it was last written. */
	record Repetition(Link link, int times) implements Change {

	}

	/**
	 * An addition to a collection that was not loaded yet. The load merges it with the
	 * rows, so nothing tells whether the rows had the element too.
	 */
	private record QueuedAddition(CollectionEntry collection) implements Change {

	}

	/** A foreign key that a collection has written into the row of its element. */
	record KeyColumn(String name) implements Change {

	}

	/**
	 * An attribute that the application has changed, but that Hibernate does not save.
	 */
	record UnsavedAttribute(String name) implements Change {

	}

	/** A write after which a restriction hides the row, such as a soft deletion. */
	record Hiding() implements Change {

	}

	/**
	 * What the rows of a collection were when the session last read them.
	 *
	 * @param elements {@code null} if the application has changed or discarded them
	 * @param whole whether the collection is known not to be just a part of its rows
	 */
	record Baseline(@Nullable Object elements, long time, boolean whole, HibernateFilters filters) {

	}

	private record Write(EntityKey entity, Change what) {

	}

	private record Load(Object event, @Nullable Load outer, List<Filled> collections) {

	}

	/**
	 * A collection that a load may fill.
	 *
	 * @param queued what the application has added to the collection before its load,
	 * with {@code null} for each removal
	 */
	private record Filled(PersistentCollection<?> collection, List<@Nullable Object> queued) {

	}

}
