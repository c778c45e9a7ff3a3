package io.quorumlock.quorum.link;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Holds the operations that wait in this instance because their node is busy with earlier
 * operations. They leave in the order of their {@linkplain OverloadRules.Priority
 * priority}, and an operation that nobody waits for any more is dropped. The backlog is
 * empty unless the node is overloaded. Only the engine thread uses this class.
 */
final class Backlog {

	private static final Answer DROPPED = new Answer.NotSent("the request was no longer needed");

	/** While acquires wait, queries may fill one part in this many of a batch. */
	private static final int QUERY_SHARE = 4;

	private final OverloadRules rules;

	private final Ticker ticker;

	private final long queryNanos;

	private final Queue<Entry> ofSessions = new ArrayDeque<>();

	private final Queue<Entry> ofHeldLeases = new ArrayDeque<>();

	/** The acquires by their position in line. */
	private final NavigableMap<Long, Entry> acquires = new TreeMap<>();

	/** The position in {@link #acquires} of the acquire for each name of a lease. */
	private final Map<AcquireKey, Long> positions = new HashMap<>();

	private final Queue<Entry> queries = new ArrayDeque<>();

	/** The last save of each value in {@link #ofHeldLeases}. */
	private final Map<ValueKey, Entry> lastSaves = new HashMap<>();

	private long lastPosition;

	/**
	 * Whether a caller gave up while it was first in line. The flag is reset when no
	 * acquire is left.
	 */
	private boolean oldestGaveUp;

	/**
	 * Creates an empty backlog.
	 * @param queryNanos the time after which nobody waits for the answer to a query or
	 * about a checkpoint
	 */
	Backlog(OverloadRules rules, Ticker ticker, long queryNanos) {
		this.rules = rules;
		this.ticker = ticker;
		this.queryNanos = queryNanos;
	}

	int size() {
		return this.ofSessions.size() + this.ofHeldLeases.size() + this.acquires.size() + this.queries.size();
	}

	boolean isEmpty() {
		return size() == 0;
	}

	Entry add(NodeRequest request) {
		Entry entry = new Entry(request, this.ticker.nanos());
		if (request.operation() instanceof Operation.Release release) {
			// The release would overtake its acquire, whose grant would then never be
			// released
			withdraw(release.lease(), release.name());
		}
		if (request.operation() instanceof Operation.SaveValue save) {
			this.lastSaves.put(new ValueKey(save.name(), save.key()), entry);
		}
		switch (this.rules.priority(request.operation())) {
			case SESSION -> this.ofSessions.add(entry);
			case HELD_LEASE -> this.ofHeldLeases.add(entry);
			case ACQUIRE -> addAcquire(entry);
			case QUERY -> this.queries.add(entry);
		}
		return entry;
	}

	/**
	 * Adds an acquire. If the lease asks again, the new request replaces its earlier
	 * request and keeps that place in line.
	 */
	private void addAcquire(Entry entry) {
		AcquireKey key = entry.key();
		long position = (key != null) ? this.positions.computeIfAbsent(key, (absent) -> ++this.lastPosition)
				: ++this.lastPosition;
		Entry former = this.acquires.put(position, entry);
		if (former != null) {
			former.drop();
		}
	}

	/**
	 * Notes that a caller has stopped waiting for votes, which may reverse the order of
	 * the acquires. This is separate from {@link #withdraw}, because an acquire is also
	 * withdrawn when faster nodes have decided without this node. That must not change
	 * the order, or this node would grant names that the other nodes may never reach.
	 */
	void gaveUp(long lease, String name) {
		Long position = this.positions.isEmpty() ? null : this.positions.get(new AcquireKey(lease, name));
		this.oldestGaveUp |= position != null && position.equals(this.acquires.firstKey());
	}

	/**
	 * Makes an acquire the newest one, if the newest goes first. The nodes have room at
	 * different moments, so each would otherwise grant names that the others never reach.
	 */
	void grantedElsewhere(long lease, String name) {
		if (this.oldestGaveUp) {
			this.positions.computeIfPresent(new AcquireKey(lease, name), (key, position) -> {
				this.acquires.put(++this.lastPosition, Objects.requireNonNull(this.acquires.remove(position)));
				return this.lastPosition;
			});
		}
	}

