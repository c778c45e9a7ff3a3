package io.quorumlock.spring.event;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.LossCause;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.event.ForcedReleaseRequested;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LeaseEvent.Reason;
import io.quorumlock.event.LeaseEvent.Source;
import io.quorumlock.event.LockEvent;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.schedule.run.JobCommand;
import org.slf4j.Logger;

import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes an audit event whenever the state of a lock, a role or a node changes, and
 * for each command to a job. Attempts to acquire a lock and routine renewals are not
 * audited. Only the thread of the {@link LockEventPublisher} uses this class.
 */
public final class LockAuditor {

	private static final Logger logger = Loggers.get(LockAuditor.class);

	/**
	 * A renewal counts as late if less than this share of the lease time was left when it
	 * was confirmed.
	 */
	private static final double LATE = 1.0 / 3;

	private final ApplicationEventPublisher publisher;

	private final String principal;

	private boolean quorumLost;

	private long missed;

	private boolean failing;

	public LockAuditor(ApplicationEventPublisher publisher, String principal) {
		this.publisher = publisher;
		this.principal = principal;
	}

	/**
	 * Adds to the number of events that were not audited. That number is published before
	 * the next event.
	 */
	void missed(long events) {
		this.missed += events;
	}

	void onEvent(Instant time, LockEvent event) {
		quorum(time, event);
		if (event instanceof LeaseEvent.Acquired acquired) {
			lease(time, (acquired.source() == Source.HANDED_ON) ? "LOCK_HANDED_ON" : "LOCK_ACQUIRED", acquired.lock(),
					acquired.token().value(), "waited", millis(acquired.waited()));
		}
		else if (event instanceof LeaseEvent.Released released) {
			lease(time, "LOCK_RELEASED", released.lock(), released.token().value(), "held", millis(released.held()));
		}
		else if (event instanceof LeaseEvent.Lost lost) {
			lease(time, (lost.cause() == LossCause.FORCED) ? "LOCK_FORCED" : "LOCK_LOST", lost.lock(),
					lost.token().value(), "held", millis(lost.held()), "reason", lost.cause().phrase(lost.detail()));
		}
		else if (event instanceof ForcedReleaseRequested request) {
			lease(time, "LOCK_FORCE_REQUESTED", request.lock(), request.token().value(), "from", request.from(), "to",
					request.to());
		}
		else if (event instanceof NodeEvent node) {
			node(time, node);
		}
	}

	void onEvent(LeadershipEvent event) {
		if (event instanceof LeadershipGranted granted) {
			role("LEADERSHIP_GRANTED", event, granted.cause());
		}
		else if (event instanceof LeadershipRevoked revoked) {
			role("LEADERSHIP_REVOKED", event, revoked.cause());
		}
	}

	void onEvent(Instant time, JobCommand command) {
		if (command.until() != null) {
			publish(time, command.type().name(), "job", command.job(), "until", command.until().toString());
		}
		else {
			publish(time, command.type().name(), "job", command.job());
		}
	}

	private void quorum(Instant time, LockEvent event) {
		if (event instanceof LeaseEvent.Refused refused && refused.reason() == Reason.UNAVAILABLE && !this.quorumLost) {
			this.quorumLost = true;
			publish(time, "QUORUM_LOST", "lock", refused.lock().toString());
		}
		else if (event instanceof LeaseEvent.Acquired acquired && acquired.source() == Source.NODES
				&& this.quorumLost) {
			this.quorumLost = false;
			publish(time, "QUORUM_RESTORED", "lock", acquired.lock().toString());
		}
	}

	private void node(Instant time, NodeEvent event) {
		if (event instanceof NodeEvent.Renewed renewal
				&& renewal.margin().toNanos() < LATE * renewal.leaseTime().toNanos()) {
			publish(time, "NODE_RENEWED_LATE", "node", event.node(), "left", millis(renewal.margin()), "leaseTime",
					millis(renewal.leaseTime()));
		}
		else if (event instanceof NodeEvent.Restarted restarted) {
			publish(time, "NODE_QUARANTINED", "node", event.node(), "longest", millis(restarted.guard()));
		}
		else if (event instanceof NodeEvent.QuarantineEnded) {
			publish(time, "NODE_QUARANTINE_ENDED", "node", event.node());
		}
	}

	private void lease(Instant time, String type, LockName lock, long token, String... details) {
		Stream<String> lease = Stream.of("lock", lock.toString(), "token", Long.toString(token));
		publish(time, type, Stream.concat(lease, Stream.of(details)).toArray(String[]::new));
	}

	private void role(String type, LeadershipEvent event, Enum<?> cause) {
		publish(event.timestamp(), type, "role", event.role(), "term", String.valueOf(event.term()), "cause",
				cause.name());
	}

	private void publish(Instant time, String type, String... namesAndValues) {
		Map<String, Object> data = new LinkedHashMap<>();
		for (int i = 0; i < namesAndValues.length; i += 2) {
			data.put(namesAndValues[i], namesAndValues[i + 1]);
		}
		try {
			if (this.missed > 0) {
				this.publisher.publishEvent(new AuditApplicationEvent(time, this.principal, "LOCK_EVENTS_MISSED",
						Map.of("count", Long.toString(this.missed))));
				this.missed = 0;
			}
			this.publisher.publishEvent(new AuditApplicationEvent(time, this.principal, type, data));
			this.failing = false;
		}
		catch (RuntimeException | Error ex) {
			this.missed++;
			if (!this.failing) {
				// Log only the first failure in a row, because there may be hundreds of
				// events per second
				logger.error("Cannot write audit events of locks. Missing events are counted, and reported later. "
						+ "Check the audit repository, whose disk may be full or whose Redis may be down", ex);
			}
			this.failing = true;
		}
	}

	private static String millis(Duration duration) {
		return duration.toMillis() + " ms";
	}

}
