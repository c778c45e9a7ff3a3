package io.quorumlock.quorum.engine;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.node.LineCodec;
import org.jspecify.annotations.Nullable;

/**
 * A message that asks another instance to take a lock away from its holder. It travels
 * through the nodes, and may be lost or arrive twice.
 *
 * @param to the public id of the instance that is asked
 * @param from the public id of the instance that asks
 * @param token the holder's token, so that a later holder is not affected
 * @param name the lock's name on the nodes
 */
record ForcedReleaseRequest(String to, String from, FencingToken token, String name) {

	private static final String WORD = "force";

	String text() {
		return LineCodec.join(WORD, this.to, this.from, this.token.value(), this.name);
	}

	/** Parses a message. Returns {@code null} if it is not a well-formed request. */
	static @Nullable ForcedReleaseRequest read(String text) {
		return LineCodec.read(text,
				(fields) -> fields.next().equals(WORD) ? new ForcedReleaseRequest(instance(fields.next()),
						instance(fields.next()), new FencingToken(fields.number()), fields.rest()) : null);
	}

	private static String instance(String word) {
		return LockName.requireLegal("instance id", word);
	}

}
