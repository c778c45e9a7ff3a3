package io.quorumlock.spring.actuate.health;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.election.Leader;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.RoleStatus;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.spring.actuate.health.HealthReport.Status;
import io.quorumlock.spring.leader.StoppedContainer;

/**
 * The check behind the {@code leadership} health indicator. It reports {@code DOWN} if
 * this instance's campaign for a role has ended or is stuck, or if an error has stopped a
 * listener container of the leader. Being a follower is healthy.
 */
public record LeadershipHealthIndicator(LeaderElection election, Supplier<Set<String>> campaigns,
		Function<String, RoleSettings> settings,
		Function<String, List<StoppedContainer>> containers) implements Callable<HealthReport> {

	private static final Duration MIN_TIMEOUT = Duration.ofMinutes(1);

	@Override
	public HealthReport call() {
		Set<String> campaigns = this.campaigns.get();
		Set<String> known = new TreeSet<>(this.election.roles());
		known.addAll(campaigns);
		Map<String, Object> roles = new TreeMap<>();
		Status all = Status.UP;
		for (String role : known) {
			RoleStatus status = this.election.leadership(role).status();
			List<StoppedContainer> stopped = this.containers.apply(role);
			String problem = problem(status, campaigns.contains(role), stopped);
			if (!problem.isEmpty()) {
				all = Status.DOWN;
			}
			roles.put(role, details(status, problem, stopped));
		}
		return new HealthReport(all, new TreeMap<>(Map.of("instanceId", this.election.instanceId(), "roles", roles)));
	}

	private String problem(RoleStatus status, boolean expected, List<StoppedContainer> stopped) {
		if (expected && !status.campaigning() && status.paused().isEmpty()) {
			return "The campaign has ended";
		}
		Duration drainTimeout = this.settings.apply(status.role()).drainTimeout();
		Duration timeout = (drainTimeout.compareTo(MIN_TIMEOUT) > 0) ? drainTimeout : MIN_TIMEOUT;
		if (status.listenersBusy().compareTo(timeout) > 0) {
			return "Listeners have been busy with one event for " + status.listenersBusy().toSeconds()
					+ " s, and the campaign waits for them";
		}
		return stopped.stream().anyMatch(StoppedContainer::failed)
				? "A listener container has failed, and no other instance consumes its messages while this one leads"
				: "";
	}

	private static Map<String, Object> details(RoleStatus status, String problem, List<StoppedContainer> stopped) {
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("status", (problem.isEmpty() ? Status.UP : Status.DOWN).name());
		details.put("state", status.state().name());
		Leader leader = status.leader();
		if (leader != null) {
			details.put("leader", leader.instanceId());
		}
		if (!status.paused().isEmpty()) {
			details.put("paused", status.paused());
		}
		if (!stopped.isEmpty()) {
			details.put("stoppedContainers", stopped.stream().map(StoppedContainer::name).toList());
		}
		if (!problem.isEmpty()) {
			details.put("detail", problem);
		}
		return details;
	}

}
