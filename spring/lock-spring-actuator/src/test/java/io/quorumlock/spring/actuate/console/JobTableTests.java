package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.ItemProgress;
import io.quorumlock.spring.schedule.stored.JobFailureRule;
import io.quorumlock.spring.schedule.stored.JobPause;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.stored.JobStatus.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link JobTable}, {@link ItemSummary} and {@link JobFailureRule}. */
class JobTableTests {

	private static final Instant NOW = LocalDateTime.parse("2030-01-31T06:00")
		.atZone(ZoneId.systemDefault())
		.toInstant();

	private static final JobStatus PAUSED = new JobStatus("shop.Mail.send", "mail", null, "every 5m", null,
			State.PAUSED, null, null, null, null, new JobPause(NOW, null, "a"), null, List.of());

	private static final JobStatus FAILING = job("shop.Stock.count", null, run(1, Outcome.RUNNING, null),
			run(2, Outcome.FAILED, "<b>"), run(3, Outcome.CUT_SHORT, null), run(4, Outcome.SUCCEEDED, null));

	private static final JobStatus OVERDUE = new JobStatus("invoices", "invoices", null, "every 1h", null,
			State.OVERDUE, Duration.ofMinutes(2), null, minutesAgo(2), null, null, null,
			List.of(run(62, Outcome.SUCCEEDED, null)));

	@Test
	void failingJobComesFirstWithSinceWhenAndWhy() {
		assertThat(table(PAUSED, FAILING).tile()).contains("1 of 2 failing", "1 paused");
		assertThat(html(PAUSED, FAILING))
			.containsSubsequence("Stock.count", "failing</span> since 05:57:00", "&lt;b&gt;",
					"running</span> for 60 s on a", "Mail.send", "paused")
			.doesNotContain("<b>", "<button");
	}

	@Test
	void overdueJobDoesNotLookHealthy() {
		assertThat(table(OVERDUE).tile()).contains("class=\"bad\"", "1 of 1 overdue");
		assertThat(table(PAUSED, FAILING, OVERDUE).tile()).contains("1 of 3 overdue", "1 failing, 1 paused");
		assertThat(html(PAUSED, FAILING, OVERDUE)).containsSubsequence("invoices", "overdue</span> by 2 min",
				"ran 04:58:00", "was due 05:58:00", "Stock.count", "Mail.send");
	}

	@Test
	void scheduleIsShownWithTheTimeInItsOwnZone() {
		ZoneOffset here = ZoneId.systemDefault().getRules().getOffset(NOW);
		String zone = ZoneOffset.ofTotalSeconds(here.getTotalSeconds() + 3600).getId();
		JobStatus job = new JobStatus("report", "report", null, "cron 0 0 8 * * *", zone, State.WAITING, null, null,
				minutesAgo(-60), null, null, null, List.of());
		assertThat(html(job)).containsSubsequence("cron 0 0 8 * * * (" + zone + ")", "next 07:00:00",
				"08:00 in " + zone, "Times are in " + ZoneId.systemDefault());
	}

	@Test
	void itemsAreCountedAndThoseThatFailedOrHangAreNamed() {
		ItemProgress items = new ItemProgress(NOW, 40, 20, 4, 5,
				List.of(new ItemProgress.Failure("sync/a", "Timeout"), new ItemProgress.Failure("sync/b", "Refused"),
						new ItemProgress.Failure("sync/c", "Timeout")),
				new ItemProgress.Running("sync/d", "b", minutesAgo(3)));
		JobStatus job = job("sync", items, run(4, Outcome.RUNNING, null));
		assertThat(html(job).replaceAll("<[^>]*>", "")).contains("20 of 40 items done, 4 running, 5 failed",
				"Oldest running: sync/d for 3 min on b", "Failed: sync/a, sync/c with Timeout",
				"Failed: sync/b with Refused", "2 more failed");
		assertThat(html(job)).contains("class=\"failed\" x=\"50.00%\" width=\"12.50%\"");
		assertThat(table(job).instances()).containsExactly("a", "b");
	}

