package io.quorumlock.benchmark.sidebyside;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;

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

	static String[] jvmOptions(Workload workload, Library library, List<String> uris) {
		return new String[] { "-Xmx2g", "-XX:+UseParallelGC", "-Dlogback.configurationFile=logback.xml",
				"-D" + WORKLOAD + "=" + workload, "-D" + LIBRARY + "=" + library,
				"-D" + NODES + "=" + String.join(",", uris) };
	}

	static Instances connect() {
		Workload workload = Workload.valueOf(System.getProperty(WORKLOAD));
		Library library = Library.valueOf(System.getProperty(LIBRARY));
		List<String> uris = List.of(System.getProperty(NODES).split(",", -1));
		return new Instances(workload,
				Stream.generate(() -> library.connect(uris)).limit(workload.instances()).toList());
	}

	@Override
	public void close() {
		this.clients.forEach(LockClient::close);
	}

}
