package io.quorumlock.simulation;

import java.util.ArrayDeque;
import java.util.Deque;

import io.quorumlock.simulation.World.Event;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled events, in order. A history schedules many thousands of them: half of
 * them for the present instant, and most others are timeouts that are soon cancelled. So
 * present events are in a simple queue, and those of the near future stay unsorted in
 * buckets of a few milliseconds until their bucket is due. Events that are cancelled
 * before that are never sorted. After Varghese and Lauck, "Hashed and Hierarchical Timing
 * Wheels" (1987).
 */
final class EventQueue {

	private static final int BUCKET_BITS = 22;

	private static final int BUCKETS = 2048;

	private final Deque<Event> present = new ArrayDeque<>();

	/** All events up to the end of the current bucket. */
	private final EventHeap due = new EventHeap();

	/** Later events, the last one added of each bucket, with the others linked to it. */
	private final @Nullable Event[] buckets = new Event[BUCKETS];

	/** Events that lie further ahead than there are buckets. */
	private final EventHeap far = new EventHeap();

	private long bucket;

	void add(Event event, long now) {
		long ahead = (event.at() >> BUCKET_BITS) - this.bucket;
		if (event.at() == now) {
			this.present.add(event);
		}
		else if (ahead <= 0) {
			this.due.add(event);
		}
		else if (ahead < BUCKETS) {
			int index = (int) (event.at() >> BUCKET_BITS) % BUCKETS;
			event.link(this.buckets[index]);
			this.buckets[index] = event;
		}
		else {
			this.far.add(event);
		}
	}

	/**
	 * Takes the next event out.
	 * @param now the present instant
	 * @param until the last instant of interest
	 * @return the event, {@code null} if there is none until then
	 */
	@Nullable Event next(long now, long until) {
		// Earlier scheduled events for the present instant come first.
		if (!this.present.isEmpty() && this.due.firstInstant() > now) {
			return this.present.remove();
		}
		while (this.due.isEmpty() && this.bucket < until >> BUCKET_BITS) {
			enterNextBucket();
		}
		return (this.due.firstInstant() <= until) ? this.due.removeFirst() : null;
	}

	private void enterNextBucket() {
		this.bucket++;
		int index = (int) this.bucket % BUCKETS;
		for (Event event = this.buckets[index]; event != null; event = event.linked()) {
			if (!event.isCancelled()) {
				this.due.add(event);
			}
		}
		this.buckets[index] = null;
		while (this.far.firstInstant() >> BUCKET_BITS <= this.bucket) {
			this.due.add(this.far.removeFirst());
		}
	}

}