	@Test
	void textOfTheApplicationStaysText() {
		ItemProgress items = new ItemProgress(NOW, 2, 0, 1, 1, List.of(new ItemProgress.Failure("<i>", "<i>")),
				new ItemProgress.Running("<i>", "b", NOW));
		JobStatus job = new JobStatus("<i>", "id", null, "<i>", null, State.FAILED, null, null, null, null, null, items,
				List.of(run(1, Outcome.FAILED, "<i>")));
		assertThat(new JobTable(List.of(job), NOW, "lockjobs").html(String::valueOf)).doesNotContain("<i>");
	}

	@Test
	void skippedTimeIsMentionedUntilAnotherRunHasFollowed() {
		HistoryEntry skipped = run(9, Outcome.SKIPPED, null);
		HistoryEntry next = run(2, Outcome.SUCCEEDED, null);
		assertThat(html(job("news", null, next, skipped))).contains("ran 05:58:00",
				"skipped</span> the runs due from 05:51:00", "<title>Due 05:51:00: skipped</title>");
		assertThat(html(job("news", null, run(1, Outcome.SUCCEEDED, null), next, skipped)))
			.doesNotContain("skipped</span>");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			SUCCEEDED FAILED,                 0
			FAILED CUT_SHORT SUCCEEDED FAILED, 2
			RUNNING FAILED SUCCEEDED,         1
			FAILED SKIPPED FAILED,            2
			SKIPPED SUCCEEDED,                0
			ENDED CUT_SHORT,                  0
			CUT_SHORT SUCCEEDED,              1
			RUNNING CUT_SHORT SUCCEEDED,      0
			RUNNING CUT_SHORT CUT_SHORT,      2
			""")
	void failuresAreCountedSinceTheLastGoodRun(String latestFirst, int failures) {
		String[] outcomes = latestFirst.split(" ");
		assertThat(JobFailureRule.of(IntStream.range(0, outcomes.length)
			.mapToObj((i) -> run(i, Outcome.valueOf(outcomes[i]), null))
			.toList())).hasSize(failures);
	}

	@ParameterizedTest
	@CsvSource({ "com.example.Catalog.refresh, Catalog.refresh", "Catalog.refresh, Catalog.refresh",
			"billing.eu.invoices, billing.eu.invoices", "invoices, invoices" })
	void onlyAPackageIsLeftOutOfTheName(String name, String shown) {
		assertThat(html(job(name, null))).contains("<th scope=\"row\">" + Html.name(shown) + "<");
	}

	@Test
	void buttonsAreThereIfTheEndpointAllowsThem() {
		assertThat(new JobTable(List.of(PAUSED, FAILING), NOW, "lockjobs").html(String::valueOf)).containsSubsequence(
				"lockjobs/shop.Stock.count", "action=\"pause\"", "lockjobs/shop.Mail.send", "action=\"resume\"");
	}

	private static String html(JobStatus... jobs) {
		return table(jobs).html(String::valueOf);
	}

	@Test
	void buttonsOfAJobWithAKeyUseItsId() {
		JobStatus job = new JobStatus("billing@a.B.c/<d>", "billing@~12", null, "every 1m", null, State.WAITING, null,
				null, null, null, null, null, List.of());
		assertThat(new JobTable(List.of(job), NOW, "lockjobs").html(String::valueOf))
			.contains("data-post=\"lockjobs/billing@~12\"", "Pause billing@a.B.c/&lt;d&gt; on all instances?");
	}

	@Test
	void longTableIsCutAfterTheJobsThatNeedAttention() {
		List<JobStatus> jobs = new ArrayList<>(Collections.nCopies(250, PAUSED));
		jobs.add(OVERDUE);
		assertThat(new JobTable(jobs, NOW, null).html(String::valueOf)).contains("invoices", "and 51 more");
	}

	private static JobTable table(JobStatus... jobs) {
		return new JobTable(List.of(jobs), NOW, null);
	}

	private static JobStatus job(String name, ItemProgress items, HistoryEntry... runs) {
		return new JobStatus(name, name, null, "every 1m", null, State.WAITING, null, null, null, null, null, items,
				List.of(runs));
	}

	private static HistoryEntry run(int minutesAgo, Outcome outcome, String error) {
		return new HistoryEntry(minutesAgo(minutesAgo), minutesAgo(minutesAgo), "a", null, outcome, error);
	}

	private static Instant minutesAgo(int minutes) {
		return NOW.minus(Duration.ofMinutes(minutes));
	}

}
