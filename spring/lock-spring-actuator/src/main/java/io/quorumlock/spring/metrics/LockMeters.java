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
 * or a Redis server. It is never an instance of your application. The page "Meters" of
 * the manual is generated from these descriptions.
 */
@SuppressWarnings({ "BadImport", "ImmutableEnumChecker" })
public enum LockMeters implements MeterDocumentation {

	ACQUIRE("lock.acquire",
			"How long callers have waited for a lock. The outcome is 'acquired', 'contended', "
					+ "'unavailable', 'abandoned' or 'closed'.",
			Type.TIMER, Tag.NAME, Tag.OUTCOME),

	HOLD("lock.hold", "How long locks were held. The outcome is 'released' or 'lost'.", Type.TIMER, Tag.NAME,
			Tag.OUTCOME),

	HELD("lock.held", "How many locks this instance holds at the moment. Each reader of a read-write lock counts.",
			Type.GAUGE, Tag.NAME),

	WAITING("lock.waiting", "How many callers on this instance are waiting for a lock.", Type.GAUGE, Tag.NAME),

	HAND_OFFS("lock.handoffs",
			"How often a lock went to a waiting caller. With 'same_instance', this instance passed the "
					+ "lock on without asking the store, or a reader joined its other readers. With 'another', it "
					+ "released the lock for another instance.",
			Type.COUNTER, Tag.NAME, Tag.TO),

	LOST("lock.lost", "How often a lock was lost, by cause.", Type.COUNTER, Tag.NAME, Tag.CAUSE),

	TOKEN_RETRIES("lock.token.retries",
			"How often a request to the store had to be repeated with a higher fencing token.", Type.COUNTER, Tag.NAME),

	OBSERVED("lock.observed", "How many calls would have been blocked, if 'lock.mode' is 'observe'.", Type.COUNTER,
			Tag.NAME, Tag.OUTCOME),

	RENEWALS("lock.renewals",
			"How often this instance has tried to renew its leases. The outcome is 'renewed', 'failed' or 'gone'.",
			Type.COUNTER, Tag.NODE, Tag.OUTCOME),

	RENEWAL_MARGIN("lock.renewal.margin", "How much of the lease time was left when a renewal was confirmed.",
			Type.TIMER, Tag.NODE),

	RENEWAL_MARGIN_SHARE("lock.renewal.margin.share",
			"The share of the lease time that was left when the last renewal was confirmed. Two thirds are normal.",
			Type.GAUGE, Tag.NODE),

	WAKEUPS_LATE("lock.wakeups.late",
			"Delays of 100 ms or more of the thread that renews leases. They point to pauses of the JVM.", Type.TIMER),

	NODE_CALLS("lock.node.calls", "How many calls the node has answered in time, and how long they took.", Type.TIMER,
			Tag.NODE),

	NODE_FAILURES("lock.node.failures",
			"How many calls the node did not answer in time ('unanswered'), or were not sent to it ('skipped').",
			Type.COUNTER, Tag.NODE, Tag.REASON),

	NODE_LATENCY("lock.node.latency", "How long the last answer of the node took.", Type.GAUGE, Tag.NODE),

	NODE_USABLE("lock.node.usable",
			"1 if the node is connected and accepts writes, and 0 otherwise. Full memory shows only after a call or "
					+ "a health check, and its repair within ten seconds.",
			Type.GAUGE, Tag.NODE),

	NODE_BREAKER("lock.node.breaker",
			"1 for the current state of the node's circuit breaker, and 0 for the other states. The state"
					+ " is 'closed', 'open' or 'half_open'.",
			Type.GAUGE, Tag.NODE, Tag.STATE),

	NODE_QUARANTINED("lock.node.quarantined",
			"1 while the node is quarantined or the instances use different servers for it, and 0 otherwise.",
			Type.GAUGE, Tag.NODE),

	NODE_IN_SYNC("lock.node.in.sync",
			"1 if the node of a Redis quorum is usable and in sync, and 0 otherwise. Other stores give it no value.",
			Type.GAUGE, Tag.NODE),

	NODE_RESTARTS("lock.node.restarts", "How often the node was quarantined, whatever the cause.", Type.COUNTER,
			Tag.NODE),

	NODE_QUARANTINES("lock.node.quarantines",
			"How often the node was quarantined because it may have lost data, by cause.", Type.COUNTER, Tag.NODE,
			Tag.CAUSE),

