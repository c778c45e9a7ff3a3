import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * Stands in for Maven Central's Publisher Portal on a free port of the loopback address.
 * Its argument is a folder, into which it writes its address and each uploaded bundle. It
 * accepts the token in {@code CENTRAL_USERNAME} and {@code CENTRAL_PASSWORD}. It rejects
 * a deployment with the name {@code invalid}, and leaves one with the name {@code cut}
 * without an answer.
 */
final class MockPortal {

	private static final String OUTAGE = "outage";

	private final String authorization = "Bearer " + Base64.getEncoder()
		.encodeToString((System.getenv("CENTRAL_USERNAME") + ":" + System.getenv("CENTRAL_PASSWORD"))
			.getBytes(StandardCharsets.UTF_8));

	private final String deployment = UUID.randomUUID().toString();

	/** The answers to the next requests for the state. The last one is repeated. */
	private final Deque<String> states = new ArrayDeque<>();

	private final Path folder;

	private int uploads;

	private MockPortal(Path folder) {
		this.folder = folder;
	}

	public static void main(String[] args) throws IOException {
		MockPortal portal = new MockPortal(Path.of(args[0]));
		HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		server.createContext("/", portal::handle);
		server.start();
		Files.writeString(portal.folder.resolve("address"), "http://127.0.0.1:" + server.getAddress().getPort());
	}

	private void handle(HttpExchange exchange) throws IOException {
		// This character set maps each byte to one character.
		String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
		String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
		if (!this.authorization.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
			answer(exchange, 401, "{\"error\":{\"message\":\"Invalid token\"}}");
		}
		else if (request.matches("POST /api/v1/publisher/upload\\?name=[^&]+&publishingType=AUTOMATIC")
				&& body.contains("name=\"bundle\"; filename=")) {
			receive(exchange, request, body);
		}
		else if (request.equals("POST /api/v1/publisher/status?id=" + this.deployment)) {
			tellState(exchange);
		}
		else {
			answer(exchange, 400, "Unknown request: " + request);
		}
	}

	private void receive(HttpExchange exchange, String request, String body) throws IOException {
		String bundle = body.substring(body.indexOf("\r\n\r\n") + 4, body.lastIndexOf("\r\n--"));
		this.uploads++;
		Files.writeString(this.folder.resolve("upload-" + this.uploads + ".zip"), bundle, StandardCharsets.ISO_8859_1);
		if (request.contains("name=cut&")) {
			exchange.close();
			return;
		}
		this.states.clear();
		this.states.addAll(request.contains("name=invalid&") ? List.of("VALIDATING", "FAILED")
				: List.of("VALIDATING", OUTAGE, "PUBLISHING"));
		answer(exchange, 201, this.deployment);
	}

	private void tellState(HttpExchange exchange) throws IOException {
		String state = (this.states.size() > 1) ? this.states.remove() : this.states.element();
		if (state.equals(OUTAGE)) {
			answer(exchange, 503, "Try again");
			return;
		}
		String errors = state.equals("FAILED") ? ",\"errors\":{\"common\":[\"Namespace is not allowed\"]}" : "";
		answer(exchange, 200,
				"{\"deploymentId\":\"" + this.deployment + "\",\"deploymentState\":\"" + state + "\"" + errors + "}");
	}

	private static void answer(HttpExchange exchange, int status, String text) throws IOException {
		byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
		exchange.sendResponseHeaders(status, bytes.length);
		exchange.getResponseBody().write(bytes);
		exchange.close();
	}

}
