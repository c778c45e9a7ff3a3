package io.quorumlock.records.testing;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.PendingOperation;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Page;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.node.RecordVoter;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.time.Entropy;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An instance that runs operations on a store in virtual time. It does not see the
 * store's clock, and a test can step in before its next write.
 */
public final class VirtualInstance {

	/** Longer than the time for which a reading of the marker vouches for writes. */
	public static final Duration A_MOMENT = Duration.ofMillis(51);

	private final ManualTicker ticker = new ManualTicker();

	private final RecordVoter voter;

	private Consumer<List<Write>> beforeWrite;

	private Runnable beforeList;

	private int requests;

	/**
	 * Creates an instance.
	 * @param restores how often the store counts as having been restored
	 * @param ahead how far the instance's clock is ahead
	 */
	public VirtualInstance(RecordStore store, IntSupplier restores, NodeRules rules, Duration ahead) {
		this.ticker.advance(ahead);
		this.voter = new RecordVoter(new Watched(store, restores), rules, this.ticker, Entropy.system(),
				this.ticker::advance);
	}

	public RecordVoter voter() {
		return this.voter;
	}

	public void advance(Duration time) {
		this.ticker.advance(time);
	}

	/** Runs a step once, before the next write is sent. */
	public void beforeWrite(Consumer<List<Write>> step) {
		this.beforeWrite = step;
	}

	/** Runs a step once, before the next listing. */
	public void beforeList(Runnable step) {
		this.beforeList = step;
	}

	/** Returns how many requests were sent since the last call. */
	public int takeRequests() {
		int count = this.requests;
		this.requests = 0;
		return count;
	}

	public List<Answer> run(long connection, List<Operation> operations) {
		List<PendingOperation> all = PendingOperation.of(operations);
		this.voter.run(all, connection);
		return PendingOperation.answers(all);
	}

	public Answer run(Operation operation) {
		return run(1, List.of(operation)).get(0);
	}

	public VirtualInstance open(SessionId id, Duration lease) {
		assertThat(run(new Operation.Open(id, lease.toMillis(), id.reveal(), "replies"))).isEqualTo(new Answer.Ok());
		return this;
	}

	/** Asks for the name {@code n}. */
	public Answer acquire(SessionId id, long token) {
		return run(new Operation.Acquire(id, 1, "n", token, 1, false));
	}

	public Answer.VotingStatus status(Duration guard) {
		return (Answer.VotingStatus) run(new Operation.QueryStatus(guard.toMillis()));
	}

	private final class Watched extends ForwardingStore {

		private final RecordStore store;

		private final IntSupplier restores;

		Watched(RecordStore store, IntSupplier restores) {
			super(store);
			this.store = store;
			this.restores = restores;
		}

		@Override
		public Reading read(List<String> keys) {
			VirtualInstance.this.requests++;
			return inVirtualTime(super.read(keys));
		}

		@Override
		public Page list(String prefix, String after) {
			Runnable step = VirtualInstance.this.beforeList;
			VirtualInstance.this.beforeList = null;
			if (step != null) {
				step.run();
			}
			return super.list(prefix, after);
		}

		private Reading inVirtualTime(Reading found) {
			return new Reading(found.records(), found.origin() + copy(), null);
		}

		private String copy() {
			return "#" + this.restores.getAsInt();
		}

		/** The store would count lifetimes in real time. */
		@Override
		public boolean keepsLifetimes() {
			return false;
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			stepIn(writes);
			Written written = super.write(writes.stream().map((write) -> write.lasting(0)).toList(), thenRead);
			return inVirtualTime(written, false);
		}

		@Override
		public Written writeAndConfirm(List<Write> writes, List<String> thenRead, ExpectedMarker marker) {
			stepIn(writes);
			String origin = marker.origin().substring(0, marker.origin().lastIndexOf('#'));
			Written written = this.store.writeAndConfirm(writes, thenRead,
					new ExpectedMarker(marker.version(), origin));
			return inVirtualTime(written, written.isMarkerConfirmed() && marker.origin().endsWith(copy()));
		}

		private void stepIn(List<Write> writes) {
			VirtualInstance.this.requests++;
			Consumer<List<Write>> step = VirtualInstance.this.beforeWrite;
			VirtualInstance.this.beforeWrite = null;
			if (step != null) {
				step.accept(writes);
			}
		}

		private Written inVirtualTime(Written written, boolean isMarkerConfirmed) {
			return new Written(written.versions(), (written.after() != null) ? inVirtualTime(written.after()) : null,
					isMarkerConfirmed);
		}

	}

}
