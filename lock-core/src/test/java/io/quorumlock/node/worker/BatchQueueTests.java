package io.quorumlock.node.worker;

import java.util.Collections;
import java.util.concurrent.TimeUnit;

import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.BatchQueue.Batch;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How long a statement waits for company. All times are microseconds. */
class BatchQueueTests implements Ticker {

	private static final SessionId SESSION = new SessionId("session-of-the-only-instance");

	private static final Operation ACQUIRE = new Operation.Acquire(SESSION, 1, "orders", 1, 1, false);

	private final BatchQueue queue = new BatchQueue(this);

	private long micros;

	@ParameterizedTest(name = "{6}")
	@CsvSource(textBlock = """
			# last statement: callers, round trip; since then: releases, acquires, time; the wait that is left
			16,  1500, 1,  1, 300, 600, a crowd is waited for
			16,  1500, 1, 16, 300,   0, until it is back
			16,  1500, 1,  1, 900,   0, but not for long
			16, 90000, 1,  1, 900,   0, however slow the database is
			16,   300, 1,  1,  10,   0, nor if the database is near
			 7,  1500, 1,  1,  10,   0, a few callers are not waited for
			 1,   300, 1,  0,  40,  60, a release waits for an acquire
			 1,  1500, 1,  0,  40, 360, longer if the database is distant
			 1,  1500, 1,  1,  40,   0, until there is one
			 1,  1500, 2,  0,  40,   0, or any other company
			16,  1500, 0,  0,  10,   0, without a batch there is nothing to wait for
			""")
	void nextStatement(int callers, long trip, int releases, int acquires, long since, long left, String rule) {
		add(callers, ACQUIRE);
		this.queue.take();
		this.micros += trip;
		this.queue.answered();
		long end = this.micros + since;
		for (int i = 0; i < releases; i++, this.micros++) {
			add(1, new Operation.Release(SESSION, i, "orders"));
		}
		if (acquires > 0) {
			add(acquires, ACQUIRE);
		}
		this.micros = end;
		assertThat(this.queue.nanosToWait()).as(rule).isEqualTo(TimeUnit.MICROSECONDS.toNanos(left));
	}

	@Test
	void callerThatWaitedAlreadyDoesNotCountAsBackAndGoesFirst() {
		add(16, ACQUIRE);
		this.queue.take();
		this.micros += 1500;
		Batch early = add(1, ACQUIRE);
		this.queue.answered();
		Batch most = add(15, ACQUIRE);
		assertThat(this.queue.nanosToWait()).isEqualTo(TimeUnit.MICROSECONDS.toNanos(900));
		Batch last = add(1, ACQUIRE);
		assertThat(this.queue.nanosToWait()).isZero();
		assertThat(this.queue.take()).containsExactly(early, most, last);
	}

	@Test
	void takeIsBoundedAndWhatIsLeftWaitsForNobody() {
		Batch first = add(BatchQueue.MAX_TAKEN / 2, ACQUIRE);
		Batch second = add(BatchQueue.MAX_TAKEN / 2, ACQUIRE);
		Batch oversized = add(BatchQueue.MAX_TAKEN + 1, ACQUIRE);
		Batch last = add(1, ACQUIRE);
		assertThat(this.queue.take()).containsExactly(first, second);
		assertThat(this.queue.needsAnotherTake()).isTrue();
		this.micros += 1500;
		this.queue.answered();
		assertThat(this.queue.nanosToWait()).isZero();
		assertThat(this.queue.take()).containsExactly(oversized);
		assertThat(this.queue.needsAnotherTake()).isTrue();
		assertThat(this.queue.take()).containsExactly(last);
		assertThat(this.queue.needsAnotherTake()).isFalse();
	}

	private Batch add(int size, Operation operation) {
		Batch batch = new Batch(Collections.nCopies(size, operation), (result) -> {
		});
		this.queue.add(batch);
		return batch;
	}

	@Override
	public long nanos() {
		return TimeUnit.MICROSECONDS.toNanos(this.micros);
	}

	@Override
	public long wallMicros() {
		return this.micros;
	}

}
