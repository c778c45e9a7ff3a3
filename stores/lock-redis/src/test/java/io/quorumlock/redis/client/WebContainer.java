package io.quorumlock.redis.client;

import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Runs a {@link WebApplication} as a servlet container would: in a class loader of its
 * own, and on threads that outlive it.
 */
final class WebContainer implements AutoCloseable {

	private static final List<String> STEPS = List.of("deploy", "request", "undeploy");

	private final List<ExecutorService> threads = Stream.generate(Executors::newSingleThreadExecutor)
		.limit(STEPS.size())
		.toList();

	private final List<String> uris;

	private final List<WeakReference<ClassLoader>> loaders = new ArrayList<>();

	/** The steps after which the thread had a thread-local value of Netty. */
	final List<String> leavingValues = new ArrayList<>();

	WebContainer(List<String> uris) {
		this.uris = uris;
	}

	/**
	 * Deploys twice, and then answers each line with whether the first loader is gone.
	 */
	public static void main(String[] uris) throws Exception {
		PrintStream replies = System.out;
		System.setOut(System.err);
		try (WebContainer container = new WebContainer(List.of(uris))) {
			// Caches of the JDK keep the class loader that has used them last
			container.deployAndUndeploy();
			container.deployAndUndeploy();
			BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			while (commands.readLine() != null) {
				System.gc();
				replies.println(container.loaders.get(0).refersTo(null) ? "collected" : "kept");
			}
		}
	}

	@SuppressWarnings("unchecked")
	void deployAndUndeploy() throws Exception {
		List<URL> classPath = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
			classPath.add(Path.of(entry).toUri().toURL());
		}
		// The loader stays open for threads that are still ending
		ClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
		this.loaders.add(new WeakReference<>(loader));
		var application = (BiFunction<String, List<String>, Boolean>) loader.loadClass(WebApplication.class.getName())
			.getConstructor()
			.newInstance();
		for (int i = 0; i < STEPS.size(); i++) {
			String step = STEPS.get(i);
			if (this.threads.get(i).submit(() -> within(loader, () -> application.apply(step, this.uris))).get()) {
				this.leavingValues.add(step);
			}
		}
	}

	private static boolean within(ClassLoader loader, Callable<Boolean> step) throws Exception {
		ClassLoader own = Thread.currentThread().getContextClassLoader();
		Thread.currentThread().setContextClassLoader(loader);
		try {
			return step.call();
		}
		finally {
			Thread.currentThread().setContextClassLoader(own);
		}
	}

	@Override
	public void close() {
		this.threads.forEach(ExecutorService::shutdown);
	}

}
