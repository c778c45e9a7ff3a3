package io.quorumlock.annotation;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;
import io.quorumlock.SharedLease;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The counterpart of {@link Lease#current()} for publishers: the lease is in the Reactor
 * context, as the work is not bound to a thread.
 */
public final class ReactiveLease {

	private static final ReactiveLease NONE = new ReactiveLease(List.of());

	private final List<SharedLease> outermostFirst;

	private ReactiveLease(List<SharedLease> outermostFirst) {
		this.outermostFirst = outermostFirst;
	}

	/**
	 * The lease of the innermost locked publisher. Without a lock, this is a lease that
	 * is not held and refuses nothing, as with {@link Lease#current()}.
	 * @return emits the lease
	 */
	public static Mono<Lease> current() {
		return Mono.deferContextual((context) -> {
			List<SharedLease> all = of(context).outermostFirst;
			return Mono.just(all.isEmpty() ? LeaseScope.unlocked() : all.get(all.size() - 1).lease());
		});
	}

	/**
	 * The lease under which a publisher already holds a lock. For code that takes locks
	 * around invocations.
	 * @param context the context of the subscriber
	 * @param source where the lease comes from, such as a lock manager or an election
	 * @param lock the lock that is needed
	 * @return a lease that covers it, {@code null} if there is none
	 */
	public static @Nullable SharedLease find(ContextView context, Object source, LockName lock) {
		for (SharedLease shared : of(context).outermostFirst) {
			if (shared.covers(source, lock)) {
				return shared;
			}
		}
		return null;
	}

	/**
	 * The leases under which a publisher runs. For code that takes locks around
	 * invocations.
	 * @param context the context of the subscriber
	 * @return the leases, the outermost first
	 */
	public static List<SharedLease> all(ContextView context) {
		return of(context).outermostFirst;
	}

	/**
	 * A context with one more lease. For code that takes locks around invocations.
	 * @param context the context of the subscriber
	 * @param shared the lease
	 * @return the context to subscribe with
	 */
	public static Context with(Context context, SharedLease shared) {
		List<SharedLease> all = new ArrayList<>(of(context).outermostFirst);
		all.add(shared);
		return context.put(ReactiveLease.class, new ReactiveLease(List.copyOf(all)));
	}

	private static ReactiveLease of(ContextView context) {
		ReactiveLease found = context.getOrDefault(ReactiveLease.class, null);
		return (found != null) ? found : NONE;
	}

}
