package io.quorumlock.spring.metrics;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import io.micrometer.common.docs.KeyName;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Meter.Type;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.docs.MeterDocumentation;

/**
 * Documents all meters of the library, with their tags. Tags contain lock names but never
 * keys, because keys come from data and can have any number of values.
 * <p>
 * In the names and descriptions, a <em>node</em> is one server of the store: the database
 * or a Redis server. It is never an instance of your application.
 */
@SuppressWarnings({ "BadImport", "ImmutableEnumChecker" })
public enum LockMeters implements MeterDocumentation {

	ACQUIRE("lock.acquire", "How long callers waited for a lock, by outcome", Type.TIMER, Tag.NAME, Tag.OUTCOME),

	HOLD("lock.hold", "How long locks were held, by outcome", Type.TIMER, Tag.NAME, Tag.OUTCOME),

	HELD("lock.held", "How many locks this instance holds now", Type.GAUGE, Tag.NAME),

	WAITING("lock.waiting", "How many callers of this instance wait for a lock now", Type.GAUGE, Tag.NAME),

	HAND_OFFS("lock.handoffs", "How often this instance handed a lock on, to its own callers or another instance",
			Type.COUNTER, Tag.NAME, Tag.TO),

	LOST("lock.lost", "How often a lease was lost", Type.COUNTER, Tag.NAME, Tag.CAUSE),

	TOKEN_RETRIES("lock.token.retries", "How often a request was repeated with a higher fencing token", Type.COUNTER,
			Tag.NAME),

	OBSERVED("lock.observed", "How often a lock would have blocked a call, in observe mode", Type.COUNTER, Tag.NAME,
			Tag.OUTCOME),

	RENEWALS("lock.renewals", "Renewals of this instance's leases, by outcome", Type.COUNTER, Tag.NODE, Tag.OUTCOME),

	RENEWAL_MARGIN("lock.renewal.margin", "How much time was left when a renewal was confirmed", Type.TIMER, Tag.NODE),

	RENEWAL_MARGIN_SHARE("lock.renewal.margin.share",
			"The share of the lease time that was left when the last renewal was confirmed", Type.GAUGE, Tag.NODE),

	WAKEUPS_LATE("lock.wakeups.late", "How late the thread that renews leases woke up, if 100 ms or more", Type.TIMER),

	NODE_CALLS("lock.node.calls", "Calls that a node answered in time, and how long they took", Type.TIMER, Tag.NODE),

	NODE_FAILURES("lock.node.failures", "Calls that a node did not answer in time, or that were not sent", Type.COUNTER,
			Tag.NODE, Tag.REASON),

	NODE_LATENCY("lock.node.latency", "How long the last answer of a node took", Type.GAUGE, Tag.NODE),

	NODE_USABLE("lock.node.usable", "1 while a node is connected and takes writes, else 0", Type.GAUGE, Tag.NODE),

	NODE_BREAKER("lock.node.breaker", "1 for the current state of a node's circuit breaker, else 0", Type.GAUGE,
			Tag.NODE, Tag.STATE),

	NODE_QUARANTINED("lock.node.quarantined", "1 while a node is quarantined, else 0", Type.GAUGE, Tag.NODE),

	NODE_RESTARTS("lock.node.restarts", "How often a node was restarted or emptied", Type.COUNTER, Tag.NODE),

	NODE_QUARANTINES("lock.node.quarantines", "How often a node stopped voting because it may have lost data",
			Type.COUNTER, Tag.NODE, Tag.CAUSE),

	CLOCK_AHEAD("lock.clock.ahead", "How often a node refused a grant, as this instance's clock is too far ahead",
			Type.COUNTER, Tag.NODE),

	NODES_VOTING("lock.nodes.voting", "How many nodes vote now, as far as this instance can tell", Type.GAUGE),

	NODES_QUORUM("lock.nodes.quorum", "How many votes a lease needs", Type.GAUGE),

	AUDIT_BROKEN("lock.audit.broken", "Tampered entries of the audit log, when it was last checked", Type.GAUGE),

	JOB_SUCCESS_AGE("lock.job.success.age", "Time since a scheduled method last succeeded on any instance", Type.GAUGE,
			Tag.JOB),

	JOB_PAUSED("lock.job.paused", "How long a scheduled method has been paused, 0 if it is not", Type.GAUGE, Tag.JOB),

	JOB_OVERDUE("lock.job.overdue", "How long a scheduled method has been late, 0 if it is not overdue", Type.GAUGE,
			Tag.JOB),