	/** Drops the acquire of a lease for a name, if it has not been sent. */
	void withdraw(long lease, String name) {
		Long position = this.positions.isEmpty() ? null : this.positions.remove(new AcquireKey(lease, name));
		if (position != null) {
			removeAcquire(position).drop();
		}
	}

	private Entry removeAcquire(long position) {
		Entry entry = Objects.requireNonNull(this.acquires.remove(position));
		this.oldestGaveUp &= !this.acquires.isEmpty();
		return entry;
	}

	/**
	 * Removes and returns the operations for the next batch.
	 * @param room how many operations the node has room for. The operations of sessions
	 * are sent even if there is no room
	 * @param maxBatch the most operations that a batch may have
	 */
	List<NodeRequest> take(int room, int maxBatch) {
		while (!this.queries.isEmpty() && isAbandoned(this.queries.element())) {
			this.queries.remove().drop();
		}
		List<NodeRequest> batch = new ArrayList<>();
		int size = Math.min(room, maxBatch);
		fill(batch, maxBatch, this.ofSessions);
		fillForHeldLeases(batch, size);
		int forQueries = Math.min(this.queries.size(), Math.max(0, size - batch.size()) / QUERY_SHARE);
		while (batch.size() < size - forQueries && !this.acquires.isEmpty()) {
			boolean newest = this.rules.servesNewestFirst(this.oldestGaveUp);
			Entry next = removeAcquire(newest ? this.acquires.lastKey() : this.acquires.firstKey());
			this.positions.remove(next.key());
			batch.add(next.leave());
		}
		fill(batch, size, this.queries);
		return batch;
	}

	/**
	 * A holder uses its checkpoints at the pace of the fastest quorum. A slower node
	 * would fall ever further behind if it had to run all of these operations. It still
	 * gets the last save of each value, however late.
	 */
	private void fillForHeldLeases(List<NodeRequest> batch, int size) {
		while (batch.size() < size && !this.ofHeldLeases.isEmpty()) {
			Entry entry = this.ofHeldLeases.remove();
			Operation operation = entry.request.operation();
			boolean isDispensable = operation instanceof Operation.ReadValue;
			if (operation instanceof Operation.SaveValue save) {
				isDispensable = !this.lastSaves.remove(new ValueKey(save.name(), save.key()), entry);
			}
			if (isDispensable && isAbandoned(entry)) {
				entry.drop();
			}
			else {
				batch.add(entry.leave());
			}
		}
	}

	private boolean isAbandoned(Entry entry) {
		return this.ticker.nanos() - entry.addedAt >= this.queryNanos;
	}

	private static void fill(List<NodeRequest> batch, int size, Queue<Entry> from) {
		while (batch.size() < size && !from.isEmpty()) {
			batch.add(from.remove().leave());
		}
	}

	/** An operation in the backlog. */
	static final class Entry {

		private final NodeRequest request;

		private final long addedAt;

		private boolean waiting = true;

		private Entry(NodeRequest request, long addedAt) {
			this.request = request;
			this.addedAt = addedAt;
		}

		/**
		 * Tells the sender that its operation is delayed, if it is still in the backlog.
		 */
		void tellIfWaiting(Answer.Overdue notice) {
			if (this.waiting) {
				this.request.reply().accept(notice);
			}
		}

		private @Nullable AcquireKey key() {
			return (this.request.operation() instanceof Operation.Acquire acquire)
					? new AcquireKey(acquire.lease(), acquire.name()) : null;
		}

		private NodeRequest leave() {
			this.waiting = false;
			return this.request;
		}

		private void drop() {
			leave().reply().accept(DROPPED);
		}

	}

	/** Identifies one value of a name. */
	private record ValueKey(String name, String key) {
	}

	/** Identifies the acquire of one lease for one name. */
	private record AcquireKey(long lease, String name) {
	}

}
