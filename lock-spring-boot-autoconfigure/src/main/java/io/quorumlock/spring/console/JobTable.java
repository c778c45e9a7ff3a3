package io.quorumlock.spring.console;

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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.quorumlock.spring.schedule.JobPause;
import io.quorumlock.spring.schedule.JobStatus;
import io.quorumlock.spring.schedule.PastRun;
import io.quorumlock.spring.schedule.PastRun.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled methods as a part of the page: what fails or is paused comes first.
 * Without a path it has no buttons.
 */
record JobTable(List<JobStatus> jobs, Instant now, @Nullable String path) {

	private static final int BARS = 20;

	private static final int HEIGHT = 24;

	private static final int STEP = 8;

	Stream<String> instances() {
		return this.jobs.stream().flatMap((job) -> job.runs().stream()).map(PastRun::instance);
	}

	String tile() {
		long failing = this.jobs.stream().filter((job) -> !failures(job).isEmpty()).count();
		long paused = this.jobs.stream().filter((job) -> job.paused() != null).count();
		return this.jobs.isEmpty() ? ""
				: Html.tile((failing > 0) ? "bad" : (paused > 0) ? "warn" : "good", "Jobs",
						((failing > 0) ? failing : "none") + " of " + this.jobs.size() + " failing",
						(paused > 0) ? paused + " paused" : "");
	}

	String html(UnaryOperator<String> badge) {
		Stream<String> rows = this.jobs.stream()
			.sorted(Comparator.comparing((JobStatus job) -> failures(job).isEmpty())
				.thenComparing((job) -> job.paused() == null))
			.map((job) -> Html.row("data-job=\"" + Html.escape(job.name()) + '"', Html.escape(shortName(job)),
					state(job, badge), bars(job.runs()),
					(job.next() != null && job.paused() == null) ? "next " + time(job.next()) : "", buttons(job)));
		return this.jobs.isEmpty() ? ""
				: Html.section("jobs", "Jobs", Html.table(List.of("Job", "State", "Last runs", "Due", ""), rows, ""));
	}

	private static String shortName(JobStatus job) {
		return job.name().substring(job.name().lastIndexOf('.', job.name().lastIndexOf('.') - 1) + 1);
	}

	/** Those since the last run that went well, the latest first. */
	private static List<PastRun> failures(JobStatus job) {
		return job.runs()
			.stream()
			.filter((run) -> run.outcome() != Outcome.RUNNING)
			.takeWhile((run) -> run.outcome() == Outcome.FAILED || run.outcome() == Outcome.CUT_SHORT)
			.toList();
	}

	private String state(JobStatus job, UnaryOperator<String> badge) {
		List<String> lines = new ArrayList<>();
		JobPause pause = job.paused();
		if (pause != null) {
			lines.add(word("warn", "paused") + "since " + time(pause.since())
					+ ((pause.until() != null) ? " until " + time(pause.until()) : ""));
		}
		List<PastRun> failures = failures(job);
		if (!failures.isEmpty()) {
			PastRun first = failures.get(failures.size() - 1);
			lines.add(word("bad", "failing") + "since " + time(first.startedAt())
					+ ((job.runs().indexOf(first) == BARS - 1) ? " or earlier" : "") + "<br><small>"
					+ Html.escape(outcome(failures.get(0))) + "</small>");
		}
		job.runs().stream().findFirst().ifPresent((last) -> {
			if (last.outcome() == Outcome.RUNNING) {
				lines.add(word("good", "running") + "for " + Times.text(duration(last)) + " on "
						+ badge.apply(last.instance()));
			}
			else if (lines.isEmpty()) {
				lines.add("ran " + time(last.startedAt()) + " in " + Times.text(duration(last)) + " on "
						+ badge.apply(last.instance()));
			}
		});
		return lines.isEmpty() ? "no run is known" : String.join("<br>", lines);
	}

	private static String word(String mood, String word) {
		return "<span class=\"state " + mood + "\">" + word + "</span> ";
	}

	/**
	 * The latest on the right, each as high as it took long. One that went wrong has the
	 * full height.
	 */
	private String bars(List<PastRun> runs) {
		long longest = runs.stream().mapToLong((run) -> duration(run).toMillis()).reduce(1, Math::max);
		StringBuilder svg = new StringBuilder(
				"<svg class=\"runs\" role=\"img\" aria-label=\"The last %s runs\" width=\"%s\" height=\"%s\">"
					.formatted(runs.size(), BARS * STEP, HEIGHT));
		for (int i = 0; i < runs.size(); i++) {
			PastRun run = runs.get(i);
			boolean wentWrong = run.outcome() == Outcome.FAILED || run.outcome() == Outcome.CUT_SHORT;
			long height = wentWrong ? HEIGHT : 4 + 14 * Math.max(0, duration(run).toMillis()) / longest;
			String title = "Due " + time(run.dueAt()) + ", started " + time(run.startedAt()) + " on " + run.instance()
					+ ((run.duration() != null) ? ", took " + Times.text(run.duration()) : "") + ": " + outcome(run);
			svg.append("<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"6\" height=\"%s\"><title>%s</title></rect>"
				.formatted(run.outcome().name().toLowerCase(Locale.ROOT), (BARS - 1 - i) * STEP, HEIGHT - height,
						height, Html.escape(title)));
		}
		return svg.append("</svg>").toString();
	}

	private static String outcome(PastRun run) {
		return Objects.requireNonNullElse(run.error(), run.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' '));
	}

	private Duration duration(PastRun run) {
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
		return Html.button(action, shortName(job), this.path + "/" + job.name(),
				action + " " + shortName(job) + question, "data-arg-action=\"" + action.toLowerCase(Locale.ROOT) + '"');
	}

}
