package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import io.quorumlock.records.node.RecordAccess;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.records.testing.Lifetimes;
import io.quorumlock.records.testing.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * A node that is a store of records. Each instance runs the production voter, and the
 * requests of all instances are interleaved. The inherited state mirrors the records for
 * the oracle.
 */
final class SimulatedRecords extends SimulatedNode {

	/** A restore takes longer than a reading of the marker vouches for writes. */
	private static final long RESTORE_NANOS = 60_000_000;

	private final MemoryRecords records = new MemoryRecords();

	private final Map<SimulatedProcess, SteppedVoter> voters = new HashMap<>();

	private final Lifetimes lifetimes;

	private final boolean isLikeMongoDb;

	private final UnaryOperator<RecordStore> mutation;

	/** The connection on which each session was written. */
	private final Map<SessionId, Store> writerOf = new HashMap<>();

	private @Nullable Incarnation voting;

	private long restoredAt = -RESTORE_NANOS;

	private boolean isAfterLoss;

	private int elections;

	private long electedAt;

	/**
	 * Creates an empty store.
	 * @param isLikeMongoDb whether the store has an exact clock, and can confirm the
	 * marker in a write. If not, it is like etcd: it has a rough clock, keeps lifetimes,
	 * and can read in the same request as it writes
	 * @param mutation changes the store as one instance sees it
	 */
	SimulatedRecords(SimulatedClock clock, boolean isLikeMongoDb, UnaryOperator<RecordStore> mutation) {
		super(clock);
		this.lifetimes = new Lifetimes(this.records, clock);
		this.electedAt = clock.nanos();
		this.isLikeMongoDb = isLikeMongoDb;
		this.mutation = mutation;
	}

	@Override
	void run(List<Operation> operations, long connection, Consumer<Runnable> next, Consumer<List<Answer>> answered) {
		this.voters
			.computeIfAbsent(this.client,
					(process) -> new SteppedVoter(this, process, this.mutation.apply(new Store())))
			.run(operations, connection, next, answered);
	}

	@Override
	public void letVote() {
		String marker = RecordAccess.markerOfNewStore(nowMicros(), this.records.read(List.of()).origin());
		new Store().write(List.of(new Write(RecordStore.MARKER, null, marker)), List.of());
	}

	/** Another member takes over with all data. Its clock has another name. */
	@Override
	public void restart() {
		this.elections++;
		this.electedAt = clock().nanos();
		this.lifetimes.restart();
	}

	@Override
	public void wipe() {
		this.records.wipe();
		super.wipe();
		this.isAfterLoss = true;
		this.voting = null;
	}

	@Override
	public Runnable snapshot() {
		Runnable backup = this.records.backup();
		return () -> {
			wipe();
			backup.run();
			this.restoredAt = clock().nanos();
		};
	}

	boolean isBeingRestored() {
		return clock().nanos() - this.restoredAt < RESTORE_NANOS;
	}

	@Override
	public Incarnation incarnation() {
		Stored marker = this.records.records().get(RecordStore.MARKER);
		return (this.voting != null) ? this.voting
				: Incarnation.first((marker != null) ? RecordAccess.startOf(marker) : 0);
	}

	/** Returns whether data was lost, and the quarantine has not ended since. */
	boolean isAfterLoss() {
		return this.isAfterLoss;
	}

	/** No instance grants anything before it has noted that the quarantine is over. */
	@Override
	long votesFromMicros(Duration leaseTime, Duration ownGuard) {
		return (this.voting != null) ? 0 : nowMicros() + 2 * leaseTime.toNanos() / 1000;
	}

	/**
	 * Each second primary knows that the former one has stopped, like a single server.
	 */
	private Clock exactClock() {
		return new Clock("primary " + this.elections, nowMicros(),
				(this.elections % 2 == 1) ? (clock().nanos() - this.electedAt) / 1000 : 0);
	}

	private void expire() {
		this.lifetimes.expire().forEach((key) -> mirror(new Write(key, "", null), null));
		settle();
	}

	private void mirror(Write write, Store writer) {
		String key = write.key();
		if (key.equals(RecordStore.MARKER)) {
			Incarnation former = this.voting;
			this.voting = RecordAccess.voting(this.records.read(List.of(key))).orElse(null);
			if (former == null && this.voting != null) {
				this.isAfterLoss = false;
				weaken();
			}
		}
		else if (key.startsWith("s")) {
			this.writerOf.putIfAbsent(new SessionId(key.substring(1)), writer);
			store(new SessionId(key.substring(1)), (write.text() != null)
					? RecordAccess.session(write.text(), exactClock()) : new SessionRecord("", "", 0, 0, 0));
		}
		else if (key.startsWith("n") && write.text() != null) {
			Map.Entry<String, NameRecord> name = RecordAccess.name(key, write.text());
			requireFormerOwnerGone(name.getKey(), name(name.getKey()).grant(), name.getValue().grant(), writer);
			store(name.getKey(), name.getValue());
		}
	}

	/** The instance of a session that still has a record may be about to renew it. */
	private void requireFormerOwnerGone(String name, NameRecord.Grant former, NameRecord.Grant next, Store writer) {
		boolean isTaken = this.voting != null && former != null && next != null && former.successor() == null
				&& former.token() != next.token() && this.writerOf.get(former.session()) != writer;
		if (isTaken && this.records.records().containsKey("s" + former.session().reveal())) {
			throw new Violation("N1", name + " was taken from a session that can still be renewed");
		}
	}

	private final class Store extends ForwardingStore {

		Store() {
			super(SimulatedRecords.this.records.client());
		}

		@Override
		public Reading read(List<String> keys) {
			expire();
			Reading found = super.read(keys);
			return new Reading(found.records(), found.origin(), SimulatedRecords.this.isLikeMongoDb ? exactClock()
					: Clock.rough(nowMicros() / 1_000_000 * 1_000_000));
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			expire();
			Map<String, String> made = super.write(writes, thenRead).versions();
			if (keepsLifetimes()) {
				SimulatedRecords.this.lifetimes.note(writes, made);
			}
			List<String> keys = new ArrayList<>();
			for (Write write : writes) {
				if (made.containsKey(write.key())) {
					mirror(write, this);
				}
				else {
					keys.add(write.key());
				}
			}
			settle();
			keys.addAll(thenRead);
			return new Written(made, (SimulatedRecords.this.isLikeMongoDb || thenRead.isEmpty()) ? null : read(keys));
		}

		@Override
		public Written writeAndConfirm(List<Write> writes, List<String> thenRead, ExpectedMarker marker) {
			Written written = write(writes, thenRead);
			Reading after = super.read(List.of(MARKER));
			Stored found = after.records().get(MARKER);
			boolean isAsExpected = found != null && marker.equals(new ExpectedMarker(found.version(), after.origin()));
			return new Written(written.versions(), written.after(),
					SimulatedRecords.this.isLikeMongoDb && isAsExpected);
		}

		@Override
		public boolean keepsLifetimes() {
			return !SimulatedRecords.this.isLikeMongoDb;
		}

		@Override
		public boolean wasUsed() {
			return true;
		}

	}

}
