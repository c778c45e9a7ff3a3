package io.quorumlock.spring.autoconfigure.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.quorumlock.LockOrderPolicy;
import io.quorumlock.election.term.OnGrantedFailure;
import io.quorumlock.redis.nodeset.NodeSetConflict;
import io.quorumlock.spring.lock.advice.LockMode;
import io.quorumlock.spring.transaction.WithinTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for locks and leader election.
 *
 * @param enabled Whether to enable locks and leader election. If disabled, annotated
 * methods and the blocks of LockTemplate run without a lock on every instance, so disable
 * it only where a single instance runs, such as in local development.
 * @param nodes Where the locks are kept. The value 'datasource' stands for the
 * application's relational database, and 'mongodb' for its MongoDB. A URI such as
 * 'redis://host:6379' or 'mongodb://host/database' names another server. URIs such as
 * 'etcd://host:2379' name the members of one etcd cluster, which has one vote. Write
 * 'portable-jdbc' for a database without a dialect, and 'bean:' with the name of a
 * LockStore bean for a store of your own. If you list several independent servers, a
 * majority of them must grant each lock. If not set, the library uses 'lock.jdbc.url' or
 * a store that the application already has, and names its choice in the log at startup.
 * @param startupCheck What to do if the store cannot grant locks when the application
 * starts, for example because it is down. Unless the value is 'none', missing tables or
 * missing grants on them stop the application in any case.
 * @param quorum Number of the servers in 'lock.nodes' that must grant a lock. It must be
 * at least a majority. You usually set it only while you add or remove servers. If not
 * set, it is a majority of the servers.
 * @param namespace Name that separates the locks of this application from those of other
 * applications in the same store. Give several applications the same namespace to let
 * them share locks. If not set, it is 'spring.application.name', or 'application' if the
 * application has no name.
 * @param instanceId Name of this instance in logs, endpoints and events. If not set, it
 * is the host name followed by a few random characters.
 * @param leaseTime How long a lock stays taken after its holder has crashed. It does not
 * limit how long a method may run, because the library renews the lock every third of
 * this time. A shorter time frees locks sooner, and a longer time tolerates longer pauses
 * and outages.
 * @param waitTime How long a call waits for a lock that is taken before it gives up. An
 * annotation or an entry under 'lock.locks' can override it.
 * @param maxHold Longest time for which a lock is held. After this time, the lock is
 * given up even if its method is still running. Set it so that a method that hangs cannot
 * block others forever. If not set, there is no limit.
 * @param storeTimeout How long a call without a wait time waits for a slow store. Once
 * the store has been silent for this long, such calls fail at once. Lower it if callers
 * should rather fail than wait. If not set, it is 5 s, or 0 if you set
 * 'lock.node-timeout'. In observe mode, it is always 0. With 0, a call waits no longer
 * than 'lock.node-timeout' for an answer.
 * @param nodeTimeout Longest time to wait for one of several servers when the other
 * servers can grant the lock without it. Raise it if the servers are far away. If not
 * set, it is 50 ms, or 1 s unless all servers are Redis servers. If you set it, also set
 * 'lock.store-timeout'. Otherwise, this limit applies to every answer, even from a single
 * server.
 * @param minNodeTimeout Lower limit of the timeout for one server. The library adapts the
 * timeout of each server to its measured latency, between this value and
 * 'lock.node-timeout'. If not set, it is a fifth of 'lock.node-timeout'.
 * @param restartGuard Longest time for which a store grants no new locks after it may
 * have lost data, for example in a restart of Redis. During this quarantine, the locks
 * that it has forgotten expire. The value must be at least the longest lease time in use,
 * so raise it if an annotation has a longer lease time than the properties. If not set,
 * it is the longest lease time in the properties, such as 'lock.lease-time'. Use 0 only
 * on your laptop and in tests, because a held lock can then be granted a second time.
 * @param rollCall Whether a quarantine of Redis or PostgreSQL ends after about two
 * seconds, once all instances have registered their locks again. That needs at least two
 * instances. In return, after all of them were killed, a new instance has leases of two
 * seconds for up to 30 seconds. An instance with this setting off disables the roll call
 * for all instances of the store, and causes one quarantine if they were using it.
 * @param maxClockSkew How far the clock of this instance may be ahead of the store's
 * clock. Beyond this limit, the store refuses to grant locks to the instance. Prefer
 * correcting the clock to raising the limit.
 * @param nodeSetConflict What to do if another instance uses such different servers for
 * its locks that both instances could acquire the same lock. This can happen when
 * 'lock.nodes' is changed in too large a step.
 * @param advisorOrder Order of the AOP advice that acquires the lock. Advice with a lower
 * order runs first. By default, the lock is acquired before a transaction begins and
 * released after it ends, because transactions have the order 2147483647. Change it to
 * place the lock before or after other advice.
 * @param transaction What to do if a locked method is called while the caller's
 * transaction is already open.
 * @param fenceTransactions Whether to roll back a transaction under a lock if a later
 * holder of the same lock has already begun a transaction. This protects your data from
 * an instance that has lost its lock without noticing. Fencing needs the table or
 * collection 'lock_fence' in each database that it protects. Set it to 'true' to protect
 * all databases, including MongoDB, wherever the locks are kept. If not set, the library
 * fences only the transactions of the application's DataSource, and only if the locks are
 * kept in that DataSource.
 * @param fenceWaitTime How long a fenced transaction waits for an open transaction of a
 * former holder, such as a frozen instance, before the call fails. It is rounded up to
 * whole seconds, and is at least 1 s. If not set, it is 30 s, or the wait time of the
 * call if that is longer.
 * @param confirmRelease Whether a locked method waits for the store to confirm the
 * release before it returns. Enable it if another instance must find the lock free right
 * after the method has returned. Otherwise, a call that does not wait for the lock may
 * still find it taken for a moment.
 * @param formerArrayKeys Whether a call whose key is a byte or char array also locks one
 * element of the array, so that it excludes instances with version 0.3 or earlier of this
 * library. Disable it once no such instance can start any more, because it limits how
 * many arrays can be locked at the same time.
 * @param mode Whether locks are enforced or only observed. Use 'observe' to find out
 * which calls would be blocked before you introduce locks into an application.
 * @param policy Limits on which locks the application may take, and for how long.
 * @param locks Settings for individual locks, by lock name. They override the attributes
 * of the annotation, and the requests that are passed to LockTemplate.
 * @param clockDrift Safety margin for clocks that run at different rates.
 * @param retry Pauses between the attempts to acquire a lock that is taken.
 * @param audit Where audit events are kept.
 * @param leader Settings for leader election.
 * @param shedlock Settings for migrating from ShedLock.
 */
