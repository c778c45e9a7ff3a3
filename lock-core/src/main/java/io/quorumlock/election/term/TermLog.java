package io.quorumlock.election.term;

import java.time.Duration;
import java.util.Locale;

import io.quorumlock.election.GrantCause;
import io.quorumlock.election.RevokeCause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs what happens in one term of this instance. */
record TermLog(String role, long term, String instanceId) {

	private static final Logger logger = LoggerFactory.getLogger(TermLog.class);

	void began(GrantCause cause) {
		line(logger.atInfo(), cause).log("Became leader of role '{}' in term {}", this.role, this.term);
	}

	void atRisk(Duration remaining, int backers) {
		line(logger.atWarn()).log("Lease of role '{}' was not renewed in time: {} ms are left on {} nodes", this.role,
				remaining.toMillis(), backers);
	}

	void recovered(Duration remaining) {
		line(logger.atInfo()).log("Lease of role '{}' is being renewed again: {} ms are left", this.role,
				remaining.toMillis());
	}

	void abandoned(int inFlight, Duration after) {
		line(logger.atWarn()).log("Role '{}' in term {} still has {} tasks running after the drain timeout of {} ms",
				this.role, this.term, inFlight, after.toMillis());
	}

	void ended(RevokeCause cause) {
		line(logger.atInfo(), cause).log("Stepped down from role '{}' in term {}", this.role, this.term);
	}

	void lost(RevokeCause cause) {
		line(logger.atWarn(), cause).log("Lost role '{}' in term {}: {}", this.role, this.term,
				(cause == RevokeCause.QUORUM_LOST) ? "too few nodes confirmed its lease in time"
						: "this process was paused for longer than the lease time");
	}

	private LoggingEventBuilder line(LoggingEventBuilder line, Enum<?> cause) {
		return line(line).addKeyValue("cause", cause.name().toLowerCase(Locale.ROOT));
	}

	private LoggingEventBuilder line(LoggingEventBuilder line) {
		return line.addKeyValue("role", this.role)
			.addKeyValue("term", this.term)
			.addKeyValue("instance", this.instanceId);
	}

}
