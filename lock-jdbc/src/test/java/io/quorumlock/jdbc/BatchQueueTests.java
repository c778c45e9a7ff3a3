package io.quorumlock.jdbc;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import io.quorumlock.jdbc.BatchQueue.Batch;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How long a statement waits for company, by a clock that moves whenever it is read. */
class BatchQueueTests implements Ticker {

	private static final SessionId SESSION = new SessionId("session-of-the-only-instance");

	private static final Operation ACQUIRE = new Operation.Acquire(SESSION, 1, "orders", 1, 1, false);

	private final BatchQueue queue = new BatchQueue(this);

	private final NavigableMap<Long, Batch> arrivals = new TreeMap<>();

	private long micros;

	@ParameterizedTest(name = "{5}")
	@CsvSource(textBlock = """
			# callers, round trip, back after, then: batches, wait
			16,  1500,  300, 2, 300, a crowd is waited for until it is back
			16,  1500, 5000, 1, 900, but not for long
			16, 90000, 5000, 1, 900, however slow the database is
			16,   300,  300, 1,   0, nor if the database is near
			 7,  1500,  300, 1,   0, a few callers are not waited for
			""")
	void statementAfterOneWithSeveralCallers(int callers, long trip, long back, int batches, long wait, String rule) {
		this.queue.add(batch(callers, ACQUIRE));
		this.queue.take();
		this.micros += trip;
		this.queue.add(batch(1, ACQUIRE));
		this.queue.answered();
		long answeredAt = this.micros;
		this.arrivals.put(answeredAt + back, batch(callers, ACQUIRE));
		assertThat(this.queue.take()).as(rule).hasSize(batches);
		assertThat(this.micros - answeredAt).as(rule).isBetween(wait, wait + 20);
	}

	@ParameterizedTest
	@CsvSource({ "300, 50, 2", "300, 200, 1", "1500, 300, 2", "1500, 500, 1" })
	void loneReleaseTakesAlongWhatFollowsAtOnce(long trip, long after, int batches) {
		this.queue.add(batch(1, ACQUIRE));
		this.queue.take();
		this.micros += trip;
		this.queue.answered();
		Batch release = batch(1, new Operation.Release(SESSION, 1, "orders"));
		this.queue.add(release);
		this.arrivals.put(this.micros + after, batch(1, ACQUIRE));
		assertThat(this.queue.take()).hasSize(batches).startsWith(release);
	}

	private static Batch batch(int size, Operation operation) {
		return new Batch(Collections.nCopies(size, operation), (result) -> {
		});
	}

	@Override
	public long nanos() {
		this.micros += 10;
		if (this.arrivals.floorKey(this.micros) != null) {
			this.queue.add(this.arrivals.pollFirstEntry().getValue());
		}
		return TimeUnit.MICROSECONDS.toNanos(this.micros);
	}

	@Override
	public long wallMicros() {
		return this.micros;
	}

}
