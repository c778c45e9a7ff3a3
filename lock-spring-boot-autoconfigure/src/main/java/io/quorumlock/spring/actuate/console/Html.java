package io.quorumlock.spring.actuate.console;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.web.util.HtmlUtils;

/**
 * Helpers that render the building blocks of the console page.
 */
final class Html {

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
	static String table(List<String> titles, Stream<String> rows, String empty) {
		String content = rows.collect(Collectors.joining("\n"));
		return content.isEmpty() ? "<p>" + empty + "</p>"
				: titles.stream()
					.map((title) -> title.isEmpty() ? "<td></td>" : "<th scope=\"col\">" + title + "</th>")
					.collect(Collectors.joining("", "<table><thead><tr>",
							"</tr></thead><tbody>\n" + content + "\n</tbody></table>"));
	}

	/** Renders a table row whose first cell is its header. */
	static String row(String attributes, String title, String... cells) {
		return "<tr " + attributes + "><th scope=\"row\">" + title + "</th><td>" + String.join("</td><td>", cells)
				+ "</td></tr>";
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

	static String tile(String mood, String title, String text, String detail) {
		return "<div class=\"%s\"><dt>%s</dt><dd><b>%s</b> <span>%s</span></dd></div>".formatted(mood, title, text,
				detail);
	}

}
