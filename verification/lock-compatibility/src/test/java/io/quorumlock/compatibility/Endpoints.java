package io.quorumlock.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import org.springframework.boot.json.JsonParserFactory;

/**
 * Calls the actuator endpoints of an application, and writes down the form of the
 * answers.
 *
 * @param port the port of the application
 * @param ownNames matches the names of the application, which are keys in JSON
 * @param lines where the form is written down
 */
record Endpoints(int port, String ownNames, Set<String> lines) {

	private static final HttpClient client = HttpClient.newHttpClient();

	HttpResponse<String> get(String path) {
		return send(request(path));
	}

	HttpResponse<String> post(String path, String body) {
		return send(request(path).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
	}

	private HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create("http://localhost:" + this.port + "/actuator/" + path));
	}

	private static HttpResponse<String> send(HttpRequest.Builder request) {
		try {
			return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Writes down the status of a response, and the paths and types of its JSON. */
	void show(String operation, HttpResponse<String> response) {
		this.lines.add(operation + " " + response.statusCode());
		if (response.body().startsWith("{")) {
			add(operation + " ", JsonParserFactory.getJsonParser().parseMap(response.body()));
		}
	}

	/** Writes down the types of the audit events so far, and the keys of their data. */
	void showAuditEvents(String typePrefix) {
		Map<String, Object> audit = JsonParserFactory.getJsonParser().parseMap(get("auditevents").body());
		for (Object each : (List<?>) audit.get("events")) {
			Map<?, ?> event = (Map<?, ?>) each;
			if (event.get("type").toString().startsWith(typePrefix)) {
				String line = "audit " + event.get("type");
				this.lines.add(line);
				((Map<?, ?>) event.get("data")).keySet().forEach((key) -> this.lines.add(line + " " + key));
			}
		}
	}

	private void add(String path, Object value) {
		if (value instanceof Map<?, ?> map) {
			map.forEach((key, each) -> add(path + "." + (key.toString().matches(this.ownNames) ? "*" : key), each));
		}
		else if (value instanceof List<?> list) {
			list.forEach((each) -> add(path + "[]", each));
		}
		else if (value != null) {
			String type = (value instanceof Number) ? "number"
					: value.getClass().getSimpleName().toLowerCase(Locale.ROOT);
			this.lines.add(path.replace(" .", " ") + " " + type);
		}
	}

}
