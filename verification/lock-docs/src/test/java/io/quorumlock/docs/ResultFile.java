package io.quorumlock.docs;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page that a benchmark has written. Each method fails if the page lacks what it asks
 * for.
 *
 * @param path where the page is, seen from the root of the repository
 * @param text what the page says
 */
record ResultFile(String path, String text) {

	static ResultFile read(String name) {
		String path = "verification/lock-benchmarks/results/" + name;
		return new ResultFile(path, Page.read(Page.ROOT.resolve(path)).text());
	}

	/** Returns the command that measures the page, without the option to publish it. */
	String command() {
		return find("written by `(.+?)`").replace(" -Dpublish", "");
	}

	/** Returns the value of the first line of the form {@code - name: value}. */
	String fact(String name) {
		return find("^- " + Pattern.quote(name) + ": (.+)$");
	}

	/**
	 * Returns the machine, as a phrase such as "2 processor cores, Java 17 and Linux".
	 */
	String machine() {
		return "%s processor cores, Java %s and %s".formatted(fact("Processor cores"),
				fact("Java").replaceFirst("\\+.*", ""), fact("Operating system").replaceFirst("-.*", ""));
	}

	/** Returns the table below a heading. */
	Table table(String heading) {
		String section = find("(?s)^#+ " + Pattern.quote(heading) + "\n(.*?)(?=^#|\\z)");
		if (section.contains("Unlike the rest of this page")) {
			throw new IllegalStateException("The summary names one machine and one set of versions, but '" + heading
					+ "' in " + this.path + " was measured with others. Measure the whole page again");
		}
		List<List<String>> lines = section.lines()
			.filter((line) -> line.startsWith("|"))
			.map((line) -> Arrays.stream(line.substring(1).split("\\|")).map(String::strip).toList())
			.toList();
		return new Table(heading, lines.get(0), lines.subList(2, lines.size()));
	}

	private String find(String regex) {
		Matcher matcher = Pattern.compile(regex, Pattern.MULTILINE).matcher(this.text);
		if (!matcher.find()) {
			throw new IllegalStateException(this.path + " has nothing that matches " + regex);
		}
		return matcher.group(1);
	}

	/**
	 * A table whose rows are named by their first cell.
	 *
	 * @param heading the heading above the table
	 * @param columns the headings of the columns
	 * @param rows the cells of each row
	 */
	record Table(String heading, List<String> columns, List<List<String>> rows) {

		List<String> rowNames() {
			return this.rows.stream().map((row) -> row.get(0)).toList();
		}

		/** Returns a cell, without the range in brackets that follows a median. */
		String cell(String row, String column) {
			return wholeCell(row, column).replaceFirst(" \\(.*", "");
		}

		String wholeCell(String row, String column) {
			if (!rowNames().contains(row) || !this.columns.contains(column)) {
				throw new IllegalStateException("'%s' has no cell for %s and %s".formatted(this.heading, row, column));
			}
			return this.rows.get(rowNames().indexOf(row)).get(this.columns.indexOf(column));
		}

		/** Returns the number with which a cell begins. */
		double number(String row, String column) {
			return Double.parseDouble(cell(row, column).replace(",", "").replaceFirst(" .*", ""));
		}

	}

}
