package io.quorumlock.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.node.RecordStore.ExpectedMarker;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.testing.ForwardingStore;

/**
 * A store as a voter would use it if it broke one rule, each with the seed of a history
 * that has caught it.
 */
enum RecordMutant {

	/** A name is taken without deleting the expired session first. */
	EXPIRED_SESSION_NOT_DELETED(0, (store) -> new ForwardingStore(store) {
		private final Set<String> own = new HashSet<>();

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			if (writes.stream().allMatch((write) -> write.text() == null && write.key().startsWith("s"))
					&& !this.own.contains(writes.get(0).key())) {
				return new Written(writes.stream().collect(Collectors.toMap(Write::key, (write) -> "")), null);
			}
			writes.forEach((write) -> this.own.add(write.key()));
			return super.write(writes, thenRead);
		}
	}),

	/** The owner's session is read before its name. */
	SESSION_READ_BEFORE_THE_NAME(0, (store) -> new ForwardingStore(store) {
		private Set<String> earlier = Set.of();

		private Set<String> latest = Set.of();

		@Override
		public Reading read(List<String> keys) {
			Reading found = super.read(keys);
			Map<String, Stored> records = new HashMap<>(found.records());
			if (keys.stream().noneMatch((key) -> key.startsWith("n"))) {
				records.keySet().removeIf((key) -> key.startsWith("s") && !this.earlier.contains(key));
			}
			look();
			return new Reading(records, found.origin(), found.clock());
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			Written written = super.write(writes, thenRead);
			look();
			// An instance always knows its own sessions
			this.earlier.addAll(written.versions().keySet());
			return written;
		}

		private void look() {
			this.earlier = new HashSet<>(this.latest);
			this.latest = all(store, "s").keySet();
		}
	}),

	/** The names of a write without an answer are not written again. */
	LATE_WRITE_NOT_RULED_OUT(87, (store) -> new ForwardingStore(store) {
		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			// Only cleaning up also writes names without wanting to read afterwards
			boolean settles = thenRead.isEmpty() && writes.get(0).key().startsWith("n");
			return settles ? new Written(Map.of(), null) : super.write(writes, thenRead);
		}
	}),

	/** The marker that was read before a write also vouches for that write. */
	MARKER_NOT_CONFIRMED(140, (store) -> new ForwardingStore(store) {
		private Reading last;

		@Override
		public Reading read(List<String> keys) {
			this.last = super.read(keys);
			return this.last;
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			Map<String, String> versions = super.write(writes, thenRead).versions();
			boolean isComplete = versions.size() == writes.size() && !thenRead.isEmpty()
					&& thenRead.stream().noneMatch((key) -> key.startsWith("n"));
			return new Written(versions, isComplete ? this.last : null);
		}
	}),

	/** A time is compared with a clock that has not written it. */
	ANY_CLOCK_COMPARED(7, (store) -> new ForwardingStore(store) {
		private long offsetMicros = -1;

		@Override
		public Reading read(List<String> keys) {
			Reading found = super.read(keys);
			if (this.offsetMicros < 0) {
				this.offsetMicros = found.clock().micros() % 900_000;
			}
			return new Reading(found.records(), found.origin(),
					new Clock("any", found.clock().micros() + this.offsetMicros));
		}
	}),

	/** A restored copy of the marker counts as the original. */
	ORIGIN_NOT_COMPARED(5, (store) -> new ForwardingStore(store) {
		@Override
		public Reading read(List<String> keys) {
			Reading found = super.read(keys);
			return new Reading(found.records(), "copy 0", found.clock());
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			return new Written(super.write(writes, thenRead).versions(), null);
		}
	}),

	/** A write confirms any marker, or none, in a store that has kept its origin. */
	CONFIRMED_WITHOUT_THE_VERSION(12,
			(store) -> confirming(store, (expected, found) -> expected.origin().equals(found.origin()))),

	/** A write confirms a restored copy of the marker. */
	CONFIRMED_WITHOUT_THE_ORIGIN(169,
			(store) -> confirming(store,
					(expected, found) -> !found.records().isEmpty()
							&& expected.version().equals(found.records().get(RecordStore.MARKER).version()))),

	/** The store deletes a session before its time. */
	SESSION_LIFETIME_TOO_SHORT(1, (store) -> shortening(store, "s")),

	/** The timer of a quarantine runs out before its time. */
	TIMER_LIFETIME_TOO_SHORT(25, (store) -> shortening(store, "t")),

	/** A timer that is missing has run out, even if no record names it. */
	TIMER_NOT_NAMED(1, (store) -> new ForwardingStore(store) {
		@Override
		public Reading read(List<String> keys) {
			Reading found = super.read(keys);
			Map<String, Stored> records = new HashMap<>(found.records());
			if (keys.get(0).equals("q")) {
				records.put("q", new Stored("any", "v1 " + keys.get(1)));
			}
			return new Reading(records, found.origin(), found.clock());
		}
	}),

	/** A clock that is ahead takes the other clocks for stopped while they run. */
	OTHER_CLOCKS_TAKEN_FOR_STOPPED(0, (store) -> new BehindRouters(store, Long.MAX_VALUE)),

	/** A write of a name needs no record that is unchanged. */
	VERSION_NOT_COMPARED(0, (store) -> new ForwardingStore(store) {
		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			return super.write(writes.stream().map(this::unconditional).toList(), thenRead);
		}

		private Write unconditional(Write write) {
			Stored present = write.key().startsWith("n") ? read(List.of(write.key(), MARKER)).records().get(write.key())
					: null;
			return (present != null) ? new Write(write.key(), present.version(), write.text()) : write;
		}
	});

	final long likelySeed;

	final UnaryOperator<RecordStore> mutation;

	RecordMutant(long likelySeed, UnaryOperator<RecordStore> mutation) {
		this.likelySeed = likelySeed;
		this.mutation = mutation;
	}

	private static RecordStore confirming(RecordStore store, BiPredicate<ExpectedMarker, Reading> isConfirmed) {
		return new ForwardingStore(store) {
			@Override
			public Written writeAndConfirm(List<Write> writes, List<String> thenRead, ExpectedMarker marker) {
				return new Written(write(writes, thenRead).versions(), null,
						isConfirmed.test(marker, read(List.of(MARKER))));
			}
		};
	}

	private static RecordStore shortening(RecordStore store, String prefix) {
		return new ForwardingStore(store) {
			@Override
			public Written write(List<Write> writes, List<String> thenRead) {
				return super.write(writes.stream()
					.map((write) -> write.key().startsWith(prefix) ? write.lasting(write.lifetimeMillis() / 4) : write)
					.toList(), thenRead);
			}
		};
	}

	/** Narrows a plan to the faults that expose this mutant, if these are rare. */
	Plan focus(Plan plan) {
		return switch (this) {
			case EXPIRED_SESSION_NOT_DELETED -> plan.focused(1, 30, Fault.PAUSE).fightOver(4);
			case LATE_WRITE_NOT_RULED_OUT -> plan.focused(1, 100, Fault.RESET, Fault.DELAY);
			case MARKER_NOT_CONFIRMED, CONFIRMED_WITHOUT_THE_ORIGIN ->
				plan.focused(1, 4, Fault.OLDER_DATA, Fault.DEAFNESS);
			case CONFIRMED_WITHOUT_THE_VERSION, TIMER_LIFETIME_TOO_SHORT, TIMER_NOT_NAMED ->
				plan.focused(1, 8, Fault.FLUSH, Fault.DEAFNESS, Fault.CUT);
			case OTHER_CLOCKS_TAKEN_FOR_STOPPED -> BehindRouters.fit(plan);
			default -> plan;
		};
	}

}
