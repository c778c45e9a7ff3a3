package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.ItemProgress;
import io.quorumlock.spring.schedule.stored.JobFailureRule;
import io.quorumlock.spring.schedule.stored.JobPause;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import org.jspecify.annotations.Nullable;

/**
 * Renders the table of jobs. Jobs that are overdue, failing or paused come first.
 *
 * @param path the endpoint for the buttons, or {@code null} to show no buttons
 */
record JobTable(List<JobStatus> jobs, Instant now, @Nullable String path) {

	private static final int MAX_ROWS = 200;

	private static final int BARS = 20;

	private static final int HEIGHT = 24;

	private static final int STEP = 8;

	/** The package of a job that is named after its class and method. */
	private static final Pattern PACKAGE = Pattern.compile("^.+\\.(?=\\p{Lu}[^.]*\\.[^.]+$)");

	Stream<String> instances() {
		Stream<String> ofRuns = this.jobs.stream().flatMap((job) -> job.runs().stream()).map(HistoryEntry::instance);
		Stream<String> ofItems = this.jobs.stream()
			.flatMap((job) -> Optional.ofNullable(job.items()).map(ItemProgress::oldestRunning).stream())
			.map(ItemProgress.Running::instance);
		return Stream.concat(ofRuns, ofItems);
	}

	String tile() {
		if (this.jobs.isEmpty()) {
			return "";
		}
		long overdue = this.jobs.stream().filter((job) -> job.overdue() != null).count();
		long failing = this.jobs.stream().filter((job) -> !failures(job).isEmpty()).count();
		long paused = this.jobs.stream().filter((job) -> job.paused() != null).count();
		String mood = (overdue + failing > 0) ? "bad" : (paused > 0) ? "warn" : "good";
		String headline = (overdue > 0) ? overdue + " of " + this.jobs.size() + " overdue"
				: (failing > 0) ? failing + " of " + this.jobs.size() + " failing" : this.jobs.size() + " scheduled";
		List<String> details = new ArrayList<>();
		if (overdue > 0 && failing > 0) {
			details.add(failing + " failing");
		}
		if (overdue + failing == 0) {
			details.add("none failing");
		}
		if (paused > 0) {
			details.add(paused + " paused");
		}
		return Html.tile(mood, "Jobs", headline, String.join(", ", details));
	}

	String html(UnaryOperator<String> badge) {
		if (this.jobs.isEmpty()) {
			return "";
		}
		Stream<Html.Row> rows = this.jobs.stream()
			.sorted(Comparator.comparing((JobStatus job) -> job.overdue() == null)
				.thenComparing((job) -> failures(job).isEmpty())
				.thenComparing((job) -> job.paused() == null))
			.limit(MAX_ROWS)
			.map((job) -> Html.row("data-job=\"" + Html.escape(job.name()) + '"', title(job),
					state(job, badge) + items(job, badge), bars(job.runs()), due(job), buttons(job)));
		return Html.section("jobs", "Jobs",
				Html.table(List.of("Job", "State", "Last runs", "Due", ""), rows, "")
						+ Html.more(this.jobs.size() - MAX_ROWS) + "<p><small>Times are in "
						+ Html.escape(ZoneId.systemDefault().getId()) + ".</small></p>");
	}

	private static String title(JobStatus job) {
		String schedule = job.schedule() + ((job.zone() != null) ? " (" + job.zone() + ")" : "");
		return Html.name(shortName(job)) + "<small>" + Html.escape(schedule) + "</small>";
	}

	private static String shortName(JobStatus job) {
		return DynamicJobName.hasKey(job.name()) ? job.name() : PACKAGE.matcher(job.name()).replaceFirst("");
	}

	private static List<HistoryEntry> failures(JobStatus job) {
		return JobFailureRule.of(job.runs());
	}

	private String state(JobStatus job, UnaryOperator<String> badge) {
		List<String> lines = new ArrayList<>();
		JobPause pause = job.paused();
		if (pause != null) {
			lines.add(word("warn", "paused") + "since " + time(pause.since())
					+ ((pause.until() != null) ? " until " + time(pause.until()) : ""));
		}
		if (job.overdue() != null) {
			lines.add(word("bad", "overdue") + "by " + DurationFormat.text(job.overdue()));
		}
		List<HistoryEntry> failures = failures(job);
		if (!failures.isEmpty()) {
			HistoryEntry first = failures.get(failures.size() - 1);
			lines.add(word("bad", "failing") + "since " + time(first.startedAt())
					+ ((job.runs().indexOf(first) == BARS - 1) ? " or earlier" : "") + "<br><small>"
					+ Html.words(outcome(failures.get(0))) + "</small>");
		}
		job.runs().stream().filter((run) -> run.outcome() != Outcome.SKIPPED).findFirst().ifPresent((last) -> {
			String where = DurationFormat.text(duration(last)) + " on " + badge.apply(last.instance());
			if (last.outcome() == Outcome.RUNNING) {
				lines.add(word((job.overdue() != null) ? "warn" : "good", "running") + "for " + where);
			}
			else if (failures.isEmpty()) {
				lines.add("ran " + time(last.startedAt()) + " in " + where);
			}
		});
		// A skipped time is recorded by the run that follows it
		job.runs()
			.stream()
			.limit(2)
			.filter((run) -> run.outcome() == Outcome.SKIPPED)
			.findFirst()
			.ifPresent((run) -> lines.add(word("warn", "skipped") + "the runs due from " + time(run.dueAt())));
		return lines.isEmpty() ? "no run is recorded" : "<div>" + String.join("</div><div>", lines) + "</div>";
	}

