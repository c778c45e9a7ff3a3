package io.quorumlock.verification.jobs.simulation;

import java.util.List;

import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the logger which the manual names says why a job was skipped.
 */
class SkipLogTests extends AbstractScenarioTests {

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.quorumlock.job");

	@Test
	void jobThatRunsIsNotReported() {
		this.deployment.start(Reports.class);
		this.deployment.runTo("08:21");
		assertThat(this.deployment.executions("report")).hasSize(2);
		assertThat(reasons()).isEmpty();
	}

	@Test
	void pausedJobIsReported() {
		this.deployment.start(Reports.class).pause("report");
		this.deployment.runTo("08:11");
		assertThat(reasons()).containsOnly("it is paused");
	}

	@Test
	void pausedJobWithItemsIsReported() {
		this.deployment.setItems(numbers(2));
		Instance instance = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:11");
		instance.pause("sync");
		this.deployment.runTo("08:21");
		assertThat(reasons()).containsOnly("it is paused");
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void runOfAnotherInstanceIsReported(int minutesLater) {
		this.deployment.start(ReportsAtARate.class);
		this.deployment.runFor(minutes(minutesLater));
		this.deployment.start(ReportsAtARate.class);
		this.deployment.runFor(minutes(1));
		assertThat(this.deployment.executions("report")).hasSize(1);
		assertThat(reasons()).containsOnly("it is not due, or has already run for this scheduled time");
	}

	@Test
	void takenLockIsReported() {
		this.deployment.takes("report", seconds(5));
		this.deployment.start(2, Reports.class);
		this.deployment.runTo("08:10:02");
		assertThat(reasons()).singleElement().asString().contains("'report'");
	}

	@Test
	void followerIsReported() {
		this.deployment.start(2, ReportsOfLeader.class);
		this.deployment.runTo("08:11");
		assertThat(reasons()).containsOnly("this instance is not the leader");
	}

	private List<String> reasons() {
		return this.log.lines()
			.stream()
			.map((line) -> line.replaceFirst("^DEBUG Scheduled method \\S+ is skipped: ", ""))
			.toList();
	}

}
