package io.quorumlock.quorum.lease;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import io.quorumlock.time.Moment;
import org.jspecify.annotations.Nullable;

/** Computes until when a lease that several nodes granted is held. */
final class Validity {

	private static final Comparator<Moment> LATEST_FIRST = Comparator.comparingLong(Moment::nanos).reversed();

	private Validity() {
	}

	/**
	 * The quorum-th latest of the deadlines: up to it a quorum of nodes keeps every other
	 * lease out, so that no other can reach a quorum.
	 * @return the moment, {@code null} if there are fewer deadlines than that
	 */
	static @Nullable Moment deadline(List<Moment> deadlines, int quorum) {
		if (deadlines.size() < quorum) {
			return null;
		}
		Moment[] latestFirst = deadlines.toArray(new Moment[0]);
		Arrays.sort(latestFirst, LATEST_FIRST);
		long wallMicros = Long.MAX_VALUE;
		for (int i = 0; i < quorum; i++) {
			wallMicros = Math.min(wallMicros, latestFirst[i].wallMicros());
		}
		return new Moment(latestFirst[quorum - 1].nanos(), wallMicros);
	}

}
