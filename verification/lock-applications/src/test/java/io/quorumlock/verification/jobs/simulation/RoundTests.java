package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.ItemProgress;
import io.quorumlock.spring.schedule.stored.JobStatus.State;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/** Tests for jobs that pass items to {@link Jobs#forEach}. */
@Tag("gate")
class RoundTests extends AbstractScenarioTests {

	@Test
	void itemsAreSharedAndEachRunsOnce() {
		this.deployment.setItems(numbers(400));
		List<Instance> instances = this.deployment.start(4, Tenants.class);
		this.deployment.runTo("08:11");
		assertThat(items()).extracting(Execution::what).hasSize(400).doesNotHaveDuplicates();
		assertThat(items()).allMatch((item) -> item.dueAt().equals(at("08:10")));
		assertThat(items().stream().collect(Collectors.groupingBy(Execution::instance, Collectors.counting())))
			.hasSize(4)
			.allSatisfy((instance, share) -> assertThat(share).isBetween(80L, 120L));
		assertThat(instances.get(0).outcomes("sync")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void newInstanceRunsTheItemsForWhichAnotherHasNoTime() {
		this.deployment.takes((work) -> work.what().startsWith("sync/") ? minutes(2) : Duration.ZERO);
		this.deployment.start(Tenants.class, "threads=1");
		this.deployment.runTo("08:10:30");
		Instance helper = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:11");
		assertThat(items()).hasSize(3).filteredOn((item) -> item.instance() == helper).hasSize(2);
	}

	@Test
	void slowOrFailingItemDelaysOnlyItselfAndItemsComeAndGo() {
		this.deployment.takes("sync/slow", minutes(25));
		this.deployment.fails("sync/failing");
		this.deployment.setItems(List.of("slow", "failing", "a"));
		Instance instance = this.deployment.start(2, Tenants.class).get(0);
		this.deployment.runTo("08:21");
		this.deployment.setItems(List.of("slow", "failing", "b"));
		this.deployment.takes("sync/slow", seconds(1));
		this.deployment.runTo("08:36");
		assertThat(this.deployment.dueTimes("sync/a")).containsExactly(at("08:10"), at("08:20"));
		assertThat(this.deployment.dueTimes("sync/b")).containsExactly(at("08:30"));
		assertThat(this.deployment.dueTimes("sync/slow")).containsExactly(at("08:10"), at("08:30"));
		assertThat(instance.status("sync").runs()).hasSize(3).allSatisfy((round) -> {
			assertThat(round.outcome()).isEqualTo(Outcome.FAILED);
			assertThat(round.error()).contains("sync/failing", "IOException: No paper");
		});
	}

	@Test
	void roundsEndAlthoughAnItemTakesLongerThanTheirPeriod() {
		this.deployment.takes("sync/a", seconds(25));
		Instance instance = this.deployment.start(2, Tenants.class, "cron=0/10 * * * * *").get(0);
		this.deployment.runTo("08:03");
		assertThat(instance.status("sync").sinceSuccess()).isLessThan(minutes(1));
		List<Execution> runs = this.deployment.executions("sync/a");
		assertThat(runs).hasSizeGreaterThan(4);
		for (int i = 1; i < runs.size(); i++) {
			assertThat(runs.get(i).startedAt()).isAfterOrEqualTo(runs.get(i - 1).endedAt());
		}
	}

	@Test
	void itemWhoseLeaseHasEndedIsTakenOverForTheSameDueTime() {
		this.deployment.takes("sync/a", minutes(1));
		List<Instance> instances = this.deployment.start(2, Tenants.class);
		Execution begun = this.deployment.runUntilNext("sync/a");
		this.deployment.runFor(seconds(5));
		loseLease(begun);
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions("sync/a")).extracting(Execution::run, Execution::instance)
			.containsExactly(tuple(begun.run(), begun.instance()),
					tuple(begun.run(), other(instances, begun.instance())));
		assertThat(instances.get(0).outcomes("sync")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void itemOfADeadInstanceIsTakenOverByOneThatWasNotAsked() {
		this.deployment.takes("sync/a", minutes(1));
		this.deployment.setItems(List.of("a"));
		List<Instance> instances = this.deployment.start(2, Tenants.class);
		instances.get(0).runNow("sync");
		Execution begun = this.deployment.runUntilNext("sync/a");
		begun.instance().kill();
		this.deployment.runTo("08:05");
		assertThat(this.deployment.executions("sync/a")).extracting(Execution::run, Execution::end)
			.containsExactly(tuple(begun.run(), Execution.End.KILLED), tuple(begun.run(), Execution.End.SUCCEEDED));
		assertThat(other(instances, begun.instance()).outcomes("sync")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void instanceThatWasStalledRunsNoItemForAnEarlierRound() {
		List<Instance> instances = this.deployment.start(2, Tenants.class);
		Execution call = this.deployment.runUntilNext("ids");
		call.instance().stall(minutes(12));
		this.deployment.runTo("08:25");
		assertThat(this.deployment.dueTimes("sync/a")).containsExactly(at("08:10"), at("08:20"));
		assertThat(instances.get(0).outcomes("sync")).containsExactly(Outcome.SUCCEEDED, Outcome.SUCCEEDED);
	}

	@Test
	void roundOfAClockThatIsFarAheadDoesNotHoldUpTheOthers() {
		Instance wrong = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:01");
		wrong.process().setClockAhead(minutes(50));
		wrong.runNow("sync");
		this.deployment.runTo("08:02");
		wrong.kill();
		this.deployment.start(Tenants.class);
		this.deployment.runTo("08:21");
		assertThat(this.deployment.dueTimes("sync/a")).endsWith(at("08:20"));
	}

	@Test
	void itemsOfAMethodThatIsCalledByHandRunBeforeItReturns() {
		this.deployment.fails("sync/a");
		Instance instance = this.deployment.start(Tenants.class);
		assertThatExceptionOfType(Work.Failure.class)
			.isThrownBy(() -> instance.run(instance.bean(Tenants.class)::sync));
		assertThat(items()).hasSize(3).allMatch((item) -> item.thread().equals("main"));
		assertThat(instance.status("sync").runs()).isEmpty();
	}

	@Test
	void operatorsRoundHasAllPagesAndFailsForAnIllegalId() {
		this.deployment.setItems(Stream.concat(Stream.of(""), numbers(20).stream()).toList());
		Instance instance = this.deployment.start(Pages.class);
		instance.runNow("sync");
		this.deployment.runTo("08:05");
		assertThat(items()).hasSize(20);
		assertThat(instance.outcomes("sync")).containsExactly(Outcome.FAILED);
		assertThat(latest(instance, "sync").error()).contains("is blank");
	}

	@Test
	void roundIsNotOverBetweenTwoPagesAndGoesOnAfterARestart() {
		this.deployment.setItems(numbers(42));
		this.deployment.takes("ids", seconds(10));
		Instance first = this.deployment.start(Pages.class);
		this.deployment.runTo("08:10:18");
		assertThat(items()).hasSize(10);
		assertThat(first.outcomes("sync")).containsExactly(Outcome.RUNNING);
		first.kill();
		Instance second = this.deployment.start(Pages.class);
		this.deployment.runTo("08:15");
		assertThat(items()).extracting(Execution::what).hasSize(42).doesNotHaveDuplicates();
		assertThat(second.outcomes("sync")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void roundFailsIfTheQueryForItsIdsDoes() {
		this.deployment.fails("ids");
		Instance instance = this.deployment.start(2, Tenants.class).get(0);
		this.deployment.runTo("08:15");
		assertThat(instance.status("sync").state()).isEqualTo(State.FAILED);
		assertThat(instance.status("sync").runs()).singleElement().satisfies((round) -> {
			assertThat(round.dueAt()).isEqualTo(at("08:10"));
			assertThat(round.error()).contains("Method failed", "IOException: No paper");
		});
		assertThat(this.deployment.executions("ids")).hasSizeBetween(1, 2);
	}

	@Test
	void anotherInstanceCompletesARoundWhoseQueryHasFailed() {
		List<Instance> instances = this.deployment.start(2, Tenants.class);
		Instance unlucky = this.deployment.runUntilNext("ids").instance();
		this.deployment.failsIf((work) -> work.what().equals("ids") && work.instance() == unlucky);
		this.deployment.runTo("08:15");
		assertThat(items()).hasSize(3);
		assertThat(instances.get(0).outcomes("sync")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void roundShowsAFailedItemBesideAFailedQueryAndCanBeRepeated() {
		this.deployment.setItems(numbers(15));
		this.deployment.takes("ids", seconds(5));
		this.deployment.failsIf((work) -> work.what().equals("sync/3")
				|| (work.startedAt().isAfter(at("08:10:04")) && work.what().equals("ids")));
		Instance instance = this.deployment.start(Pages.class);
		this.deployment.runTo("08:11");
		assertThat(latest(instance, "sync").error()).contains("Method failed", "sync/3");
		this.deployment.fails();
		instance.runNow("sync");
		this.deployment.runTo("08:12");
		assertThat(items()).hasSize(16).allMatch((item) -> item.dueAt().equals(at("08:10")));
	}

	@ParameterizedTest
	@CsvSource({ "08:34:10, SUCCEEDED", "08:46, CUT_SHORT" })
	void roundWhoseInstanceDiesBeforeSavingTheHistoryIsNotLost(String restart, Outcome outcome) {
		this.deployment.start(Tenants.class, "cron=0 0/5 * * * *");
		this.deployment.runTo("08:06");
		this.deployment.instances().get(0).stop();
		this.deployment.runTo("08:34");
		this.deployment.store().observe((name, operation) -> {
			if (name.equals("pod-1") && operation instanceof Operation.SaveValue save
					&& save.key().startsWith(SavedValue.RUNS)) {
				this.deployment.instances().get(1).kill();
			}
		});
		this.deployment.start(Tenants.class, "cron=0 0/5 * * * *");
		this.deployment.runTo(restart);
		Instance next = this.deployment.start(Tenants.class, "cron=0 0/5 * * * *");
		this.deployment.runFor(minutes(1));
		assertThat(next.status("sync").runs()).filteredOn((round) -> round.dueAt().equals(at("08:30")))
			.extracting(HistoryEntry::missedSince, HistoryEntry::outcome)
			.containsExactly(tuple(at("08:10"), outcome));
	}

	@Test
	void twoStepsWithTheSameNameBothRunInTheirOrder() {
		this.deployment.setItems(numbers(10));
		Instance instance = this.deployment.start(2, TwoSteps.class).get(0);
		this.deployment.runTo("08:11");
		assertThat(items()).extracting(Execution::what).hasSize(20).doesNotHaveDuplicates();
		assertThat(numbers(10))
			.allSatisfy((id) -> assertThat(this.deployment.executions("sync/index " + id).get(0).startedAt())
				.isAfterOrEqualTo(this.deployment.executions("sync/load " + id).get(0).endedAt()));
		assertThat(instance.outcomes("sync")).containsExactly(Outcome.SUCCEEDED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void laterRoundCoversAnItemOnlyWithAllItsSteps(boolean secondQueryFails) {
		this.deployment.setItems(List.of("a", "b"));
		this.deployment.takes((work) -> {
			boolean isFirstItem = items().size() == 1 && work.what().startsWith("sync/");
			return isFirstItem ? minutes(11)
					: (work.what().equals("more") && work.dueAt().equals(at("08:20"))) ? minutes(3) : seconds(1);
		});
		this.deployment
			.failsIf((work) -> secondQueryFails && work.what().equals("more") && work.dueAt().equals(at("08:20")));
		Instance instance = this.deployment.start(QueryBetweenSteps.class);
		this.deployment.runTo("08:22");
		assertThat(instance.outcomes("sync")).containsExactly(Outcome.RUNNING, Outcome.RUNNING);
		this.deployment.runTo("08:25");
		assertThat(instance.outcomes("sync")).hasSize(2)
			.containsOnly(secondQueryFails ? Outcome.FAILED : Outcome.SUCCEEDED);
	}

	@Test
	void roundsWhoseItemsAllFailSlowlyHaveFailed() {
		this.deployment.takes((work) -> work.what().startsWith("sync/") ? seconds(25) : Duration.ZERO);
		this.deployment.failsIf((work) -> work.what().startsWith("sync/"));
		Instance instance = this.deployment.start(2, Tenants.class, "cron=0/10 * * * * *").get(0);
		this.deployment.runTo("08:02");
		assertThat(instance.outcomes("sync")).contains(Outcome.FAILED).isSubsetOf(Outcome.FAILED, Outcome.RUNNING);
		assertThat(instance.status("sync").sinceSuccess()).isNull();
	}

	@Test
	void ageOfTheLastSuccessCountsFromTheEndOfTheLatestRound() {
		List<Instance> instances = this.deployment.start(2, Tenants.class);
		this.deployment.runTo("08:21");
		assertThat(instances).allSatisfy((instance) -> assertThat(
				instance.call(() -> instance.bean(JobCoordinator.class).status("sync")).sinceSuccess())
			.isBetween(seconds(55), seconds(60)));
	}

	@Test
	void pauseStopsQueuedItemsAlsoOnANewInstance() {
		this.deployment.setItems(numbers(20));
		this.deployment.takes((work) -> work.what().startsWith("sync/") ? seconds(10) : Duration.ZERO);
		List<Instance> instances = this.deployment.start(2, Tenants.class, "threads=1");
		this.deployment.runTo("08:10:15");
		instances.get(0).pause("sync");
		this.deployment.start(Tenants.class);
		this.deployment.runTo("08:15");
		assertThat(items()).hasSize(4);
		instances.get(1).resume("sync");
		this.deployment.runTo("08:19");
		assertThat(items()).extracting(Execution::what).hasSize(20).doesNotHaveDuplicates();
		assertThat(instances.get(0).outcomes("sync")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void itemThatExceedsItsLongestHoldHasFailed() {
		this.deployment.takes("sync/a", minutes(2));
		Instance instance = this.deployment.start(2, Tenants.class, "lock.locks.sync.max-hold=20s").get(0);
		Execution item = this.deployment.runUntilNext("sync/a");
		this.deployment.runFor(seconds(21));
		assertThat(item.lease().isHeld()).isFalse();
		this.deployment.runFor(seconds(5));
		assertThat(latest(instance, "sync").outcome()).as("while it still runs").isEqualTo(Outcome.FAILED);
		this.deployment.runTo("08:19");
		assertThat(this.deployment.executions("sync/a")).hasSize(1);
		assertThat(instance.outcomes("sync")).containsExactly(Outcome.FAILED);
		assertThat(latest(instance, "sync").error()).contains("sync/a");
	}

	@Test
	void allInstancesShowHowFarTheItemsHaveCome() {
		this.deployment.setItems(List.of("a", "b", "c", "d", "e"));
		this.deployment.takes("sync/a", minutes(5));
		this.deployment.fails("sync/b", "sync/c");
		List<Instance> instances = this.deployment.start(2, Tenants.class);
		Execution slow = this.deployment.runUntilNext("sync/a");
		this.deployment.runTo("08:11");
		assertThat(instances).allSatisfy((instance) -> {
			ItemProgress items = instance.status("sync").items();
			assertThat(List.of(items.total(), items.done(), items.running(), items.failed())).containsExactly(5, 2, 1,
					2);
			assertThat(items.failures()).extracting(ItemProgress.Failure::item)
				.containsExactlyInAnyOrder("sync/b", "sync/c");
			assertThat(items.oldestRunning().item()).isEqualTo("sync/a");
			assertThat(items.oldestRunning().instance()).isEqualTo(slow.instance().name());
			assertThat(items.oldestRunning().since()).isBetween(at("08:10"), slow.startedAt());
		});
	}

	@Test
	void runNowAfterAFailedRoundRepeatsOnlyItsFailedItems() {
		this.deployment.fails("sync/b");
		Instance instance = this.deployment.start(2, Tenants.class).get(0);
		this.deployment.runTo("08:15");
		this.deployment.fails();
		instance.runNow("sync");
		this.deployment.runTo("08:16");
		assertThat(items()).extracting(Execution::what)
			.containsExactlyInAnyOrder("sync/a", "sync/b", "sync/b", "sync/c");
		assertThat(items()).allMatch((item) -> item.dueAt().equals(at("08:10")));
		assertThat(latest(instance, "sync").outcome()).isEqualTo(Outcome.SUCCEEDED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void runNowContinuesAPausedRoundWithoutRepeatingFinishedItems(boolean firstFails) {
		this.deployment.setItems(numbers(10));
		this.deployment.takes((work) -> work.what().startsWith("sync/") ? seconds(5) : seconds(0));
		this.deployment.failsIf((work) -> firstFails && items().indexOf(work) == 0);
		Instance instance = this.deployment.start(Tenants.class, "threads=1");
		this.deployment.runTo("08:10:17");
		instance.pause("sync");
		this.deployment.runTo("08:12");
		assertThat(items()).hasSize(4);
		instance.runNow("sync");
		this.deployment.runTo("08:15");
		assertThat(items()).allMatch((item) -> item.dueAt().equals(at("08:10")))
			.filteredOn(Execution::hasSucceeded)
			.extracting(Execution::what)
			.hasSize(10)
			.doesNotHaveDuplicates();
		assertThat(latest(instance, "sync").outcome()).isEqualTo(Outcome.SUCCEEDED);
	}

	@Test
	void eachIllegalIdCountsAsAFailedItem() {
		this.deployment.setItems(List.of("", "a", " ", "b"));
		Instance instance = this.deployment.start(2, Tenants.class).get(0);
		this.deployment.runTo("08:11");
		assertThat(instance.status("sync").items()).extracting("total", "done", "failed").containsExactly(4, 2, 2);
	}

	@Test
	void eachRoundRunsItsItemsAlthoughTheClocksDifferByManyPeriods() {
		this.deployment.setLargestSkew(seconds(25));
		this.deployment.takes("ids", Duration.ZERO);
		this.deployment.start(4, Polls.class);
		this.deployment.runFor(seconds(10));
		int before = this.deployment.executions("sync/a").size();
		this.deployment.runFor(seconds(90));
		assertThat(this.deployment.executions("sync/a").size() - before).isBetween(29, 31);
	}

	@Test
	void newRoundDoesNotShowTheProgressOfTheFormerOne() {
		Instance instance = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:19");
		assertThat(instance.status("sync").items().done()).isEqualTo(3);
		this.deployment.takes("ids", seconds(10));
		this.deployment.runTo("08:20:05");
		assertThat(instance.status("sync").items()).isNull();
	}

	@Test
	void repeatOfAFailedRoundDoesNotSucceedThroughTheNextRound() {
		this.deployment.fails("sync/a", "sync/b");
		Instance instance = this.deployment.start(Tenants.class, "threads=1");
		this.deployment.runTo("08:19:30");
		this.deployment.fails();
		this.deployment.takes((work) -> work.what().equals("ids") ? Duration.ZERO : minutes(1));
		instance.runNow("sync");
		this.deployment.runTo("08:29");
		assertThat(items()).filteredOn((item) -> item.dueAt().equals(at("08:10")) && item.hasSucceeded()).hasSize(2);
		assertThat(instance.outcomes("sync")).containsExactly(Outcome.FAILED, Outcome.FAILED, Outcome.SUCCEEDED);
	}

	@Test
	void repeatedItemStandsForTheSameTimesAsItsFailedRun() {
		Instance first = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:11");
		first.stop();
		this.deployment.runTo("08:35");
		this.deployment.setItems(List.of("a", "new"));
		this.deployment.fails("sync/a", "sync/new");
		Instance next = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:36");
		next.runNow("sync");
		this.deployment.runTo("08:37");
		assertThat(this.deployment.executions("sync/a")).extracting(Execution::since)
			.containsExactly(at("08:10"), at("08:20"), at("08:20"));
		assertThat(this.deployment.executions("sync/new")).extracting(Execution::since)
			.containsExactly(at("08:30"), at("08:30"));
	}

	@Test
	void eachCallKeepsItsOwnNumberOfThreads() {
		this.deployment.takes((work) -> seconds(1));
		this.deployment.start(SlowPartner.class);
		this.deployment.runTo("08:10:02.500");
		assertThat(this.deployment.executions("partner")).hasSize(3);
		assertThat(this.deployment.executions("local")).hasSize(16);
	}

	@Test
	void wrongPropertyForTheItemsFailsTheRound() {
		Instance instance = this.deployment.start(Tenants.class, "lock.locks.sync.lease-time=1ms");
		this.deployment.runTo("08:11");
		assertThat(latest(instance, "sync").outcome()).isEqualTo(Outcome.FAILED);
		assertThat(instance.errors()).singleElement().asString().contains("lock.locks.sync.lease-time");
	}

	@Test
	void namedMethodWithoutALockOrItemsIsReported() {
		Instance instance = this.deployment.start(OnlyNamed.class);
		this.deployment.runTo("08:21");
		assertThat(instance.log()).filteredOn((line) -> line.contains("Add @DistributedLock")).hasSize(1);
	}

	private List<Execution> items() {
		return this.deployment.executions().stream().filter((each) -> each.what().startsWith("sync/")).toList();
	}

	static class SlowPartner extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		void sync() {
			this.jobs.forEach("partner", numbers(16), 1, (id) -> this.work.perform("partner"));
			this.jobs.forEach("local", numbers(16), 16, (id) -> this.work.perform("local"));
		}

	}

	static class OnlyNamed extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@JobName("report")
		void report() {
			this.work.perform("report");
		}

	}

	static class Polls extends JobBean {

		@Scheduled(fixedRate = 3000)
		void sync() {
			this.jobs.forEach("sync", this.work.query("ids"), (id) -> this.work.perform("sync/" + id));
		}

	}

	/** Queries and passes its items in pages of ten. */
	static class Pages extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		void sync() {
			int from = 0;
			List<String> page;
			do {
				page = this.work.query("ids").stream().skip(from).limit(10).toList();
				syncPage(page);
				from += 10;
			}
			while (page.size() == 10);
		}

		private void syncPage(List<String> page) {
			this.jobs.forEach("sync", page, (id) -> this.work.perform("sync/" + id));
		}

	}

	static class QueryBetweenSteps extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		void sync() {
			this.jobs.forEach("sync", this.work.query("ids"), 1, (id) -> this.work.perform("sync/load " + id));
			this.jobs.forEach("sync", this.work.query("more"), 1, (id) -> this.work.perform("sync/index " + id));
		}

	}

	static class TwoSteps extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		void sync() {
			List<String> ids = this.work.query("ids");
			this.jobs.forEach("sync", ids, (id) -> this.work.perform("sync/load " + id));
			this.jobs.forEach("sync", ids, (id) -> this.work.perform("sync/index " + id));
		}

	}

}
