package io.quorumlock.benchmark.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.quorumlock.benchmark.Report;

/** The table that a workload fills. */
public final class Figures {

	private final List<String> columns;

	private final List<List<String>> rows = new ArrayList<>();

	/** Creates a table without rows. */
	public Figures(String... columns) {
		this.columns = List.of(columns);
	}

	/** Adds a row, from a format in which a vertical bar separates the cells. */
	@SuppressWarnings("AnnotateFormatMethod")
	public void add(String format, Object... values) {
		this.rows.add(List.of(String.format(Locale.ROOT, format, values).split(" \\| ", -1)));
	}

	String toMarkdown() {
		return Report.table(this.columns, this.rows.stream());
	}

	/** Returns a percentile of some times, in milliseconds. */
	public static double millisAt(int percentile, List<Long> nanos) {
		return nanos.isEmpty() ? Double.NaN
				: nanos.stream().sorted().toList().get(nanos.size() * percentile / 100) / 1e6;
	}

}
