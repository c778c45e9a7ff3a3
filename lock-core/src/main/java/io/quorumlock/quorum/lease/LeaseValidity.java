package io.quorumlock.quorum.lease;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import io.quorumlock.time.Moment;
import org.jspecify.annotations.Nullable;

/** Computes the deadline of a lease from the deadlines of the sessions on its nodes. */
final class LeaseValidity {

	private static final Comparator<Moment> LATEST_FIRST = Comparator.comparingLong(Moment::nanos).reversed();

	private LeaseValidity() {
	}

	/**
	 * Returns the latest moment at which a quorum of the sessions is still valid. With a
	 * quorum of three, that is the third latest deadline. Until then a quorum of nodes
	 * refuses every other lease, so no other lease can reach a quorum.
	 * @return the deadline, or {@code null} if there are fewer deadlines than the quorum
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
