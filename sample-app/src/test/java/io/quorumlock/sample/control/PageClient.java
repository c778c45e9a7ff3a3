package io.quorumlock.sample.control;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quorumlock.testkit.Await;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks the control room what the page asks, without a browser.
 */
final class PageClient {

	private final HttpClient http = HttpClient.newHttpClient();

	private final JsonMapper json = JsonMapper.builder().build();

	private final int port;

	private volatile String lastResponse = "no response";

	PageClient(int port) {
		this.port = port;
	}

	int port() {
		return this.port;
	}

	HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create("http://localhost:" + this.port + path));
	}

	HttpResponse<String> send(HttpRequest.Builder request) {
		try {
			HttpResponse<String> response = this.http.send(request.build(), BodyHandlers.ofString());
			this.lastResponse = response + "\n" + response.body();
			return response;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	HttpResponse<String> press(String process, String action) {
		return send(request("/processes/" + process + "/" + action).header("Content-Type", "application/json")
			.POST(BodyPublishers.noBody()));
	}

	JsonNode state() {
		return this.json.readTree(send(request("/state")).body());
	}

	String process(String name) {
		for (JsonNode process : state().get("processes")) {
			if (process.get("name").asString().equals(name)) {
				return process.get("state").asString();
			}
		}
		throw new AssertionError("There is no " + name);
	}

	long total(String ledger) {
		return state().at("/books/" + ledger + "/total").asLong();
	}

	/** The page that the actuator serves. */
	String locks() {
		return send(request("/actuator/lockconsole")).body();
	}

	String leader(String role) {
		Matcher row = Pattern
			.compile("data-role=\"" + role + "\">.*?</th><td[^>]*><span class=\"instance [^>]*>(\\w)</span> for")
			.matcher(locks());
		return row.find() ? row.group(1) : "";
	}

	void await(String what, Predicate<PageClient> condition) {
		Await.sparinglyUntil(what, () -> this, condition);
	}

	void awaitCalm() {
		await("everything runs",
				(page) -> !page.state().get("processes").toString().matches(".*\"state\":\"(?!running).*"));
		await("leaders", (page) -> !page.leader("reports").isEmpty() && !page.leader("settlement").isEmpty());
	}

	/** Returns the last response, which a failed wait prints. */
	@Override
	public String toString() {
		return this.lastResponse;
	}

}
