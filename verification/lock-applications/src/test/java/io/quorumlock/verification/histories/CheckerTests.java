package io.quorumlock.verification.histories;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.verification.histories.Comparison.Figure;
import io.quorumlock.verification.histories.Plan.Step;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the pure logic that plans and judges histories. */
class CheckerTests {

	private static final long SECOND = 1_000_000_000;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1 a GRANTED x 1 0; 2 a HELD x 1 0; 3 b GRANTED x 2 0; 4 b HELD x 2 0 |
			1 a GRANTED x 1 0; 4 a HELD x 1 0; 2 b GRANTED x 2 0; 3 b HELD x 2 0 | Two holders
			1 a GRANTED x 1 0; 4 a HELD x 1 0; 2 b GRANTED y 1 0; 3 b HELD y 1 0 |
			1 a GRANTED x 1 0; 4 a LOST x 1 0; 2 b GRANTED x 2 0; 3 b HELD x 2 0 |
			1 a GRANTED x 2 0; 2 a HELD x 2 0; 3 b GRANTED x 2 0; 4 b HELD x 2 0 | A token did not rise
			1 a GRANTED x 2 0; 3 b GRANTED x 1 2                                 | A token did not rise
			1 a GRANTED x 2 0; 2 a HELD x 2 0; 3 b GRANTED x 1 0; 4 b LOST x 1 0 |
			1 a GRANTED reading- 2 0; 4 a HELD reading- 2 0; 2 b GRANTED reading- 1 0; 3 b HELD reading- 1 0 |
			1 a GRANTED reading- 1 0; 2 a HELD reading- 1 0; 3 b GRANTED writing 2 0; 4 b HELD writing 2 0 |
			1 a GRANTED reading- 1 0; 4 a HELD reading- 1 0; 2 b GRANTED writing 2 0; 3 b HELD writing 2 0 | Two holders
			2 a GRANTED reading- 2 0; 3 a HELD reading- 2 0; 1 a GRANTED writing 1 0; 4 a HELD writing 1 0 | Two holders
			""")
	void findsViolations(String events, @Nullable String expected) {
		assertThat(Safety.violations(events(events))).map((violation) -> violation.split(":", -1)[0])
			.isEqualTo(Stream.ofNullable(expected).toList());
	}

	@Test
	void measuresTheService() {
		Service service = Service.of(events("""
				0 a STARTED - 0 0; 0 a FAILED hot 0 0; 2 a GRANTED lock-of-a 1 0; 3 a HELD leader 1 0;
				3 a GRANTED hot 1 0; 4 a FAILED hot 0 0; 4 a FAILED long 0 0; 5 a LOST leader 1 0;
				5 b STARTED - 0 0; 6 b HELD lock-of-b 1 2; 7 b HELD role-of-b 1 0;
				8 b GRANTED lock-of-b 2 0; 8 b HELD lock-of-b 2 29"""), SECOND, 10 * SECOND, Duration.ofSeconds(30),
				(time) -> true);
		assertThat(service).isEqualTo(new Service(Map.of("a", 1L, "b", 0L), 1, 1, 1, Duration.ofSeconds(6),
				Duration.ofSeconds(7), Duration.ofSeconds(3)));
	}

	@ParameterizedTest
	@CsvSource({ "2 b GRANTED hot 1 0, 0.05", "2 b FAILED hot 0 0, 0", "2 b DISTURBED - 0 0, 1", "0 b ENDED - 0 0, 1" })
	void evennessCountsOnlyUndisturbedInstances(String event, double expected) {
		List<Event> events = events(
				"0 a STARTED - 0 0; 0 b STARTED - 0 0;" + "2 a GRANTED hot 1 0;".repeat(20) + event);
		assertThat(Service.of(events, SECOND, 3 * SECOND, Duration.ZERO, (time) -> true).evenness())
			.isEqualTo(expected);
	}

	/** The failover takes until second 3, and the guard is 30 seconds. */
	@ParameterizedTest
	@CsvSource(textBlock = """
			SENTINEL,   FAILOVER, true,  48, 1
			SENTINEL,   FAILOVER, true,  49, 0.5
			SENTINEL,   FAILOVER, false, 48, 0.5
			SENTINEL,   FLUSH,    true,  20, 0.5
			POSTGRESQL, FAILOVER, true,  20, 0.5
			""")
	void olderVersionMayBeServedAloneOnlyWhileTheOthersAwaitTheDemotion(StoreKind store, Action fault, boolean isMixed,
			int second, double expected) {
		Allowance allowance = allowance(store, "START, START, MEASURE, " + fault + " 3000", isMixed);
		List<Event> events = events("0 a STARTED - 0 0; 0 b STARTED - 0 0"
				+ (";" + second + " a GRANTED hot 1 0; 60 a GRANTED hot 1 0; 60 b GRANTED hot 1 0").repeat(20));
		assertThat(Service.of(events, SECOND, 60 * SECOND, Duration.ZERO, allowance::isFairAt).evenness())
			.isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			0.6, 5, 5,  8,  8,  8,  0,
			0.5, 2, 2,  4,  4,  4,  0, EVENNESS
			1,   6, 2,  4,  4,  4,  0, FAILED_CALLS
			1,   2, 6,  4,  4,  4,  0, LOST_LEASES
			1,   2, 2,  9,  4,  4,  0, WITHOUT_LOCK
			1,   2, 2,  4,  9,  4,  0, WITHOUT_LEADER
			1,   2, 2,  4,  4,  9,  0, WARM_UP
			1,  20, 2, 16, 16, 16,  8,
			1,   2, 2, 17,  4,  4,  8, WITHOUT_LOCK
			""")
	void findsWhatIsClearlyWorse(double evenness, int failed, int lost, int withoutLock, int withoutLeader, int warmUp,
			int outage, @Nullable Figure expected) {
		Duration usual = Duration.ofSeconds(4);
		Service baseline = new Service(Map.of("a", 1L), 1, 2, 2, usual, usual, usual);
		Service subject = new Service(Map.of("a", 1L), evenness, failed, lost, Duration.ofSeconds(withoutLock),
				Duration.ofSeconds(withoutLeader), Duration.ofSeconds(warmUp));
		Allowance allowance = new Allowance(Duration.ofSeconds(outage), Duration.ZERO, Duration.ZERO, 0, List.of());
		assertThat(Comparison.worse(subject, baseline, allowance))
			.containsExactlyElementsOf(Stream.ofNullable(expected).toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			START, START, MEASURE, FLUSH                                  | false |  0 |  0 |  0
			START, START, MEASURE, FLUSH                                  | true  | 30 | 30 |  0
			START, MEASURE, FLUSH                                         | false | 30 |  0 |  0
			START, MEASURE, START, FLUSH                                  | false | 30 |  0 |  0
			START, MEASURE, START, WAIT 10000, FLUSH                      | false |  0 |  0 |  0
			START, START, MEASURE, FLUSH, WAIT 3000, FLUSH                | false | 30 |  0 |  0
			START, START, MEASURE, FLUSH, WAIT 4000, FLUSH                | false |  0 |  0 |  0
			START, MEASURE, FLUSH, WAIT 5000, FLUSH                       | false | 35 |  0 |  0
			START, MEASURE, KILL, START                                   | false |  0 |  0 | 30
			START, START, MEASURE, KILL, START                            | false |  0 |  0 | 30
			START, START, MEASURE, KILL, KILL, START                      | false |  0 | 30 | 30
			START, MEASURE, START 9000, WAIT 9000, FLUSH                  | false | 30 |  0 |  0
			START, MEASURE, START, WAIT 9000, FAILOVER 5000               | false | 30 |  0 |  0
			START, MEASURE, FAILOVER 9000                                 | false | 30 |  0 |  0
			START, MEASURE, FLUSH, WAIT 5000, FAILOVER 9000               | false | 44 |  0 |  0
			START, MEASURE, FLUSH, WAIT 30000, FAILOVER 9000              | false | 60 |  0 |  0
			START, MEASURE, CRASH, WAIT 9000, HEAL 2000                   | false | 30 |  0 |  0
			START, MEASURE, CRASH, WAIT 9000, HEAL 2000, WAIT 1000, FLUSH | false | 31 |  0 |  0
			START, MEASURE, FLUSH, WAIT 1000, CRASH, WAIT 9000, HEAL 2000 | false | 42 |  0 |  0
			START, MEASURE, FLUSH, WAIT 1000, FLUSH, WAIT 9000, HEAL 2000 | false | 31 |  0 |  0
			""")
	void allowsOnlyForAcceptedPricesAndChance(String steps, boolean isMixed, long outage, long newcomer,
			long takeover) {
		Allowance allowance = allowance(StoreKind.REDIS, steps, isMixed);
		assertThat(Stream.of(allowance.outage(), allowance.newcomer(), allowance.takeover()).map(Duration::toSeconds))
			.containsExactly(outage, newcomer, takeover);
	}

	@ParameterizedTest
	@EnumSource
	void seedDecidesThePlanAndALongPlanHasEveryFault(StoreKind store) {
		Plan plan = Plan.seeded(store, 1, Duration.ofHours(1));
		assertThat(plan).isEqualTo(Plan.seeded(store, 1, Duration.ofHours(1)));
		Set<Action> actions = plan.steps().stream().map(Step::action).collect(Collectors.toSet());
		assertThat(actions).containsAll(store.faults()).contains(Action.KILL, Action.STOP, Action.PAUSE);
		assertThat(actions.containsAll(Action.NETWORK_FAULTS)).isEqualTo(store.hasProxies());
	}

	/** The number of each step is the number of milliseconds that it has taken. */
	private static Allowance allowance(StoreKind store, String steps, boolean isMixed) {
		Plan plan = Plan.of(store, steps);
		List<TimedStep> taken = new ArrayList<>();
		long now = 0;
		for (Step step : plan.steps()) {
			long began = now;
			now += Duration.ofMillis(step.number()).toNanos();
			taken.add(new TimedStep(step.action(), began, now));
		}
		return Allowance.of(plan, taken, isMixed);
	}

	/** Reads events whose times and details are given in seconds. */
	private static List<Event> events(String text) {
		return Stream.of(text.split(";", -1))
			.map((line) -> Event.parse(line.strip()))
			.map((event) -> new Event(event.time() * SECOND, event.instance(), event.kind(), event.lock(),
					event.token(), event.detail() * SECOND))
			.toList();
	}

}
