package io.quorumlock.simulation;

import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Trace}. */
class TraceTests {

	/** The search for secrets looks for 32 digits, so this channel has fewer. */
	@Test
	void replyChannelIsShortened() {
		Trace trace = new Trace();
		trace.note(0, () -> new Operation.Open(new SessionId("ann"), 1000, "ann", "0123456789abcdef").toString());
		assertThat(trace.lines()).singleElement().asString().endsWith("replyChannel=01234567]");
	}

}
