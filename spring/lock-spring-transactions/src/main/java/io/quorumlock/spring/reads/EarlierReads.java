package io.quorumlock.spring.reads;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A sample of the data that a thread had in its caches when it took a lock, and that the
 * template would have refreshed. It refers to that data weakly, because a lease may be
 * kept for much longer than a session.
 */
public final class EarlierReads {

	/** The thread had read nothing that needs a refresh. */
	public static final EarlierReads NONE = new EarlierReads(List.of(), List.of());

	private static final int SAMPLE_SIZE = 32;

	private final List<SessionCache> caches;

	private final List<WeakReference<Object>> sample;

	private EarlierReads(List<SessionCache> caches, List<WeakReference<Object>> sample) {
		this.caches = caches;
		this.sample = sample;
	}

	static EarlierReads ofThread(List<SessionCache> caches) {
		if (caches.isEmpty()) {
			return NONE;
		}
		return new EarlierReads(caches, contents(caches).limit(SAMPLE_SIZE).map(WeakReference::new).toList());
	}

	/** Returns whether the thread's sessions still answer reads with any of that data. */
	public boolean areStillCached() {
		return !this.sample.isEmpty() && contents(this.caches)
			.anyMatch((cached) -> this.sample.stream().anyMatch((earlier) -> earlier.refersTo(cached)));
	}

	private static Stream<Object> contents(List<SessionCache> caches) {
		return TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.flatMap((resource) -> caches.stream().flatMap((cache) -> cache.contents(resource)));
	}

}
