package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a random history is made of. Each has only some kinds of fault, so that one kind
 * does not always excuse the effects of another.
 */
record Story(long seed, List<JobKind> jobs, List<Fault> faults, int nodes) {

	/**
	 * Chooses everything by the seed. Eight seeds in a row have every kind of annotated
	 * job.
	 */
	static Story of(long seed) {
		return of(seed, JobKind.where(false));
	}

	/** Does the same with the jobs of {@code Jobs.schedule}. */
	static Story ofDynamicJobs(long seed) {
		return of(seed, JobKind.where(true));
	}

	private static Story of(long seed, JobKind[] kinds) {
		SplittableRandom random = new SplittableRandom(seed).split();
		List<JobKind> jobs = IntStream
			.concat(IntStream.of(Math.floorMod(seed, kinds.length)), random.ints(2, 0, kinds.length))
			.distinct()
			.mapToObj((index) -> kinds[index])
			.toList();
		List<Fault> faults = Stream.of(Fault.values()).filter((fault) -> random.nextDouble() < fault.share).toList();
		return new Story(seed, jobs, faults, (seed % 5 == 0) ? 3 : 1);
	}

	/** Returns how far the clock of an instance can be off. */
	Duration skew() {
		return this.faults.contains(Fault.SKEW) ? Duration.ofSeconds(3) : Duration.ofMillis(20);
	}

	/** Leaves out the faults after one, which would give a known seed another history. */
	Story upTo(Fault last) {
		return new Story(this.seed, this.jobs,
				this.faults.stream().filter((fault) -> fault.compareTo(last) <= 0).toList(), this.nodes);
	}

}
