package io.quorumlock.node;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A message from a node to an instance about one of its leases, sent on the reply channel
 * of the session. It is only a hint. It may be lost, arrive twice, or arrive so late that
 * it is no longer true.
 */
public sealed interface NodeMessage {

	long lease();

	String text();

	/**
	 * Parses a message, or returns {@code null} if the text is not exactly a valid
	 * message.
	 */
	static @Nullable NodeMessage read(String text) {
		NodeMessage message = LineCodec.read(text, (fields) -> switch (fields.next()) {
			case "granted" -> new Granted(number(fields), number(fields), fields.next().equals("1"));
			case "wanted" -> new Wanted(number(fields), fields.rest());
			case "blocking" -> new Blocking(number(fields), fields.rest());
			case "refused" -> new Refused(number(fields), number(fields), number(fields));
			default -> null;
		});
		// Accepts only the canonical spelling: no signs, no leading zeros, and only ASCII
		// digits
		return (message != null && message.text().equals(text)) ? message : null;
	}

	private static long number(LineCodec fields) {
		return Objects.checkIndex(fields.number(), NodeRules.LIMIT);
	}

	/**
	 * The lease was next in the queue, and now owns the name on this node with the given
	 * token. The flag says whether other leases are still waiting.
	 */
	record Granted(long lease, long token, boolean others) implements NodeMessage {

		@Override
		public String text() {
			return "granted " + this.lease + " " + this.token + " " + (this.others ? "1" : "0");
		}

	}

	/** Another lease waits for the name that this lease owns. */
	record Wanted(long lease, String name) implements NodeMessage {

		@Override
		public String text() {
			return "wanted " + this.lease + " " + this.name;
		}

	}

	/**
	 * The node has told somebody that this lease owns the name. Only a node that
	 * {@linkplain LeaseNode#hidesFailovers() hides its failovers} sends this message,
	 * because it may have lost the release.
	 */
	record Blocking(long lease, String name) implements NodeMessage {

		@Override
		public String text() {
			return "blocking " + this.lease + " " + this.name;
		}

	}

	/**
	 * The lease waits with a token that is not above the highest token of the name.
	 * Either it was next in the queue, and the node has removed it, or the owner has
	 * raised its token.
	 *
	 * @param token the token with which the lease waited
	 * @param highestToken the highest token that the node has granted or reserved
	 */
	record Refused(long lease, long token, long highestToken) implements NodeMessage {

		@Override
		public String text() {
			return "refused " + this.lease + " " + this.token + " " + this.highestToken;
		}

	}

}
