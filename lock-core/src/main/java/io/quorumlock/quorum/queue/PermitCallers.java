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
 * The callers of a {@link PermitQueue}, in the order in which they get permits, and their
 * deadlines. A caller is <em>waiting</em> during its wait time. It is <em>passing</em> if
 * it has no wait time or none left: then it stays only while the search for a free permit
 * lasts. Confined to the engine's thread.
 */
final class PermitCallers {

	/** The round trips of a search, for which even the shortest wait time suffices. */
	private static final int ROUND_TRIPS = 3;

	private final WaitingCallers waiting;

	private final WaitingCallers passing;

	private final long searchNanos;

	private final long storeNanos;

	private final Consumer<List<QueuedCaller>> expired;

	/**
	 * Creates an empty list of callers.
	 * @param expired called whenever a time has run out, with the callers that were
	 * removed for it, if any
	 */
	PermitCallers(EngineThread thread, HandOverPolicy policy, QuorumSettings settings,
			Consumer<List<QueuedCaller>> expired) {
		this.waiting = new WaitingCallers(thread, policy, QueuedCaller::leftNanos, this::expire);
		this.passing = new WaitingCallers(thread, policy, this::untilDeadline, this::expire);
		this.searchNanos = ROUND_TRIPS * settings.nodeTimeout().toNanos();
		// Without a store timeout, the first question that times out ends the search
		Duration store = settings.storeTimeout().isZero() ? QuorumSettings.DEFAULT_STORE_TIMEOUT
				: settings.storeTimeout();
		this.storeNanos = Math.max(this.searchNanos, store.toNanos());
		this.expired = expired;
	}

	/** One deadline applies to the whole search, however many questions it takes. */
	private long untilDeadline(QueuedCaller caller) {
		return caller.waits() ? Math.max(caller.leftNanos(), this.searchNanos - caller.waitedNanos())
				: this.storeNanos - caller.waitedNanos();
	}

	private void expire() {
		this.waiting.removeOverdue().forEach(this.passing::add);
		this.expired.accept(this.passing.removeOverdue());
	}

	void add(QueuedCaller caller) {
		(caller.waits() ? this.waiting : this.passing).add(caller);
	}

	int size() {
		return this.waiting.size() + this.passing.size();
	}

	@Nullable QueuedCaller firstWaiting() {
		return this.waiting.first();
	}

	/** Removes the caller whose turn it is, and ends its wait. */
	@Nullable QueuedCaller takeFirst() {
		QueuedCaller first;
		do {
			first = (this.waiting.first() != null) ? this.waiting.removeFirst() : this.passing.removeFirst();
		}
		while (first != null && !first.take());
		return first;
	}

	/**
	 * Removes the passing callers whose search is over.
	 * @param tries how many permits are being tried; as many of the first callers stay
	 */
	List<QueuedCaller> removePassing(int tries, Predicate<QueuedCaller> isSearchOver) {
		return this.passing.removeBehind(tries - this.waiting.size(), isSearchOver);
	}

	void removeThoseWhoLeft() {
		this.waiting.removeThoseWhoLeft();
		this.passing.removeThoseWhoLeft();
	}

	/** Removes all callers, and stops the timers. */
	List<QueuedCaller> removeAll() {
		List<QueuedCaller> all = new ArrayList<>(this.waiting.removeAll());
		all.addAll(this.passing.removeAll());
		return all;
	}

}
