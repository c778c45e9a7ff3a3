package io.quorumlock.spring.actuate.console;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.web.util.HtmlUtils;

/**
 * Helpers that render the building blocks of the console page.
 */
final class Html {

	/** A name up to this length stays on one line. */
	private static final int SHORT_NAME = 22;

	/** The places between the words of a name: after a separator, or in camel case. */
	private static final Pattern WORD_BOUNDARY = Pattern
		.compile("(?<=[/._:,-])(?=[^/._:,-])|(?<=\\p{Ll})(?=\\p{Lu}\\p{Ll})");

	private Html() {
	}

	/** Renders a section with a title. Its content scrolls if it is too wide. */
	static String section(String id, String title, String content) {
		return """
				<section id="lock-%1$s">
				<h2 id="lock-%1$s-title">%2$s</h2>
				<div class="table" tabindex="0" role="region" aria-labelledby="lock-%1$s-title">%3$s</div>
				</section>""".formatted(id, title, content);
	}

	/** Renders a table, or the given sentence if there are no rows. */
	static String table(List<String> titles, Stream<Row> rows, String empty) {
		String content = rows.map((row) -> row.html(titles)).collect(Collectors.joining("\n"));
		return content.isEmpty() ? "<p>" + empty + "</p>"
				: titles.stream()
					.map((title) -> title.isEmpty() ? "<td></td>" : "<th scope=\"col\">" + title + "</th>")
					.collect(Collectors.joining("", "<table><thead><tr>",
							"</tr></thead><tbody>\n" + content + "\n</tbody></table>"));
	}

	static Row row(String attributes, String title, String... cells) {
		return new Row(attributes, title, List.of(cells));
	}

	/** Renders a button that asks for confirmation and then sends a request. */
	static String button(String label, String subject, String path, String question, String arguments) {
		return """
				<button type="button" data-post="%s" data-question="%s" %s>%s<span class="unseen"> %s</span></button>"""
			.formatted(escape(path), escape(question), arguments, label, escape(subject));
	}

	/**
	 * Escapes text for HTML. Carriage returns are escaped too, because a browser would
	 * change them inside an attribute.
	 */
	static String escape(String text) {
		return HtmlUtils.htmlEscape(text, "UTF-8").replace("\r", "&#13;");
	}

	/** Renders a name. If it is long, the browser may break it between its words. */
	static String name(String name) {
		return name("name", name);
	}

	static String name(String classes, String name) {
		return "<span class=\"" + classes + ((name.length() > SHORT_NAME) ? " long" : "") + "\">" + words(name)
				+ "</span>";
	}

	/**
	 * Escapes text, and lets the browser break the long names in it, such as that of an
	 * exception, between their words.
	 */
	static String words(String text) {
		return Stream.of(text.split(" ", -1))
			.map((part) -> (part.length() <= SHORT_NAME) ? escape(part)
					: WORD_BOUNDARY.splitAsStream(part).map(Html::escape).collect(Collectors.joining("<wbr>")))
			.collect(Collectors.joining(" "));
	}

	static String state(String mood, String word) {
		return "<span class=\"state " + mood + "\">" + word + "</span>";
	}

	/** Returns a number with a noun whose plural is regular. */
	static String count(long number, String noun) {
		return number + " " + noun + ((number == 1) ? "" : "s");
	}

	/** Renders the number of rows that a table has left out, if there are any. */
	static String more(int rows) {
		return (rows > 0) ? "<p>… and " + rows + " more</p>" : "";
	}

	static String tile(String mood, String title, String text, String detail) {
		return "<div class=\"%s\"><dt>%s</dt><dd><b>%s</b> <span>%s</span></dd></div>".formatted(mood, title, text,
				detail);
	}

	/** A table row whose first cell is its header. */
	record Row(String attributes, String title, List<String> cells) {

		/** Each cell repeats the title of its column, which a narrow window shows. */
		private String html(List<String> titles) {
			StringBuilder html = new StringBuilder(
					"<tr " + this.attributes + "><th scope=\"row\">" + this.title + "</th>");
			for (int i = 0; i < this.cells.size(); i++) {
				html.append("<td data-title=\"%s\">%s</td>".formatted(titles.get(i + 1), this.cells.get(i)));
			}
			return html.append("</tr>").toString();
		}

	}

}
