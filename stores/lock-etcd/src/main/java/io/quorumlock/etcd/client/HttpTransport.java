package io.quorumlock.etcd.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.time.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP clients and the threads on which requests wait for their answers. A request is
 * abandoned by interrupting its thread, which closes its connection.
 * <p>
 * {@link HttpClient#sendAsync} is not used, because it completes each request in the
 * JVM's common pool, where the application's tasks could delay a renewal.
 */
final class HttpTransport implements AutoCloseable {

	/** Has room for a read of 190 records of the largest size, in Base64. */
	private static final int MAX_ANSWER_BYTES = 128 * 1024 * 1024;

	/** The clients, by the host and the port of their member. */
	private final Map<String, MemberClient> clients = new HashMap<>();

	private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("lock-etcd-request"));

	HttpTransport(EtcdSettings settings, MemberClient.Lookup lookup) {
		SSLContext ssl = (settings.ssl() != null) ? SuppliedSslContext.of(settings.ssl()) : null;
		for (URI member : settings.members()) {
			this.clients.computeIfAbsent(member.getRawAuthority(), (key) -> new MemberClient(member, ssl, lookup));
		}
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
	 * Sends a request to a member, and waits for the end of the response.
	 * @param lines takes the lines of a successful response as they arrive, or is
	 * {@code null} to leave them in the body
	 */
	HttpResponse<String> send(URI target, HttpRequest.Builder request, @Nullable Predicate<String> lines)
			throws IOException, InterruptedException {
		return clientFor(target).send(target, request,
				(response) -> new ResponseBody(MAX_ANSWER_BYTES, (response.statusCode() == 200) ? lines : null));
	}

	/** Returns a factory for sockets with the same certificates as a member's client. */
	SSLSocketFactory secureSockets(URI member) {
		return clientFor(member).sslContext().getSocketFactory();
	}

	private MemberClient clientFor(URI target) {
		return Objects.requireNonNull(this.clients.get(target.getRawAuthority()));
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
		this.clients.values().forEach(MemberClient::close);
	}

}
