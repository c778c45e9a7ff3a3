package io.quorumlock.election.term;

import java.time.Duration;
import java.util.Locale;

import io.quorumlock.election.GrantCause;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs what happens in one term of this instance. */
record TermLog(String role, long term, String instanceId) {

	private static final Logger logger = Loggers.get(TermLog.class);

	/** Says how the last term has ended only if a message or the store has shown it. */
	void began(GrantCause cause, @Nullable String previous, @Nullable String expired) {
		String reason = "";
		LoggingEventBuilder level = logger.atInfo();
		if (cause == GrantCause.HANDOFF) {
			reason = ", because " + previous + " has stepped down";
		}
		else if (expired != null) {
			level = logger.atWarn();
			reason = ", because the lease of " + expired + " has expired. That instance was killed, paused or cut off "
					+ "from the store, or it stepped down before its work had ended. Find out which, and check "
					+ "whether its work as the leader is half done";
		}
		line(level, cause).log("Became leader of role '{}' in term {}{}", this.role, this.term, reason);
	}

	void atRisk(Duration remaining) {
		line(logger.atWarn())
			.log("Lease of role '{}' was not renewed in time: this instance loses the role in {} ms unless a renewal "
					+ "succeeds. Unless another warning names the cause, check the store, the connection to it, "
					+ "and whether this process was paused", this.role, remaining.toMillis());
	}

	void recovered(Duration remaining) {
		line(logger.atInfo()).log("Lease of role '{}' is being renewed again: {} ms are left", this.role,
				remaining.toMillis());
	}

	void abandoned(int inFlight, Duration after) {
		line(logger.atWarn()).log(
				"Role '{}' in term {} still has {} tasks running after the drain timeout of {} ms, so they are "
						+ "cancelled. If the lock store is unavailable, a job may only be waiting to save its run. "
						+ "Otherwise, make the tasks shorter, or raise lock.leader.drain-timeout. The next leader "
						+ "waits for one lease time, unless lock.leader.release-on-drain-timeout is set",
				this.role, this.term, inFlight, after.toMillis());
	}

	void ended(RevokeCause cause) {
		String reason = switch (cause) {
			case SHUTDOWN -> "this instance shuts down";
			case TENURE -> "it has led for lock.leader.max-tenure";
			case PREEMPTED -> "another instance has a higher priority or leads fewer roles";
			case UNHEALTHY -> "the application is not ready";
			default -> "it was told to, or a listener has failed";
		};
		line(logger.atInfo(), cause).log("Stepped down from role '{}' in term {}, because {}", this.role, this.term,
				reason);
	}

	/** Blames the breakdown of the engine, if there is one. */
	void lost(RevokeCause cause, @Nullable String breakdown) {
		String usual = (cause == RevokeCause.QUORUM_LOST)
				? "the store did not confirm its lease in time. Check the store"
				: "this process was paused until its lease had expired. Look for long garbage "
						+ "collections, or raise lock.leader.lease-time. A breakpoint has the same effect";
		line(logger.atWarn(), cause).log("Lost role '{}' in term {}: {}", this.role, this.term,
				(breakdown != null) ? breakdown : usual);
	}

	void lostInTest(RevokeCause cause) {
		line(logger.atInfo(), cause).log("Lost role '{}' in term {}, because a test has taken it away", this.role,
				this.term);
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
