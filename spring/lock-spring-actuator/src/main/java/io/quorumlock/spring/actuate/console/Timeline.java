package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Draws a timeline as SVG. Each bar is a period in which an instance held a lock or led a
 * role, and shows the instance's name if there is room for all of it.
 */
final class Timeline {

	/** A bar that is shorter than this percentage has no room for any name. */
	private static final double SHORTEST_LABELED = 1.5;

	private final Instant begin;

	private final Instant end;

	private final StringBuilder bars = new StringBuilder();

	private final StringJoiner words = new StringJoiner(", ").setEmptyValue("nobody");

	Timeline(Instant begin, Instant end) {
		this.begin = begin;
		this.end = end;
	}

	void add(String instance, String cssClass, Instant from, Instant to) {
		Instant start = from.isBefore(this.begin) ? this.begin : from;
		String text = instance + " for " + DurationFormat.text(Duration.between(from, to));
		double width = percent(start, to);
		// Only the browser can measure the name, and it can hide it only in HTML
		String label = (width < SHORTEST_LABELED) ? "" : """
				<foreignObject width="100%%" height="100%%"><div><span>%s</span></div></foreignObject>"""
			.formatted(Html.escape(instance));
		this.bars.append(String.format(Locale.ROOT, """
				<svg x="%.2f%%" width="%.2f%%" class="%s"><title>%s</title><rect width="100%%" height="100%%"/>\
				%s</svg>""", percent(this.begin, start), width, cssClass, Html.escape(text), label));
		this.words.add(text);
	}

	private double percent(Instant from, Instant to) {
		double whole = Duration.between(this.begin, this.end).toMillis();
		return 100 * Math.max(0, Duration.between(from, to).toMillis()) / whole;
	}

	String html() {
		return "<svg class=\"timeline\" role=\"img\" aria-label=\"%s\">%s</svg>"
			.formatted(Html.escape(this.words.toString()), this.bars);
	}

}
