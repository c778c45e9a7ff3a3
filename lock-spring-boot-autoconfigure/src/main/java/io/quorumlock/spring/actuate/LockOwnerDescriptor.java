package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.util.List;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.NodeOwnerReport;
import io.quorumlock.NodeOwnerReport.State;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** The owner of a lock, as the nodes see it. */
public record LockOwnerDescriptor(String lock, List<NodeDescriptor> nodes) implements OperationResponseBody {

	static LockOwnerDescriptor of(LockName lock, List<NodeOwnerReport> sightings) {
		return new LockOwnerDescriptor(lock.toString(), sightings.stream().map(NodeDescriptor::of).toList());
	}

	/**
	 * The owner of a lock on one node.
	 *
	 * @param node host and port of the node
	 * @param state whether the lock is held there
	 * @param holder the public id of the holder's instance, {@code null} if it is not
	 * held
	 * @param token the holder's fencing token, {@code null} if it is not held
	 * @param remaining how long the node keeps the lock if the holder does not renew it,
	 * {@code null} if it is not held
	 */
	public record NodeDescriptor(String node, State state, @Nullable String holder, @Nullable Long token,
			@Nullable Duration remaining) {

		static NodeDescriptor of(NodeOwnerReport sighting) {
			FencingToken token = sighting.token();
			return new NodeDescriptor(sighting.node(), sighting.state(), sighting.holder(),
					(token != null) ? token.value() : null, sighting.remaining());
		}

	}

}
