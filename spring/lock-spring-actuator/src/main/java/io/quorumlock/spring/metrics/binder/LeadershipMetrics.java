package io.quorumlock.spring.metrics.binder;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.Leader;
import io.quorumlock.election.LeaderChanged;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.LeadershipRevoking;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.RoleStatus;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.spring.metrics.LockMeters.Tag;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;

/**
 * Records the meters of roles that {@link LockMeters} describes. The meters of a role
 * exist only if this instance campaigns for it. They are created when the application is
 * ready, or at the role's first event.
 */
public final class LeadershipMetrics {

	private static final String GRANTED = "granted";

	private static final String REVOKED = "revoked";

	private static final List<LockMeters> TIMERS = List.of(LockMeters.LEADER_EVENT_LAG, LockMeters.LEADER_DRAIN,
			LockMeters.LEADER_HANDOVER, LockMeters.LEADER_VACANCY);

	private final MeterRegistry registry;

	private final LeaderElection election;

	private final Supplier<Set<String>> roles;

	private final ToIntFunction<String> stoppedContainers;

	private final Ticker ticker;

	private final Map<String, Departure> departures = new ConcurrentHashMap<>();

	public LeadershipMetrics(MeterRegistry registry, LeaderElection election, Supplier<Set<String>> roles,
			ToIntFunction<String> stoppedContainers, Ticker ticker) {
		this.registry = registry;
		this.election = election;
		this.roles = roles;
		this.stoppedContainers = stoppedContainers;
		this.ticker = ticker;
	}

	/**
	 * Creates the meters of all roles, as a role that no instance can lead may never have
	 * an event.
	 */
	@EventListener(ApplicationReadyEvent.class)
	public void onReady() {
		this.roles.get().forEach((role) -> this.departures.computeIfAbsent(role, this::register));
	}

	/**
	 * Records an event. The events of a role arrive one at a time, on that role's thread.
	 */
	@EventListener
	public void onEvent(LeadershipEvent event) {
		String role = event.role();
		if (!this.departures.containsKey(role) && !this.election.leadership(role).status().campaigning()) {
			// This instance only watches the role, for example because an operator looked
			// it up. Without meters, a role that is no longer used cannot be reported as
			// having no leader
			return;
		}
		Departure departure = this.departures.computeIfAbsent(role, this::register);
		Instant now = this.ticker.now();
		record(LockMeters.LEADER_EVENT_LAG, role, event.timestamp(), now);
		if (event instanceof LeadershipGranted granted) {
			transition(role, GRANTED, granted.cause()).increment();
		}
		else if (event instanceof LeadershipRevoking) {
			this.departures.put(role, new Departure(event.timestamp(), null));
		}
		else if (event instanceof LeadershipRevoked revoked) {
			transition(role, REVOKED, revoked.cause()).increment();
			record(LockMeters.LEADER_DRAIN, role, departure.began(), event.timestamp());
			this.departures.put(role, new Departure(departure.began(), event.timestamp()));
		}
		else if (event instanceof LeaderChanged) {
			record(LockMeters.LEADER_HANDOVER, role, departure.began(), event.timestamp());
			record(LockMeters.LEADER_VACANCY, role, departure.ended(), event.timestamp());
			this.departures.put(role, Departure.NONE);
		}
	}

	private Counter transition(String role, String transition, Enum<?> cause) {
		return Counter.builder(LockMeters.LEADER_TRANSITIONS.getName())
			.tags(tags(role).and(Tag.TRANSITION.asString(), transition)
				.and(Tag.CAUSE.asString(), LockMeters.value(cause)))
			.register(this.registry);
	}

	private Timer timer(LockMeters meter, String role) {
		return Timer.builder(meter.getName()).tags(tags(role)).register(this.registry);
	}

	private void record(LockMeters meter, String role, @Nullable Instant from, Instant to) {
		if (from != null) {
			Duration time = Duration.between(from, to);
			timer(meter, role).record(time.isNegative() ? Duration.ZERO : time);
		}
	}

	private Departure register(String role) {
		gauge(LockMeters.LEADER_STATUS, role, (status) -> status.state().isLeading() ? 1 : 0);
		gauge(LockMeters.LEADER_TERM, role, (status) -> (status.leader() != null) ? status.leader().term() : 0);
		gauge(LockMeters.LEADER_KNOWN, role, (status) -> isKnown(status.leader()) ? 1 : 0);
		gauge(LockMeters.LEADER_IN_FLIGHT, role, RoleStatus::inFlight);
		gauge(LockMeters.LEADER_CONTAINERS_STOPPED, role, (status) -> this.stoppedContainers.applyAsInt(role));
		TimeGauge
			.builder(LockMeters.LEADER_TRUST.getName(), this.election, TimeUnit.NANOSECONDS,
					(source) -> source.leadership(role).status().trustRemaining().toNanos())
			.tags(tags(role))
			.register(this.registry);
		// Register all series now. A monitoring system would not see an increase in a
		// counter that the first loss creates
		for (GrantCause cause : GrantCause.values()) {
			transition(role, GRANTED, cause);
		}
		for (RevokeCause cause : RevokeCause.values()) {
			transition(role, REVOKED, cause);
		}
		TIMERS.forEach((meter) -> timer(meter, role));
		return Departure.NONE;
	}

	private static boolean isKnown(@Nullable Leader leader) {
		return leader != null && !leader.stale();
	}

	private void gauge(LockMeters meter, String role, ToDoubleFunction<RoleStatus> value) {
		Gauge.builder(meter.getName(), this.election, (source) -> value.applyAsDouble(source.leadership(role).status()))
			.tags(tags(role))
			.register(this.registry);
	}

	private static Tags tags(String role) {
		return Tags.of(Tag.ROLE.asString(), role);
	}

	/**
	 * When this instance last gave up a role. It is kept until the next leader is seen,
	 * to time the hand-over.
	 *
	 * @param began when the instance began to step down, or {@code null} if it lost the
	 * role
	 * @param ended when it stopped being the leader, or {@code null} if it still leads
	 */
	private record Departure(@Nullable Instant began, @Nullable Instant ended) {

		static final Departure NONE = new Departure(null, null);

	}

}
