package io.quorumlock.simulation;

import java.util.List;

import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.testing.ForwardingStore;

/**
 * A store with an exact clock, whose readings come through either of two routers. The
 * clock of one router is ahead by several lease times.
 */
final class BehindRouters extends ForwardingStore {

	private static final long AHEAD_MICROS = 20_000_000;

	private final long aloneMicros;

	BehindRouters(RecordStore store, long aloneMicros) {
		super(store);
		this.aloneMicros = aloneMicros;
	}

	/**
	 * Returns a plan with an even seed, whose store has an exact clock. It loses no data,
	 * because tokens would then need clocks that differ by less than a lease time.
	 */
	static Plan fit(Plan plan) {
		return Plan.of(plan.seed() * 2)
			.focused(1, 8, Fault.CUT, Fault.PAUSE, Fault.KILL, Fault.RESTART, Fault.RESET, Fault.NODE_CRASH);
	}

	@Override
	public Reading read(List<String> keys) {
		Reading found = super.read(keys);
		long router = found.clock().micros() % 9973 % 2;
		return new Reading(found.records(), found.origin(),
				new Clock("router " + router, found.clock().micros() + router * AHEAD_MICROS, this.aloneMicros));
	}

}
