package io.quorumlock.simulation;

import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.worker.PendingOperation;
import io.quorumlock.records.node.RecordAccess;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Page;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.records.node.RecordVoter;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The voter of one instance, which sends one request at a time. Each further request
 * interrupts its batch. When the result is there, the voter is put back and runs the
 * batch again with the results so far.
 */
final class SteppedVoter {

	private final SimulatedRecords node;

	private final SimulatedProcess process;

	private final RecordVoter voter;

	private @Nullable Run run;

	private long connection;

	private boolean isOpen;

	/** The monotonic clock at the last result that the running batch has used. */
	private long nanos;

	SteppedVoter(SimulatedRecords node, SimulatedProcess process, RecordStore store) {
		this.node = node;
		this.process = process;
		this.nanos = process.clock().nanos();
		long startMicros = process.clock().wallMicros();
		Ticker ticker = new Ticker() {
			@Override
			public long nanos() {
				return SteppedVoter.this.nanos;
			}

			@Override
			public long wallMicros() {
				return startMicros;
			}
		};
		Entropy names = new Entropy() {
			@Override
			public String id() {
				return process + "-" + SteppedVoter.this.nanos;
			}

			@Override
			public double fraction() {
				return 0;
			}
		};
		this.voter = new RecordVoter(new Steps(store), new NodeRules(), ticker, names, (time) -> {
			throw new IllegalStateException("A store that was used has no probation");
		});
	}

	/** Begins a batch. A batch that is still under way has failed without an answer. */
	void run(List<Operation> operations, long number, Consumer<Runnable> next, Consumer<List<Answer>> answered) {
		if (number < this.connection) {
			// The voter is part of the instance, so its batches cannot overtake each
			// other
			return;
		}
		this.connection = number;
		if (this.run != null) {
			this.run.fail();
		}
		this.run = new Run(operations, next, answered);
		this.run.replay();
	}

	/** One batch. */
	private final class Run {

		private final List<Operation> operations;

		private final Consumer<Runnable> next;

		private final Consumer<List<Answer>> answered;

		private final Runnable putBack = RecordAccess.snapshot(SteppedVoter.this.voter);

		private final long beganAt = SteppedVoter.this.process.clock().nanos();

		private final boolean cleansUp = SteppedVoter.this.process.fraction() < 0.05;

		private final List<Result> results = new ArrayList<>();

		private int used;

		/** Whether the last write of names has reached a store that had lost data. */
		private boolean hasWrittenAfterLoss;

		private Supplier<Object> request;

		Run(List<Operation> operations, Consumer<Runnable> next, Consumer<List<Answer>> answered) {
			this.operations = operations;
			this.next = next;
			this.answered = answered;
		}

		void replay() {
			RecordVoter voter = SteppedVoter.this.voter;
			List<PendingOperation> requests = PendingOperation.of(this.operations);
			this.putBack.run();
			this.used = 0;
			SteppedVoter.this.nanos = this.beganAt;
			try {
				if (!SteppedVoter.this.isOpen) {
					voter.open();
				}
				if (this.cleansUp) {
					voter.sweep();
					voter.purge("");
				}
				voter.run(requests, 1);
			}
			catch (Pause pause) {
				this.next.accept(this::arrive);
				return;
			}
			catch (RecordStoreException ex) {
				end(false);
				return;
			}
			end(true);
			if (this.hasWrittenAfterLoss && requests.size() == 1 && this.operations.get(0) instanceof Operation.Acquire
					&& PendingOperation.answers(requests).get(0) instanceof Answer.Granted) {
				throw new Violation("N2", this.operations.get(0).name() + " was granted by a store that had lost data");
			}
			voter.takeMessages().forEach((each) -> SteppedVoter.this.node.publish(each.channel(), each.text()));
			this.answered.accept(PendingOperation.answers(requests));
		}

		private void end(boolean isOpen) {
			SteppedVoter.this.isOpen = isOpen;
			SteppedVoter.this.run = null;
		}

		/** The request reaches the store, even if its batch has failed meanwhile. */
		private void arrive() {
			if (SteppedVoter.this.node.isBeingRestored()) {
				afterRoundTrip(this::arrive);
				return;
			}
			Object value = this.request.get();
			// It arrives only once
			this.request = List::of;
			if (SteppedVoter.this.process.fraction() < 0.2) {
				// The result is out of date when the voter sees it
				afterRoundTrip(() -> receive(value));
			}
			else {
				receive(value);
			}
		}

		private void afterRoundTrip(Runnable step) {
			if (SteppedVoter.this.run == this) {
				this.next.accept(step);
			}
		}

		private void receive(Object value) {
			if (SteppedVoter.this.run == this) {
				this.results.add(new Result(value, SteppedVoter.this.process.clock().nanos()));
				replay();
			}
		}

		/** Fails the request that is under way. It may still land within a second. */
		void fail() {
			SimulatedProcess process = SteppedVoter.this.process;
			this.results.add(new Result(null, process.clock().nanos()));
			replay();
			process.schedule((long) (process.fraction() * 1e9), this::arrive);
		}

		@SuppressWarnings("unchecked")
		<T> T send(Supplier<T> next) {
			if (this.used == this.results.size()) {
				this.request = next::get;
				throw new Pause();
			}
			Result result = this.results.get(this.used++);
			SteppedVoter.this.nanos = result.nanos();
			if (result.value() == null) {
				throw new RecordStoreException(NodeProblem.Kind.SILENT, "no answer", null);
			}
			return (T) result.value();
		}

	}

	private final class Steps extends ForwardingStore {

		private final RecordStore store;

		Steps(RecordStore store) {
			super(store);
			this.store = store;
		}

		@Override
		public Reading read(List<String> keys) {
			return SteppedVoter.this.run.send(() -> super.read(keys));
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			return SteppedVoter.this.run.send(() -> super.write(writes, thenRead));
		}

		@Override
		public Written writeAndConfirm(List<Write> writes, List<String> thenRead, ExpectedMarker marker) {
			Run sender = SteppedVoter.this.run;
			return sender.send(() -> {
				sender.hasWrittenAfterLoss = SteppedVoter.this.node.isAfterLoss();
				return this.store.writeAndConfirm(writes, thenRead, marker);
			});
		}

		@Override
		public Page list(String prefix, String after) {
			return SteppedVoter.this.run.send(() -> super.list(prefix, after));
		}

	}

	/** The result of a request, which is {@code null} if the request has failed. */
	private record Result(@Nullable Object value, long nanos) {
	}

	/** Interrupts a batch. It is an error, so that the voter does not handle it. */
	private static final class Pause extends Error {

		@Serial
		private static final long serialVersionUID = 1L;

		Pause() {
			super(null, null, false, false);
		}

	}

}
