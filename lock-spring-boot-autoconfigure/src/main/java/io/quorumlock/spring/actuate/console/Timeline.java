package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Draws a timeline as SVG. Each bar is a period in which an instance held a lock or led a
 * role, and shows the instance's name if there is room.
 */
final class Timeline {

	private final Instant begin;

	private final Instant end;

	private final StringBuilder bars = new StringBuilder();

	private final StringJoiner words = new StringJoiner(", ").setEmptyValue("nobody");

	Timeline(Instant begin, Instant end) {
		this.begin = begin;
		this.end = end;
	}

	void add(String instance, String look, Instant from, Instant to) {
		Instant start = from.isBefore(this.begin) ? this.begin : from;
		String text = instance + " for " + Times.text(Duration.between(from, to));
		this.bars.append("""
				<svg x="%s" width="%s" class="%s"><title>%s</title><rect width="100%%" height="100%%"/>\
				<text x="5" y="14">%s</text></svg>""".formatted(share(this.begin, start), share(start, to), look,
				Html.escape(text), Html.escape(instance)));
		this.words.add(text);
	}

	private String share(Instant from, Instant to) {
		double whole = Duration.between(this.begin, this.end).toMillis();
		return String.format(Locale.ROOT, "%.2f%%", 100 * Math.max(0, Duration.between(from, to).toMillis()) / whole);
	}

	String html() {
		return "<svg class=\"timeline\" role=\"img\" aria-label=\"%s\">%s</svg>"
			.formatted(Html.escape(this.words.toString()), this.bars);
	}

}