	CLOCK_AHEAD("lock.clock.ahead",
			"How often the node has refused a lock because the clock of this instance is too far ahead.", Type.COUNTER,
			Tag.NODE),

	NODES_VOTING("lock.nodes.voting", "How many nodes vote at the moment, as far as this instance can tell.",
			Type.GAUGE),

	NODES_QUORUM("lock.nodes.quorum", "How many votes a lease needs.", Type.GAUGE),

	INSTANCES_AGREE("lock.instances.agree",
			"1 if all instances use the same nodes and quorum, and 0 if they differ or a node is disconnected.",
			Type.GAUGE),

	CONFLICT("lock.conflict",
			"1 while locks may be held twice, because another instance uses another store or conflicting nodes.",
			Type.GAUGE),

	AUDIT_BROKEN("lock.audit.broken", "At how many places the audit log had been changed at the last check.",
			Type.GAUGE),

	JOB_SUCCESS_AGE("lock.job.success.age",
			"The time since the job last succeeded on any instance, as far as this instance knows.", Type.GAUGE,
			Tag.JOB),

	JOB_PAUSED("lock.job.paused", "For how long the job has been paused, or 0 if it is not paused.", Type.GAUGE,
			Tag.JOB),

	JOB_OVERDUE("lock.job.overdue", "How late the job is, or 0 if it is not overdue.", Type.GAUGE, Tag.JOB),

	JOB_FAILURES("lock.job.failures",
			"How many runs in a row have failed or were cut short, on any instance. The count stops at "
					+ "20, and a success resets it.",
			Type.GAUGE, Tag.JOB),

	JOB_RUNS("lock.job.runs",
			"The number and the duration of the runs that have ended on this instance. The outcome is "
					+ "'succeeded', 'failed', 'cut_short', 'skipped' or, under ShedLock's annotation, 'ended'.",
			Type.TIMER, Tag.JOB, Tag.OUTCOME),

	LEADER_STATUS("lock.leader.status", "1 if this instance leads the role, and 0 otherwise.", Type.GAUGE, Tag.ROLE),

	LEADER_TERM("lock.leader.term", "The number of the latest term that this instance knows of.", Type.GAUGE, Tag.ROLE),

	LEADER_KNOWN("lock.leader.known", "1 if this instance knows of a leader, and 0 otherwise.", Type.GAUGE, Tag.ROLE),

	LEADER_TRUST("lock.leader.trust", "For how long this instance would still lead if no further renewal succeeded.",
			Type.GAUGE, Tag.ROLE),

	LEADER_IN_FLIGHT("lock.leader.in.flight", "How many tasks this instance is running as the leader.", Type.GAUGE,
			Tag.ROLE),

	LEADER_CONTAINERS_STOPPED("lock.leader.containers.stopped",
			"How many listener containers have stopped although this instance leads.", Type.GAUGE, Tag.ROLE),

	LEADER_TRANSITIONS("lock.leader.transitions",
			"How often this instance became the leader or stopped leading. The tag 'transition' is "
					+ "'granted' or 'revoked', and the tag 'cause' says why.",
			Type.COUNTER, Tag.ROLE, Tag.TRANSITION, Tag.CAUSE),

	LEADER_VACANCY("lock.leader.vacancy",
			"The time from the end of this instance's term until there was a next leader.", Type.TIMER, Tag.ROLE),

	LEADER_HANDOVER("lock.leader.handover",
			"The time from when this instance began to step down until there was a next leader.", Type.TIMER, Tag.ROLE),

	LEADER_DRAIN("lock.leader.drain", "How long this instance waited for its running work when it stepped down.",
			Type.TIMER, Tag.ROLE),

	LEADER_EVENT_LAG("lock.leader.event.lag", "How late the events of the role were delivered to listeners.",
			Type.TIMER, Tag.ROLE),

	LEADER_SKIPPED("lock.leader.skipped", "How many calls were skipped because this instance was not the leader.",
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
	 * Returns the tag value for an enum constant. This method is internal and may change
	 * in any version.
	 * @param constant the constant
	 * @return its name in lower case
	 * @hidden
	 */
	public static String value(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns a filter that adds the descriptions to these meters, so that monitoring
	 * systems can show them. This method is internal and may change in any version.
	 * @return the filter, which must be added to a registry before the meters are
	 * registered
	 * @hidden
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