	private String items(JobStatus job, UnaryOperator<String> badge) {
		return (job.items() != null) ? new ItemSummary(job.items(), this.now).html(badge) : "";
	}

	/**
	 * Renders the next scheduled time. It adds the time in the job's own time zone if
	 * that zone has a different offset.
	 */
	private String due(JobStatus job) {
		Instant next = job.next();
		if (next == null || job.paused() != null) {
			return "";
		}
		String text = ((job.overdue() != null && next.isBefore(this.now)) ? "was due " : "next ") + time(next);
		ZonedDateTime local = next.atZone((job.zone() != null) ? ZoneId.of(job.zone()) : ZoneId.systemDefault());
		return local.getOffset().equals(next.atZone(ZoneId.systemDefault()).getOffset()) ? text
				: text + "<br><small>" + DateTimeFormatter.ofPattern("HH:mm").format(local) + " in "
						+ Html.escape(local.getZone().getId()) + "</small>";
	}

	private static String word(String mood, String word) {
		return Html.state(mood, word) + " ";
	}

	/**
	 * Draws a bar for each run, the latest on the right. The height shows the duration,
	 * but a run that went wrong or was skipped has the full height.
	 */
	private String bars(List<HistoryEntry> runs) {
		long longest = runs.stream().mapToLong((run) -> duration(run).toMillis()).reduce(1, Math::max);
		StringBuilder svg = new StringBuilder(
				"<svg class=\"runs\" role=\"img\" aria-label=\"The last %s runs\" width=\"%s\" height=\"%s\">"
					.formatted(runs.size(), BARS * STEP, HEIGHT));
		for (int i = 0; i < runs.size(); i++) {
			HistoryEntry run = runs.get(i);
			boolean wentWrong = run.outcome() == Outcome.FAILED || run.outcome() == Outcome.CUT_SHORT
					|| run.outcome() == Outcome.SKIPPED;
			long height = wentWrong ? HEIGHT : 4 + 14 * Math.max(0, duration(run).toMillis()) / longest;
			svg.append("<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"6\" height=\"%s\"><title>%s</title></rect>"
				.formatted(run.outcome().name().toLowerCase(Locale.ROOT), (BARS - 1 - i) * STEP, HEIGHT - height,
						height, Html.escape(describe(run))));
		}
		return svg.append("</svg>").toString();
	}

	private String describe(HistoryEntry run) {
		String course = (run.outcome() == Outcome.SKIPPED) ? "" : ", started " + time(run.startedAt()) + " on "
				+ run.instance() + ((run.duration() != null) ? ", took " + DurationFormat.text(run.duration()) : "");
		return "Due " + time(run.dueAt()) + course + ": " + outcome(run);
	}

	private static String outcome(HistoryEntry run) {
		return Objects.requireNonNullElse(run.error(), run.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' '));
	}

	private Duration duration(HistoryEntry run) {
		return (run.outcome() == Outcome.RUNNING) ? Duration.between(run.startedAt(), this.now)
				: Objects.requireNonNullElse(run.duration(), Duration.ZERO);
	}

	private String time(Instant instant) {
		ZonedDateTime time = instant.atZone(ZoneId.systemDefault());
		boolean isToday = time.toLocalDate().equals(LocalDate.ofInstant(this.now, time.getZone()));
		return DateTimeFormatter.ofPattern(isToday ? "HH:mm:ss" : "yyyy-MM-dd HH:mm").format(time);
	}

	private String buttons(JobStatus job) {
		return (this.path == null) ? "" : button(job, (job.paused() != null) ? "Resume" : "Pause", " on all instances?")
				+ " " + button(job, "Run", " now?");
	}

	private String button(JobStatus job, String action, String question) {
		// A key may have characters that a path cannot have
		String selector = DynamicJobName.hasKey(job.name()) ? job.id() : job.name();
		return Html.button(action, shortName(job), this.path + "/" + selector, action + " " + shortName(job) + question,
				"data-arg-action=\"" + action.toLowerCase(Locale.ROOT) + '"');
	}

}
