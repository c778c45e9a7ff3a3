package io.quorumlock.verification.actuator.alerts;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.quorumlock.spring.autoconfigure.Requests;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.testkit.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the counters of the alerts and of the dashboard exist before their first
 * event. Prometheus sees no increase in a series that begins with that event.
 */
@Tag("gate")
class CountersFromZeroTests {

	private static final Pattern COUNTER = Pattern.compile("(lock_\\w+_(?:total|count|sum))\\b(\\{.*?})?");

	private static final Pattern MATCHER = Pattern.compile("(\\w+)(?:=|=~|!=)\"([\\w|]+)\"");

	@Test
	void countersExistBeforeAnythingHasHappened() {
		List<String> series = seriesOfAnInstanceWithoutEvents();
		Set<String> needed = neededSeries();
		assertThat(needed).contains("lock_leader_transitions_total\\{.*\\bcause=\"expired\".*");
		for (Outcome outcome : Outcome.values()) {
			if (outcome != Outcome.RUNNING) {
				needed.add(withLabel("lock_job_runs_seconds_count", "outcome", LockMeters.value(outcome)));
			}
		}
		needed.add(withLabel("lock_lost_total", "name", MonitoredShop.LOCK));
		assertThat(needed).filteredOn((pattern) -> series.stream().noneMatch((each) -> each.matches(pattern)))
			.as("Counters that are missing before their first event")
			.isEmpty();
	}

	/** Nobody calls the lock, the job is not due, and no store can grant the role. */
	private static List<String> seriesOfAnInstanceWithoutEvents() {
		try (ConfigurableApplicationContext shop = MonitoredShop.start(0, "redis://127.0.0.1:" + FreePorts.next(),
				"--lock.startup-check=none", "--shop.cron=0 0 0 29 2 MON")) {
			return Requests.get(shop, "/actuator/prometheus").join().body().lines().toList();
		}
	}

	/**
	 * Returns a pattern for each counter, and for each value of a label that is named.
	 */
	private static Set<String> neededSeries() {
		Set<String> needed = new TreeSet<>();
		OperationsFiles.expressions().stream().flatMap((each) -> COUNTER.matcher(each).results()).forEach((counter) -> {
			needed.add(counter.group(1) + "[{ ].*");
			MATCHER.matcher(counter.group()).results().forEach((label) -> {
				for (String value : label.group(2).split("\\|", -1)) {
					needed.add(withLabel(counter.group(1), label.group(1), value));
				}
			});
		});
		return needed;
	}

	private static String withLabel(String counter, String label, String value) {
		return counter + "\\{.*\\b" + label + "=\"" + value + "\".*";
	}

}
