package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.quorumlock.spring.schedule.stored.ItemProgress;

/**
 * Renders the progress of a job's latest round of items, for the job's table row.
 */
record ItemSummary(ItemProgress items, Instant now) {

	String html(UnaryOperator<String> badge) {
		return "<div class=\"items\">" + bar() + counts() + details(badge) + "</div>";
	}

	private String counts() {
		return this.items.done() + " of " + this.items.total() + ((this.items.total() == 1) ? " item" : " items")
				+ " done" + ((this.items.running() > 0) ? ", " + this.items.running() + " running" : "")
				+ ((this.items.failed() > 0) ? ", <b>" + this.items.failed() + " failed</b>" : "");
	}

	/**
	 * Renders the progress bar. It only repeats the counts, so screen readers skip it.
	 */
	private String bar() {
		int done = this.items.done();
		int failed = this.items.failed();
		return "<svg aria-hidden=\"true\">" + segment("succeeded", 0, done) + segment("failed", done, failed)
				+ segment("running", done + failed, this.items.running()) + "</svg>";
	}

	private String segment(String state, int before, int count) {
		double percent = 100.0 / Math.max(1, this.items.total());
		return (count == 0) ? ""
				: String.format(Locale.ROOT, "<rect class=\"%s\" x=\"%.2f%%\" width=\"%.2f%%\" height=\"100%%\"/>",
						state, before * percent, count * percent);
	}

	/**
	 * Lists the oldest running item and the failed items. Items that failed with the same
	 * error share a line.
	 */
	private String details(UnaryOperator<String> badge) {
		List<String> lines = new ArrayList<>();
		ItemProgress.Running oldest = this.items.oldestRunning();
		if (oldest != null) {
			lines.add("Oldest running: " + code(oldest.item()) + " for "
					+ DurationFormat.text(Duration.between(oldest.since(), this.now)) + " on "
					+ badge.apply(oldest.instance()));
		}
		this.items.failures()
			.stream()
			.collect(Collectors.groupingBy(ItemProgress.Failure::error, LinkedHashMap::new,
					Collectors.mapping((failure) -> code(failure.item()), Collectors.joining(", "))))
			.forEach((error, names) -> lines.add("Failed: " + names + " with " + Html.words(error)));
		int unnamed = this.items.failed() - this.items.failures().size();
		if (unnamed > 0 && !this.items.failures().isEmpty()) {
			lines.add(unnamed + " more failed; see the logs");
		}
		return lines.isEmpty() ? "" : "<ul><li>" + String.join("</li><li>", lines) + "</li></ul>";
	}

	private static String code(String item) {
		return "<code>" + Html.words(item) + "</code>";
	}

}
