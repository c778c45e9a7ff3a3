package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.EngineThread;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the callers for which a free permit or a reader slot is being searched, in the
 * order in which they are served, and enforces their deadlines. A caller is
 * <em>waiting</em> during its wait time. A caller is <em>passing</em> if it has no wait
 * time or has used it up. A passing caller stays only until the search ends, and is
 * served after the waiting callers. Only the engine thread uses this class.
 */
public final class SearchingCallers {

	/** The round trips of a search. Even the shortest wait time allows for this many. */
	private static final int ROUND_TRIPS = 3;

	private final WaitingCallers waiting;

	private final WaitingCallers passing;

	/** The least time that a caller with a wait time gets for the search. */
	private final long searchNanos;

	/** The time that a caller without a wait time gets for the search. */
	private final long storeNanos;

	private final Consumer<List<QueuedCaller>> expired;

	/**
	 * Creates an empty list of callers.
	 * @param expired called whenever a timer fires, with the callers that were removed
	 * because their deadline has passed. The list may be empty
	 */
	public SearchingCallers(EngineThread thread, HandOverPolicy policy, QuorumSettings settings,
			Consumer<List<QueuedCaller>> expired) {
		this.waiting = new WaitingCallers(thread, policy, QueuedCaller::leftNanos, this::expire);
		this.passing = new WaitingCallers(thread, policy, this::untilDeadline, this::expire);
		this.searchNanos = ROUND_TRIPS * settings.nodeTimeout().toNanos();
		// Without a store timeout, the first request that times out ends the search
		Duration store = settings.storeTimeout().isZero() ? QuorumSettings.DEFAULT_STORE_TIMEOUT
				: settings.storeTimeout();
		this.storeNanos = Math.max(this.searchNanos, store.toNanos());
		this.expired = expired;
	}

	/**
	 * Returns the time that a passing caller has left. One deadline applies to the whole
	 * search, however many requests the search needs.
	 */
	private long untilDeadline(QueuedCaller caller) {
		return caller.waits() ? Math.max(caller.leftNanos(), this.searchNanos - caller.waitedNanos())
				: this.storeNanos - caller.waitedNanos();
	}

	private void expire() {
		this.waiting.removeOverdue().forEach(this.passing::add);
		this.expired.accept(this.passing.removeOverdue());
	}

	public void add(QueuedCaller caller) {
		(caller.waits() ? this.waiting : this.passing).add(caller);
	}

	public int size() {
		return this.waiting.size() + this.passing.size();
	}

	public @Nullable QueuedCaller firstWaiting() {
		return this.waiting.first();
	}

	/** Removes the caller whose turn it is, and ends its wait. */
	public @Nullable QueuedCaller takeFirst() {
		QueuedCaller first;
		do {
			first = (this.waiting.first() != null) ? this.waiting.removeFirst() : this.passing.removeFirst();
		}
		while (first != null && !first.take());
		return first;
	}

	/**
	 * Removes and returns the passing callers whose search is over.
	 * @param tries the number of permits that are being tried. That many callers at the
	 * head of the line stay, because they may get these permits
	 */
	public List<QueuedCaller> removePassing(int tries, Predicate<QueuedCaller> isSearchOver) {
		return this.passing.removeBehind(tries - this.waiting.size(), isSearchOver);
	}

	public void removeThoseWhoLeft() {
		this.waiting.removeThoseWhoLeft();
		this.passing.removeThoseWhoLeft();
	}

	/** Removes all callers, and stops the timers. */
	public List<QueuedCaller> removeAll() {
		List<QueuedCaller> all = new ArrayList<>(this.waiting.removeAll());
		all.addAll(this.passing.removeAll());
		return all;
	}

}
