package io.quorumlock.spring.console;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

import io.quorumlock.spring.schedule.JobPause;
import io.quorumlock.spring.schedule.JobStatus;
import io.quorumlock.spring.schedule.PastRun;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Scheduled methods as a person sees them at night. */
class JobTableTests {

	private static final Instant NOW = LocalDateTime.parse("2030-01-31T06:00")
		.atZone(ZoneId.systemDefault())
		.toInstant();

	private final List<JobStatus> jobs = List.of(
			new JobStatus("shop.Mail.send", "mail", null, "", null, JobStatus.State.PAUSED, null, null, null, null,
					new JobPause(NOW, null, "a"), null, List.of()),
			new JobStatus("shop.Stock.count", "stock", null, "", null, JobStatus.State.RUNNING, null, null, null, null,
					null, null,
					List.of(run(1, PastRun.Outcome.RUNNING, null), run(2, PastRun.Outcome.FAILED, "<b>"),
							run(3, PastRun.Outcome.CUT_SHORT, null), run(4, PastRun.Outcome.SUCCEEDED, null))));

	@Test
	void whatFailsComesFirstWithSinceWhenAndWhy() {
		JobTable table = new JobTable(this.jobs, NOW, null);
		assertThat(table.tile()).contains("1 of 2 failing", "1 paused");
		assertThat(table.html(String::valueOf))
			.containsSubsequence("Stock.count", "failing</span> since 05:57:00", "&lt;b&gt;",
					"running</span> for 60 s on a", "Mail.send", "paused")
			.doesNotContain("<b>", "<button");
	}

	@Test
	void buttonsAreThereIfTheEndpointAllowsThem() {
		assertThat(new JobTable(this.jobs, NOW, "lockjobs").html(String::valueOf)).containsSubsequence(
				"lockjobs/shop.Stock.count", "action=\"pause\"", "lockjobs/shop.Mail.send", "action=\"resume\"");
	}

	private static PastRun run(int minutesAgo, PastRun.Outcome outcome, String error) {
		Instant time = NOW.minus(Duration.ofMinutes(minutesAgo));
		return new PastRun(time, time, "a", null, outcome, error);
	}

}
