package io.quorumlock.spring.reads.jpa;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import jakarta.persistence.OptimisticLockException;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps a session from writing if a refresh has taken over values from another schema,
 * database or replica than the one to which it writes. That catches what nothing has told
 * beforehand. For each type in which a refresh has found a change, it costs one statement
 * then, and one at each later flush.
 * <p>
 * The rows are read again only if the connection leads somewhere else than during the
 * refresh. The rows alone would not be enough to tell, because a value may also have
 * changed and changed back.
 */
@SuppressWarnings("serial") // Hibernate does not serialize the listeners of a session
final class SourceCheck implements SessionEventListener {

	/** What the messages advise if a refresh may have read elsewhere. */
	static final String REMEDY = PersistenceContexts.READ_UNDER_LOCK
			+ ". If a request serves several tenants, clear the EntityManager between them. If a method chooses its "
			+ "tenant, move that choice to a TransactionExecutionListener";

	private final SessionImplementor session;

	/** The last takeover for each entity or collection, from each place. */
	private final Map<List<Object>, Takeover> takeovers = new LinkedHashMap<>();

	/** Whether the present flush has been checked. */
	private boolean checked;

	SourceCheck(SessionImplementor session) {
		this.session = session;
		session.addEventListeners(this);
	}

	/**
	 * Notes that a refresh has changed an entity, or one of its collections.
	 * @param name names that entity or collection
	 * @param tables from which it has taken the change
	 */
	void add(RefreshContext refresh, EntityEntry entity, String name, String[] tables, Rereading rereading) {
		SessionHistory history = refresh.history();
		Place source = refresh.sources().computeIfAbsent(List.of(tables), this::place);
		this.takeovers.put(List.of(entity, name, source), new Takeover(refresh, entity, history.time(), List.of(tables),
				source, history.knowsOrigins() && history.origins().isLocal(entity), rereading));
	}

	@Override
	public void partialFlushStart() {
		this.checked = false;
	}

	@Override
	public void flushStart() {
		this.checked = false;
		beforeWrite();
	}

	/** Fails each flush for as long as the session has an entity with wrong values. */
	void beforeWrite() {
		if (this.checked || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			return;
		}
		this.takeovers.values().removeIf(Takeover::isOver);
		SessionHistory.of(this.session).forgetConnection();
		Map<List<String>, Place> targets = new HashMap<>();
		this.takeovers.values()
			.removeIf((each) -> each.refresh()
				.holds(() -> each.confirm(targets.computeIfAbsent(each.tables(), this::place))));
		this.checked = true;
	}

	private Place place(List<String> tables) {
		return Place.of(this.session, tables);
	}

	/** Reads the rows of a takeover again, on the connection that is about to write. */
	interface Rereading {

		/**
		 * Returns what that connection has.
		 * @param sameTables whether only the settings of the policies differ, so that it
		 * may well be the same row
		 */
		Finding read(boolean sameTables);

	}

	/** What the writing connection has. */
	enum Finding {

		/** Rows that agree with the refresh. */
		RIGHT,

		/** Rows that show that the refresh has read other ones. */
		WRONG,

		/** No such rows, so the transaction is about something else. */
		NOTHING

	}

	/**
	 * A change that a refresh has made.
	 *
	 * @param local whether the entity is known to come from the source
	 */
	private record Takeover(RefreshContext refresh, EntityEntry entity, long time, List<String> tables, Place source,
			boolean local, Rereading rereading) {

		/** A write has passed this check, and the row may differ from then on. */
		@SuppressWarnings("ReferenceEquality")
		boolean isOver() {
			EntityKey key = this.entity.getEntityKey();
			return this.refresh.entry(key) != this.entity || this.refresh.history().timeOf(key, Part.ROW) > this.time;
		}

		/** Returns whether the takeover has proved right, and throws if it is wrong. */
		boolean confirm(Place target) {
			if (this.source.equals(target) || (this.local && this.refresh.history().origins().isForeign(this.entity))) {
				return false;
			}
			Finding finding = this.rereading.read(this.source.tables().equals(target.tables()));
			if (finding != Finding.WRONG) {
				return finding == Finding.RIGHT;
			}
			this.refresh.shared().tables().askAgain(this.refresh.session(), this.tables.toArray(String[]::new));
			throw new OptimisticLockException("The transaction cannot write, because a lock has refreshed a "
					+ this.entity.getEntityName() + " from another tenant or from a replica. " + REMEDY
					+ ". If no locked method uses entities that were read before its "
					+ "lock, set 'lock.refresh-entities' to false");
		}

	}

}
