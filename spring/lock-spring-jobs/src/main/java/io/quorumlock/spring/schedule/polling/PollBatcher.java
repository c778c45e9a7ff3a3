package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Timers;

/**
 * Lets the jobs of an instance poll the store together. All polling intervals count from
 * the same moment, and the polls that fall on one instant go to the store as one batch.
 * Times are those of the monotonic clock. Thread-safe.
 */
sealed class PollBatcher permits PacedPollBatcher {

	private final TimeSource time;

	private final Supplier<JobStore> store;

	private final long origin;

	private final Map<Long, Group> groups = new HashMap<>();

	PollBatcher(TimeSource time, Supplier<JobStore> store) {
		this.time = time;
		this.store = store;
		this.origin = time.nanos();
	}

	/** Returns the first time after the given one at which an interval ends. */
	long after(long nanos, Duration interval) {
		return nanos + interval.toNanos() - Math.floorMod(nanos - this.origin, interval.toNanos());
	}

	/** Begins a poll at the given time. The poll must neither block nor throw. */
	synchronized Timers.Timer schedule(long at, Runnable poll) {
		Group group = this.groups.computeIfAbsent(at, (first) -> new Group(new LinkedHashSet<>(),
				this.time.schedule(Duration.ofNanos(Math.max(0, at - this.time.nanos())), () -> fire(at))));
		group.polls().add(poll);
		return () -> cancel(at, poll);
	}

	private synchronized void cancel(long at, Runnable poll) {
		Group group = this.groups.get(at);
		if (group != null && group.polls().remove(poll) && group.polls().isEmpty()) {
			this.groups.remove(at);
			group.timer().cancel();
		}
	}

	private void fire(long at) {
		Group group;
		synchronized (this) {
			group = this.groups.remove(at);
		}
		if (group != null) {
			begin(() -> group.polls().forEach(Runnable::run));
		}
	}

	/** Begins the polls of one instant. */
	void begin(Runnable polls) {
		this.store.get().inOneBatch(polls);
	}

	/** Sends the requests of a poll when it is their turn. */
	CompletableFuture<?> send(Supplier<CompletableFuture<?>> requests) {
		return requests.get();
	}

	/** Returns the interval that applies to polls for which no run is waiting. */
	Duration relaxed(Duration interval) {
		return interval;
	}

	private record Group(Set<Runnable> polls, Timers.Timer timer) {
	}

}