@ConfigurationProperties("lock")
public record LockProperties(@DefaultValue("true") boolean enabled, @Nullable List<String> nodes,
		@DefaultValue("warn") StartupCheck startupCheck, @Nullable Integer quorum, @Nullable String namespace,
		@Nullable String instanceId, @DefaultValue("30s") Duration leaseTime, @DefaultValue("5s") Duration waitTime,
		@Nullable Duration maxHold, @Nullable Duration storeTimeout, @Nullable Duration nodeTimeout,
		@Nullable Duration minNodeTimeout, @Nullable Duration restartGuard, @DefaultValue("true") boolean rollCall,
		@DefaultValue("1h") Duration maxClockSkew, @DefaultValue("refuse") NodeSetConflict nodeSetConflict,
		@DefaultValue("2147483547") int advisorOrder, @DefaultValue("defer") WithinTransaction transaction,
		@Nullable Boolean fenceTransactions, @Nullable Duration fenceWaitTime,
		@DefaultValue("false") boolean confirmRelease, @DefaultValue("true") boolean formerArrayKeys,
		@DefaultValue("enforce") LockMode mode, @DefaultValue Policy policy, @DefaultValue Map<String, Lock> locks,
		@DefaultValue ClockDrift clockDrift, @DefaultValue Retry retry, @DefaultValue Audit audit,
		@DefaultValue Leader leader, @DefaultValue Shedlock shedlock) {

	/**
	 * The default of {@code lock.advisor-order}, which places the lock just outside of
	 * transactions.
	 */
	public static final int DEFAULT_ADVISOR_ORDER = Integer.MAX_VALUE - 100;

	/**
	 * Spring asks for the hash code of each bean at startup, and the generated method
	 * would make the JVM create classes for all components.
	 */
	@Override
	@SuppressWarnings("checkstyle:EqualsHashCode") // The record generates equals()
	public int hashCode() {
		return Objects.hashCode(this.namespace);
	}

	/** Leaves out the servers, whose URIs may contain passwords. */
	@Override
	public String toString() {
		return "LockProperties[namespace=" + this.namespace + ", instanceId=" + this.instanceId + ", leaseTime="
				+ this.leaseTime + "]";
	}

	/**
	 * Settings for migrating from ShedLock.
	 *
	 * @param also Whether each ShedLock lock, of an annotation or in code, is taken both
	 * from this library and from the application's own LockProvider. Enable it during a
	 * migration, while instances without this library are still running. Requires the
	 * module 'lock-shedlock'.
	 */
	public record Shedlock(@DefaultValue("false") boolean also) {
	}

	/**
	 * Limits on which locks the application may take, and for how long. A violation in a
	 * property or an annotation is reported at startup, and a violation in a call of the
	 * lock manager is reported by that call.
	 *
	 * @param maxLeaseTime Longest lease time that any lock or role may have. If not set,
	 * there is no limit.
	 * @param maxWaitTime Longest wait time that any call may have. If not set, there is
	 * no limit.
	 * @param names Lock names that the application may use. An asterisk stands for any
	 * characters, as in 'report-*'. If empty, all names are allowed.
	 * @param refuseUndeclared Whether to refuse lock names that appear neither in an
	 * annotation nor under 'lock.locks'. Enable it to catch misspelled or generated names
	 * in calls of the LockManager.
	 * @param order What happens to a call that takes locks in the opposite order to an
	 * earlier call, which can deadlock. In observe mode, 'refuse' only warns.
	 */
	public record Policy(@Nullable Duration maxLeaseTime, @Nullable Duration maxWaitTime,
			@DefaultValue List<String> names, @DefaultValue("false") boolean refuseUndeclared,
			@DefaultValue("warn") LockOrderPolicy order) {

		/** Creates the settings. */
		@ConstructorBinding
		public Policy {
		}

		/** Creates settings that only warn about the order of locks. */
		public Policy(@Nullable Duration maxLeaseTime, @Nullable Duration maxWaitTime, List<String> names,
				boolean refuseUndeclared) {
			this(maxLeaseTime, maxWaitTime, names, refuseUndeclared, LockOrderPolicy.WARN);
		}

	}

	/**
	 * Settings for the locks with one name. A setting that is left out is taken from the
	 * annotation.
	 *
	 * @param leaseTime How long the lock stays taken after its holder has crashed.
	 * @param waitTime How long a call waits for the lock if it is taken.
	 * @param maxHold Longest time for which the lock is held. After this time, the lock
	 * is given up even if its method is still running.
	 * @param minHold Shortest time for which the lock stays taken, even if its method
	 * returns sooner.
	 * @param retain How long an instance keeps the lock after a release, so that its next
	 * caller gets the lock without asking the store. Set it for a lock that one instance
	 * takes very often. The instance gives the lock up at once if another instance waits
	 * for it. If not set, each release gives the lock back to the store.
	 * @param refreshEntities Whether this lock refreshes the JPA entities that the caller
	 * has read before it. Either value ends the warning that a refresh has changed an
	 * entity. If not set, 'lock.refresh-entities' applies.
	 * @param transaction What happens if this lock is taken within a running transaction.
	 * Choose 'immediate' only if every use of this name commits its own transaction
	 * inside the lock. If not set, 'lock.transaction' applies.
	 */
	public record Lock(@Nullable Duration leaseTime, @Nullable Duration waitTime, @Nullable Duration maxHold,
			@Nullable Duration minHold, @Nullable Duration retain, @Nullable Boolean refreshEntities,
			@Nullable WithinTransaction transaction) {

		/** Creates the settings. */
		@ConstructorBinding
		public Lock {
		}

		/** Creates settings that consist only of durations. */
		public Lock(@Nullable Duration leaseTime, @Nullable Duration waitTime, @Nullable Duration maxHold,
				@Nullable Duration minHold, @Nullable Duration retain) {
			this(leaseTime, waitTime, maxHold, minHold, retain, null, null);
		}

	}

	/**
	 * The safety margin for clocks that run at different rates.
	 *
	 * @param ratio Share of the lease time by which the clocks of an instance and of the
	 * store may drift apart, from 0 to 0.5. A holder treats its lock as expired that much
	 * earlier. Raise it if your clocks run at noticeably different rates.
	 * @param fixed Fixed time that is added to the margin of 'lock.clock-drift.ratio', to
	 * allow for the resolution of the clocks.
	 */
	public record ClockDrift(@DefaultValue("0.01") double ratio, @DefaultValue("2ms") Duration fixed) {

	}

	/**
	 * The pauses between the attempts to acquire a lock, which grow exponentially and
	 * have a random part.
	 *
	 * @param initialInterval Pause after the first failed attempt to acquire a lock.
	 * @param multiplier Factor by which the pause grows after each further failed
	 * attempt.
	 * @param jitter Share of each pause that is random, from 0 to 1. It keeps waiting
	 * instances from trying again at the same moment.
	 * @param maxInterval Longest pause between two attempts to acquire a lock.
	 */
	public record Retry(@DefaultValue("10ms") Duration initialInterval, @DefaultValue("2") double multiplier,
			@DefaultValue("0.5") double jitter, @DefaultValue("500ms") Duration maxInterval) {

	}

	/**
	 * Where audit events are kept.
	 *
	 * @param type Where to keep the audit events of locks if the application defines no
	 * AuditEventRepository. Requires Spring Boot Actuator.
	 * @param file File to which audit events are written if 'lock.audit.type' is 'file'.
	 * Each process needs its own file. If not set, the application fails to start when
	 * 'lock.audit.type' is 'file'.
	 * @param stream Key of the Redis stream to which audit events are written if
	 * 'lock.audit.type' is 'redis'.
	 * @param maxRecords Number of audit events to keep. Older events are removed.
	 * @param maxAge How long to keep audit events. It has no effect if 'lock.audit.type'
	 * is 'memory'.
	 */
	public record Audit(@DefaultValue("none") Type type, @Nullable Path file, @DefaultValue("lock-audit") String stream,
			@DefaultValue("1000") int maxRecords, @DefaultValue("30d") Duration maxAge) {

		/** The kind of repository that the library creates for audit events. */
		public enum Type {

			/** Creates no repository. The application may define its own. */
			NONE,

			/** Keeps the events in memory until the process ends. */
			MEMORY,

			/** Keeps the events in a file. */
			FILE,

			/** Keeps the events in a Redis stream. */
			REDIS

		}

	}

	/**
	 * Settings for leader election, which are the defaults for all roles.
	 *
	 * @param enabled Whether this instance automatically campaigns for the roles of its
	 * annotated methods and listener containers. Disable it on instances that should stay
	 * followers. It does not affect your own calls of 'LeaderElection.campaign', through
	 * which the instance can still become the leader.
	 * @param leaseTime How long a role stays taken after its leader has crashed, so that
	 * no other instance can lead. Lower it for a faster failover. If not set, it is
	 * 'lock.lease-time'.
	 * @param retryInterval Longest pause before a follower asks the store again whether
	 * the role is free. If not set, it is 1 s, or 5 s unless all servers are Redis
	 * servers.
	 * @param drainTimeout How long a leader that gives up its role waits for work that is
	 * still running. Keep it shorter than 'spring.lifecycle.timeout-per-shutdown-phase'.
	 * @param releaseOnDrainTimeout Whether a leader releases its role after the drain
	 * timeout even if work is still running. The next leader then starts sooner, but may
	 * overlap with that work. If disabled, the role stays taken until its lease expires.
	 * @param cooldown How long an instance waits before it campaigns again for a role
	 * that it has given up, so that another instance can take over. The time counts from
	 * when the role is free.
	 * @param standBack How long a candidate for a free role lets other candidates go
	 * first, for each role that it already leads. This spreads the roles over the
	 * instances. A candidate waits longer if another candidate has a higher priority.
	 * @param priority Priority of this instance in elections. A leader hands its role
	 * over to a candidate with a higher priority. Raise it on the instances that should
	 * lead whenever they are available.
	 * @param minTenure How long a leader keeps its role before it hands the role over to
	 * a candidate that has a higher priority or leads fewer roles.
	 * @param maxTenure Time after which a leader hands its role over to any other
	 * candidate. Set it to let the instances take turns. If not set, there is no limit.
	 * @param warmUp Whether an elected instance starts to lead only after its listeners
	 * for the LeadershipGranted event have returned. Enable it if a leader has to load
	 * state before it works.
	 * @param onGrantedFailure What to do if a listener for the LeadershipGranted event
	 * throws an exception.
	 * @param stepDownWhenUnready How long the readiness state of an instance must be
	 * 'REFUSING_TRAFFIC' before the instance gives up its roles. It campaigns again after
	 * it has accepted traffic for the same time. Set it to 0 to keep the roles regardless
	 * of readiness.
	 * @param roles Settings for individual roles, by role name. They override the
	 * settings for all roles.
	 */
	public record Leader(@DefaultValue("true") boolean enabled, @Nullable Duration leaseTime,
			@Nullable Duration retryInterval, @DefaultValue("20s") Duration drainTimeout,
			@DefaultValue("false") boolean releaseOnDrainTimeout, @DefaultValue("1s") Duration cooldown,
			@DefaultValue("50ms") Duration standBack, @DefaultValue("0") int priority,
			@DefaultValue("30s") Duration minTenure, @Nullable Duration maxTenure,
			@DefaultValue("false") boolean warmUp, @DefaultValue("log") OnGrantedFailure onGrantedFailure,
			@DefaultValue("10s") Duration stepDownWhenUnready, @DefaultValue Map<String, Role> roles) {

	}

	/**
	 * Settings for one role. A setting that is left out is taken from
	 * {@code lock.leader}.
	 *
	 * @param leaseTime How long the role stays taken after its leader has crashed.
	 * @param retryInterval Longest pause before a follower asks the store again whether
	 * the role is free.
	 * @param drainTimeout How long a leader that gives up the role waits for work that is
	 * still running.
	 * @param releaseOnDrainTimeout Whether to release the role after the drain timeout
	 * even if work is still running.
	 * @param cooldown How long an instance that has given up the role waits before it
	 * campaigns again, counted from when the role is free.
	 * @param standBack How long a candidate lets other candidates go first, for each role
	 * that it already leads.
	 * @param priority Priority of this instance for the role. A leader hands the role
	 * over to a candidate with a higher priority.
	 * @param minTenure How long a leader keeps the role before it hands the role over to
	 * a candidate that has a higher priority or leads fewer roles.
	 * @param maxTenure Time after which a leader hands the role over to any other
	 * candidate.
	 * @param warmUp Whether an elected instance starts to lead only after its listeners
	 * for the LeadershipGranted event have returned.
	 * @param onGrantedFailure What to do if a listener for the LeadershipGranted event
	 * throws an exception.
	 */
	public record Role(@Nullable Duration leaseTime, @Nullable Duration retryInterval, @Nullable Duration drainTimeout,
			@Nullable Boolean releaseOnDrainTimeout, @Nullable Duration cooldown, @Nullable Duration standBack,
			@Nullable Integer priority, @Nullable Duration minTenure, @Nullable Duration maxTenure,
			@Nullable Boolean warmUp, @Nullable OnGrantedFailure onGrantedFailure) {

		/**
		 * A role without settings of its own.
		 */
		static final Role UNSET = new Role(null, null, null, null, null, null, null, null, null, null, null);

	}

}
