package io.quorumlock.spring.observation;

import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation.Context;
import io.micrometer.observation.Observation.Event;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.docs.ObservationDocumentation;

/**
 * Documents the Micrometer observation of annotated methods, with its key-values and
 * events.
 * <p>
 * With Micrometer Tracing, each observation is a span. The span begins before the lock is
 * acquired and ends after it is released, also if the method returns a
 * {@code CompletableFuture}, a {@code Mono} or a {@code Flux}. If the caller's
 * transaction keeps the lock, the span ends with the call instead. A nested call that
 * shares the lease of its caller has no span of its own, and neither has a call that a
 * follower skips.
 * <p>
 * An exception of the method is recorded as the error of the span. Failing to get a lock
 * that somebody else holds is not an error.
 * <p>
 * The span is a child of the caller's span, and the parent of the spans that the method
 * creates. That holds on the same thread, and through the context of a {@code Mono}, a
 * {@code Flux} or a suspending function, where Micrometer's
 * {@code ObservationThreadLocalAccessor} carries it.
 * <p>
 * The observations create no meters in addition to those of the library. To change their
 * names or keys, define a {@link LockObservationConvention} bean, which can extend
 * {@link DefaultLockObservationConvention}.
 */
public enum LockObservation implements ObservationDocumentation {

	/**
	 * A call of a {@code @DistributedLock} or {@code @LeaderOnly} method. The observation
	 * starts when the call asks for its lock or, on a leader, when it has its work lease.
	 * It ends when the method, or the future or publisher that it returned, has ended.
	 */
	METHOD;

	/** The name of the observation. */
	public static final String NAME = "lock.method";

	@Override
	public String getName() {
		return NAME;
	}

	@Override
	public Class<? extends ObservationConvention<? extends Context>> getDefaultConvention() {
		return DefaultLockObservationConvention.class;
	}

	@Override
	public KeyName[] getLowCardinalityKeyNames() {
		return LowCardinality.values();
	}

	@Override
	public KeyName[] getHighCardinalityKeyNames() {
		return HighCardinality.values();
	}

	@Override
	public Event[] getEvents() {
		return LockEvent.values();
	}

	@Override
	public String getPrefix() {
		return "lock";
	}

	/**
	 * The keys that have few distinct values, and are therefore suitable as metric tags.
	 */
	public enum LowCardinality implements KeyName {

		/**
		 * The type of the lease: {@code lock}, or {@code role} for a {@code @LeaderOnly}
		 * method.
		 */
		TYPE("lock.type"),
		/** The name of the lock without its keys, or the name of the role. */
		NAME("lock.name"),
		/** The scope of the lock: {@code application} or {@code global}. */
		SCOPE("lock.scope"),
		/**
		 * The {@link LockObservationContext.Outcome} in lower case; {@code none} until it
		 * is known.
		 */
		OUTCOME("lock.outcome");

		private final String key;

		LowCardinality(String key) {
			this.key = key;
		}

		@Override
		public String asString() {
			return this.key;
		}

	}

	/**
	 * The keys that have many distinct values, and therefore appear only on spans.
	 */
	public enum HighCardinality implements KeyName {

		/**
		 * The keys of the lock, separated by commas. It is absent if the lock has no key.
		 */
		KEY("lock.key"),
		/** The fencing token, or the term of a leader, once the lease is acquired. */
		TOKEN("lock.token"),
		/** How long the call waited for the lease, in milliseconds. */
		WAIT("lock.wait");

		private final String key;

		HighCardinality(String key) {
			this.key = key;
		}

		@Override
		public String asString() {
			return this.key;
		}

		@Override
		public boolean isRequired() {
			return false;
		}

	}

	/**
	 * The events that can occur during a call.
	 */
	public enum LockEvent implements Event {

		/** The call has acquired its lease. */
		ACQUIRED("acquired"),
		/** The lease is lost while the method still runs. */
		LOST("lost");

		private final String name;

		LockEvent(String name) {
			this.name = name;
		}

		@Override
		public String getName() {
			return this.name;
		}

	}

}
