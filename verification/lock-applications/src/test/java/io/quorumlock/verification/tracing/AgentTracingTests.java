package io.quorumlock.verification.tracing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link TracedApplication} with the OpenTelemetry Java agent, and prints for each
 * store how many spans and traces the library has added.
 */
@RealTime
@Installed(AgentTracingTests.JAVA)
class AgentTracingTests {

	/** A script of {@code .ci/install}, which starts Java with the agent. */
	static final String JAVA = "java-with-opentelemetry";

	/** A line of the agent's console exporter. */
	private static final Pattern SPAN = Pattern.compile("'(.*)' : (\\p{XDigit}{32}) .*thread\\.name=([^,}]*)");

	private static final String WORK = "Work.";

	@Test
	void onPostgresOnlyTheApplicationIsTraced() {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			check("PostgreSQL", "--spring.datasource.url=" + database.url());
		}
	}

	@Test
	void onRedisOnlyTheApplicationIsTraced() {
		try (RedisQuorum redis = RedisQuorum.shared(1)) {
			check("Redis", "--lock.nodes=" + redis.nodes());
		}
	}

	@Test
	@Installed("mongod")
	void onMongoDbOnlyTheApplicationIsTraced() {
		try (MongoServer mongo = MongoServer.start()) {
			check("MongoDB", "--lock.nodes=" + mongo.uri() + "/traced");
		}
	}

	@Test
	@Installed("etcd")
	void onEtcdOnlyTheApplicationIsTraced() {
		try (EtcdServer etcd = EtcdServer.start()) {
			check("etcd", "--lock.nodes=etcd://127.0.0.1:" + etcd.port());
		}
	}

	@Test
	void connectionThatTheLibraryUsedFirstIsStillTracedForTheApplication() {
		try (PostgresDatabase database = PostgresDatabase.create(); RedisQuorum redis = RedisQuorum.shared(1)) {
			List<Span> spans = check("PostgreSQL beside Redis", "--lock.nodes=datasource",
					"--spring.datasource.url=" + database.url(), "--spring.data.redis.url=" + redis.uris().get(0));
			assertThat(traces(spans, "EXISTS")).isEqualTo(traces(spans, WORK + "request"));
		}
	}

	private static List<Span> check(String store, String... arguments) {
		List<String> output = run(arguments);
		List<Span> spans = output.stream()
			.flatMap((line) -> SPAN.matcher(line).results())
			.map((match) -> new Span(match.group(1), match.group(2), match.group(3)))
			.toList();
		List<Span> added = spans.stream().filter((span) -> !span.isOfApplication()).toList();
		Collection<String> ownTraces = spans.stream()
			.filter(Span::isOfApplication)
			.map(Span::trace)
			.collect(Collectors.toSet());
		System.out.printf("%s: the application has %d traces, and the library has added %d spans and %d traces%n",
				store, ownTraces.size(), added.size(),
				added.stream().map(Span::trace).distinct().filter((trace) -> !ownTraces.contains(trace)).count());
		for (String callback : TracedApplication.CALLBACKS) {
			assertThat(traces(spans, WORK + callback)).as("the spans of '%s'", callback)
				.hasSize(Collections.frequency(output, TracedApplication.CALLED + callback))
				.isNotEmpty();
		}
		assertThat(traces(spans, WORK + "locked")).isEqualTo(traces(spans, WORK + "request"));
		assertThat(traces(spans, "TracedApplication.report")).containsAll(traces(spans, WORK + "job"));
		assertThat(added.stream().map((span) -> span.name() + " on " + span.thread()).distinct()).isEmpty();
		return spans;
	}

	/** Returns the trace of each span that has the given name. */
	private static List<String> traces(List<Span> spans, String name) {
		return spans.stream().filter((span) -> span.name().equals(name)).map(Span::trace).toList();
	}

	private static List<String> run(String... arguments) {
		List<String> options = new ArrayList<>(ChildJvm.QUICK);
		options.addAll(
				List.of("-Dotel.traces.exporter=console", "-Dotel.metrics.exporter=none", "-Dotel.logs.exporter=none",
						"-Dotel.instrumentation.methods.include=" + TracedApplication.Work.class.getName()
								+ "[start,request," + String.join(",", TracedApplication.CALLBACKS) + "]"));
		ChildJvm.Builder command = ChildJvm.of(TracedApplication.class)
			.java(Programs.find(JAVA).orElseThrow())
			.options(options)
			.arguments(arguments)
			.properties(List.of(TestTimeouts.properties()))
			.errorsAsOutput();
		List<String> output = new CopyOnWriteArrayList<>();
		try (ChildJvm jvm = command.start("the traced application", output::add)) {
			jvm.expect(ChildJvm.ENDED);
			assertThat(jvm.onExit().join()).as(() -> String.join("\n", output)).isZero();
		}
		return output;
	}

	private record Span(String name, String trace, String thread) {

		/** The startup and the requests of the application run on the main thread. */
		boolean isOfApplication() {
			return this.name.startsWith(WORK) || this.name.startsWith("TracedApplication.")
					|| this.thread.equals("main") || isOfApplicationsRedis() || isWaitForItemsAtShutdown();
		}

		/** The application's client logs in, and sends the command of a request. */
		private boolean isOfApplicationsRedis() {
			return this.thread.startsWith("lettuce-") && List.of("HELLO", "CLIENT", "EXISTS").contains(this.name);
		}

		private boolean isWaitForItemsAtShutdown() {
			return this.name.equals("QualifiedTask.run");
		}

	}

}
