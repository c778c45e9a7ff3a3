package io.quorumlock.benchmark.load;

import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * What one contestant has done in one turn.
 *
 * @param rate the calls per second of all threads together
 * @param medianMillis the median duration of a call
 * @param p99Millis the 99th percentile of that duration
 * @param processorMicros the processor time of all Java threads, for each call
 * @param allocatedKilobytes what all Java threads have allocated, for each call
 * @param compilerShare the time that the JIT compiler has worked since the JVM's previous
 * round, divided by the length of this round
 * @param failedCalls the number of calls that have failed, which no other figure counts
 */
public record Round(double rate, double medianMillis, double p99Millis, double processorMicros,
		double allocatedKilobytes, double compilerShare, double failedCalls) {

	/** Reads what {@link #text()} has written. */
	static Round parse(String text) {
		double[] figures = Stream.of(text.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
		return new Round(figures[0], figures[1], figures[2], figures[3], figures[4], figures[5], figures[6]);
	}

	String text() {
		return DoubleStream
			.of(this.rate, this.medianMillis, this.p99Millis, this.processorMicros, this.allocatedKilobytes,
					this.compilerShare, this.failedCalls)
			.mapToObj(Double::toString)
			.collect(Collectors.joining(" "));
	}

}
