package io.quorumlock.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A real Prometheus on the loopback interface. It scrapes Spring Boot applications and
 * evaluates its rules twice a second. A test that uses it carries
 * {@code @Installed(PrometheusServer.PROGRAM)}.
 */
public final class PrometheusServer implements AutoCloseable {

	/** The program that {@code .ci/install} provides. */
	public static final String PROGRAM = "prometheus";

	private static final String CONFIGURATION = """
			global: {scrape_interval: 500ms, evaluation_interval: 500ms}
			rule_files: [rules.yml]
			scrape_configs:
			  - job_name: shop
			    metrics_path: /actuator/prometheus
			    static_configs: [{targets: [%s]}]
			""";

	private final ServerProcesses processes = new ServerProcesses(PROGRAM);

	private final String address = ServerProcesses.HOST + ":" + FreePorts.next();

	private PrometheusServer() {
	}

	/**
	 * Starts a server, and waits until it answers.
	 * @param rules the text of a file with rules
	 * @param ports the ports of the applications, which need not run yet
	 * @return the server
	 */
	public static PrometheusServer start(String rules, List<Integer> ports) {
		PrometheusServer server = new PrometheusServer();
		ServerProcesses processes = server.processes;
		processes.write("rules.yml", rules);
		processes.write("prometheus.yml",
				CONFIGURATION.formatted(ports.stream()
					.map((port) -> "'" + ServerProcesses.HOST + ":" + port + "'")
					.collect(Collectors.joining(", "))));
		processes.serve(
				List.of(ServerProcesses.program(PROGRAM).toString(), "--config.file=prometheus.yml",
						"--storage.tsdb.path=data", "--web.listen-address=" + server.address),
				Map.of(), () -> processes.output().contains("Server is ready"));
		return server;
	}

	/**
	 * Evaluates an expression at the present time.
	 * @param expression an expression in PromQL whose result is an instant vector
	 * @return the JSON array of the series in the result, which is {@code []} if there
	 * are none
	 */
	public String query(String expression) {
		URI uri = URI.create("http://" + this.address + "/api/v1/query?query="
				+ URLEncoder.encode(expression, StandardCharsets.UTF_8));
		try (InputStream body = uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
			String json = new String(body.readAllBytes(), StandardCharsets.UTF_8);
			return json.replaceFirst("(?s).*?\"result\":(\\[.*?])}(,\"(warnings|infos)\".*)?}\\s*$", "$1");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Waits until the result of an expression has a series.
	 * @param expression an expression in PromQL whose result is an instant vector
	 */
	public void await(String expression) {
		Await.sparinglyUntil("Prometheus has " + expression, () -> query(expression), (seen) -> seen.startsWith("[{"));
	}

	@Override
	public void close() {
		this.processes.remove();
	}

}
