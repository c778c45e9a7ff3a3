package io.quorumlock.benchmark.sidebyside;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import io.quorumlock.benchmark.sidebyside.Workload.Contestant;
import io.quorumlock.benchmark.versions.ReleasedVersion;

/**
 * The task of a forked JVM, given as system properties, and its clients.
 *
 * @param workload the work
 * @param clients one for each instance of a service
 */
record Instances(Workload workload, List<LockClient> clients) implements AutoCloseable {

	private static final String WORKLOAD = "sidebyside.workload";

	private static final String LIBRARY = "sidebyside.library";

	private static final String NODES = "sidebyside.nodes";

	private static final String RELEASE = "sidebyside.release";

	static String[] jvmOptions(Workload workload, Contestant contestant, List<String> uris) {
		String release = contestant.release();
		return new String[] { "-Xmx2g", "-XX:+UseParallelGC", "-Dlogback.configurationFile=logback.xml",
				"-D" + WORKLOAD + "=" + workload, "-D" + LIBRARY + "=" + contestant.library(),
				"-D" + RELEASE + "=" + ((release != null) ? ReleasedVersion.jar(release) : ""),
				"-D" + NODES + "=" + String.join(",", uris) };
	}

	static Instances connect() {
		Workload workload = Workload.valueOf(System.getProperty(WORKLOAD));
		Library library = Library.valueOf(System.getProperty(LIBRARY));
		List<String> uris = List.of(System.getProperty(NODES).split(",", -1));
		String jar = System.getProperty(RELEASE, "");
		BiFunction<Library, List<String>, LockClient> connector = jar.isEmpty() ? Library::connect
				: new ReleaseLoader(jar)::connect;
		return new Instances(workload,
				Stream.generate(() -> connector.apply(library, uris)).limit(workload.instances()).toList());
	}

	@Override
	public void close() {
		this.clients.forEach(LockClient::close);
	}

}
