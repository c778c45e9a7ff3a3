package io.quorumlock.etcd.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

import javax.net.ssl.SSLSocketFactory;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.time.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client and the threads on which requests wait for their answers. A request is
 * abandoned by interrupting its thread, which closes its connection.
 * <p>
 * {@link HttpClient#sendAsync} is not used, because it completes each request in the
 * JVM's common pool, where the application's tasks could delay a renewal.
 */
final class HttpTransport implements AutoCloseable {

	/** Has room for a read of 190 records of the largest size, in Base64. */
	private static final int MAX_ANSWER_BYTES = 128 * 1024 * 1024;

	private final HttpClient http;

	private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("lock-etcd-request"));

	/** The thread of the HTTP client, once it has run a task. */
	private volatile @Nullable Thread selector;

	HttpTransport(EtcdSettings settings) {
		HttpClient.Builder builder = HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.proxy(HttpClient.Builder.NO_PROXY)
			.executor(this::runHere);
		if (settings.ssl() != null) {
			builder.sslContext(SuppliedSslContext.of(settings.ssl()));
		}
		this.http = builder.build();
	}

	/** Runs a task of the HTTP client. None of them blocks, so none needs a thread. */
	private void runHere(Runnable task) {
		if (this.selector == null && Thread.currentThread().getName().endsWith("-SelectorManager")) {
			this.selector = Thread.currentThread();
		}
		task.run();
	}

	/** Runs a task that sends requests. */
	<T> Future<T> start(Callable<T> task) {
		try {
			return this.threads.submit(task);
		}
		catch (RejectedExecutionException ex) {
			throw EtcdProblems.closed();
		}
	}

	/**
	 * Sends a request, and waits for the end of the response.
	 * @param lines takes the lines of a successful response as they arrive, or is
	 * {@code null} to leave them in the body
	 */
	HttpResponse<String> send(HttpRequest request, @Nullable Predicate<String> lines)
			throws IOException, InterruptedException {
		return this.http.send(request,
				(response) -> new ResponseBody(MAX_ANSWER_BYTES, (response.statusCode() == 200) ? lines : null));
	}

	/** Returns a factory for sockets with the same certificates as the HTTP client. */
	SSLSocketFactory secureSockets() {
		return this.http.sslContext().getSocketFactory();
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
		// The HTTP client of Java 17 has no close method. It closes its connections when
		// its thread is interrupted, or else when it is garbage collected
		Thread thread = this.selector;
		if (thread != null) {
			thread.interrupt();
		}
	}

}