	JOB_FAILURES("lock.job.failures", "How many runs of a scheduled method have failed in a row, on any instance",
			Type.GAUGE, Tag.JOB),

	JOB_RUNS("lock.job.runs", "The runs of a scheduled method that ended on this instance, by outcome", Type.TIMER,
			Tag.JOB, Tag.OUTCOME),

	LEADER_STATUS("lock.leader.status", "1 if this instance leads a role, else 0", Type.GAUGE, Tag.ROLE),

	LEADER_TERM("lock.leader.term", "The latest known term of a role", Type.GAUGE, Tag.ROLE),

	LEADER_KNOWN("lock.leader.known", "1 if a leader of the role is known, else 0", Type.GAUGE, Tag.ROLE),

	LEADER_TRUST("lock.leader.trust", "How long this instance still leads if no renewal succeeds", Type.GAUGE,
			Tag.ROLE),

	LEADER_IN_FLIGHT("lock.leader.in.flight", "How many calls run on this instance as the leader", Type.GAUGE,
			Tag.ROLE),

	LEADER_CONTAINERS_STOPPED("lock.leader.containers.stopped",
			"How many listener containers do not consume although this instance leads their role", Type.GAUGE,
			Tag.ROLE),

	LEADER_TRANSITIONS("lock.leader.transitions", "How often this instance became the leader, or stopped " + "leading",
			Type.COUNTER, Tag.ROLE, Tag.TRANSITION, Tag.CAUSE),

	LEADER_VACANCY("lock.leader.vacancy", "Time from the end of this instance's term to the next leader", Type.TIMER,
			Tag.ROLE),

	LEADER_HANDOVER("lock.leader.handover", "Time from when this instance began to step down to the next leader",
			Type.TIMER, Tag.ROLE),

	LEADER_DRAIN("lock.leader.drain", "How long this instance waited for its work before it released a " + "role",
			Type.TIMER, Tag.ROLE),

	LEADER_EVENT_LAG("lock.leader.event.lag", "How long the events of a role took to reach listeners", Type.TIMER,
			Tag.ROLE),

	LEADER_SKIPPED("lock.leader.skipped", "Calls that were skipped because this instance is not the leader",
			Type.COUNTER, Tag.ROLE);

	private final String name;

	private final String description;

	private final Type type;

	private final KeyName[] tags;

	LockMeters(String name, String description, Type type, KeyName... tags) {
		this.name = name;
		this.description = description;
		this.type = type;
		this.tags = tags;
	}

	/**
	 * Returns the tag value for an enum constant.
	 */
	static String value(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns a filter that adds the descriptions to these meters, so that monitoring
	 * systems can show them.
	 * @return the filter, which must be added to a registry before the meters are
	 * registered
	 */
	public static MeterFilter descriptions() {
		Map<String, String> texts = Arrays.stream(values())
			.collect(Collectors.toMap(LockMeters::getName, (meter) -> meter.description));
		return new MeterFilter() {

			@Override
			public Meter.Id map(Meter.Id id) {
				String text = texts.get(id.getName());
				return (text != null) ? new Meter.Id(id.getName(), Tags.of(id.getTagsAsIterable()), id.getBaseUnit(),
						text, id.getType()) : id;
			}

		};
	}

	@Override
	public String getName() {
		return this.name;
	}

	@Override
	public Meter.Type getType() {
		return this.type;
	}

	@Override
	public KeyName[] getKeyNames() {
		return this.tags.clone();
	}

	/**
	 * The tags of the meters. Each tag has only a few distinct values.
	 */
	public enum Tag implements KeyName {

		/** The name of a lock, without its keys. */
		NAME,

		/** How an acquisition, a hold, a renewal or a run ended. */
		OUTCOME,

		/**
		 * Who received a lock that was handed on: a caller on the {@code same_instance},
		 * or {@code another} instance.
		 */
		TO,

		/** Why a lease was lost, a quarantine began or the leadership changed. */
		CAUSE,

		/** The name of a node, such as the host and port of a Redis server. */
		NODE,

		/** Why a call failed: {@code unanswered} or {@code skipped}. */
		REASON,

		/** The state of a circuit breaker. */
		STATE,

		/** The name of a role. */
		ROLE,

		/**
		 * The name of a job. Unless the job has an explicit name, this is its class and
		 * method.
		 */
		JOB,

		/** Whether the leadership was {@code granted} or {@code revoked}. */
		TRANSITION;

		@Override
		public String asString() {
			return value(this);
		}

	}

}
