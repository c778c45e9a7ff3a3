package io.quorumlock.annotation;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Gives a reactive method access to its lease. {@link Lease#current()} looks at the
 * current thread, but the work of a {@code Mono} or {@code Flux} can move between
 * threads. The library therefore puts the lease into the Reactor context, where
 * {@link #current()} finds it: <pre>
 * &#064;DistributedLock(name = "orders", key = "#orderId")
 * public Mono&lt;Void&gt; pay(String orderId) {
 *     return ReactiveLease.current()
 *         .flatMap((lease) -&gt; this.payments.pay(orderId, lease.fencingToken()));
 * }
 * </pre>
 * <p>
 * Applications only need {@link #current()}. The other methods are for infrastructure
 * code that takes locks around method calls.
 */
public final class ReactiveLease {

	private static final ReactiveLease NONE = new ReactiveLease(List.of());

	private final List<SharedLease> outermostFirst;

	private ReactiveLease(List<SharedLease> outermostFirst) {
		this.outermostFirst = outermostFirst;
	}

	/**
	 * Returns the lease of the innermost locked method that the subscriber runs in.
	 * Outside of a locked method, the result is the same as with {@link Lease#current()}:
	 * a placeholder that is not held, and whose {@code ensureHeld()} never throws.
	 * @return a {@code Mono} that emits the lease
	 */
	public static Mono<Lease> current() {
		return Mono.deferContextual((context) -> {
			List<SharedLease> all = of(context).outermostFirst;
			return Mono.just(all.isEmpty() ? LeaseScope.unlocked() : all.get(all.size() - 1).lease());
		});
	}

	/**
	 * Returns all leases in a Reactor context. This method is for infrastructure code.
	 * This method is internal and may change in any version.
	 * @param context the context of the subscriber
	 * @return the leases, the outermost first
	 * @hidden
	 */
	public static List<SharedLease> all(ContextView context) {
		return of(context).outermostFirst;
	}

	/**
	 * Returns a copy of a Reactor context in which the given lease is the innermost one.
	 * This method is for infrastructure code. This method is internal and may change in
	 * any version.
	 * @param context the context of the subscriber
	 * @param shared the lease
	 * @return the context to subscribe with
	 * @hidden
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
