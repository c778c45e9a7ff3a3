package io.quorumlock.spring.coroutine;

import java.util.List;

import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.internal.SharedLease;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.reactor.ReactorContext;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Exchanges leases between a coroutine and the Reactor context, which is where publishers
 * and flows look for them.
 */
public final class ReactorLeases {

	private ReactorLeases() {
	}

	/** Returns the leases of a coroutine together with those of its subscriber. */
	public static CarriedLeases read(CarriedLeases leases, ContextView context) {
		return leases.within(ReactiveLease.all(context));
	}

	static CarriedLeases read(CarriedLeases leases, CoroutineContext coroutine) {
		return read(leases, contextOf(coroutine));
	}

	/** Adds the missing leases to a context, and makes the innermost one current. */
	public static Context write(CarriedLeases leases, Context context) {
		List<SharedLease> all = leases.outermostFirst();
		List<SharedLease> known = ReactiveLease.all(context);
		Context result = context;
		for (int i = 0; i < all.size(); i++) {
			if (i == all.size() - 1 || !known.contains(all.get(i))) {
				result = ReactiveLease.with(result, all.get(i));
			}
		}
		return result;
	}

	/**
	 * Returns the coroutine context element that makes the leases visible to the
	 * publishers that a coroutine subscribes to.
	 */
	static CoroutineContext element(CarriedLeases leases, CoroutineContext coroutine) {
		return new ReactorContext(write(leases, contextOf(coroutine)));
	}

	private static Context contextOf(CoroutineContext coroutine) {
		ReactorContext element = coroutine.get(ReactorContext.Key);
		return (element != null) ? element.getContext() : Context.empty();
	}

}
