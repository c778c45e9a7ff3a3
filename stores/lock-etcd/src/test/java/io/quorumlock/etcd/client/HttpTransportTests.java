package io.quorumlock.etcd.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Predicate;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.DaemonThreads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** Tests for {@link HttpTransport}, with members whose names the test controls. */
class HttpTransportTests {

	private static final String GOOD = "stack_etcd1";

	/** Gets no answer until the test ends the silence. */
	private static final String SILENT = "stack_etcd2";

	private static final String UNKNOWN = "stack_etcd3";

	private final List<String> asked = new CopyOnWriteArrayList<>();

	private final List<String> received = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Void> silence = new CompletableFuture<>();

	private final CompletableFuture<Void> lateRequest = new CompletableFuture<>();

	private ServerSocket server;

	private HttpTransport transport;

	@BeforeEach
	void start() throws IOException {
		this.server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
		DaemonThreads.thread(this::serve, "member").start();
		this.transport = new HttpTransport(
				EtcdSettings.of(member(GOOD), member(SILENT), member(UNKNOWN), member("127.0.0.1")), this::lookUp);
	}

	@AfterEach
	void stop() throws IOException {
		this.silence.complete(null);
		this.transport.close();
		this.server.close();
	}

	@Test
	void silentNameKeepsOneThreadAndDelaysNeitherOtherMembersNorTheShutdown() throws Exception {
		Future<Integer> first = this.transport.start(() -> get(SILENT, "/late", this.lateRequest));
		Await.until("the look-up has begun", () -> this.asked.contains(SILENT));
		CompletableFuture<Thread> waiter = new CompletableFuture<>();
		CompletableFuture<Void> ended = new CompletableFuture<>();
		Future<Integer> second = this.transport.start(() -> {
			waiter.complete(Thread.currentThread());
			return get(SILENT, "/late", ended);
		});
		Await.until("the second request waits", () -> waiter.join().getState() == Thread.State.WAITING);
		first.cancel(true);
		second.cancel(true);
		ended.get();
		assertThat(get(GOOD, "/good", (line) -> true)).isEqualTo(200);
		this.transport.close();
		assertThat(this.asked).containsExactly(SILENT, GOOD);

		this.silence.complete(null);
		this.lateRequest.get();
		assertThat(this.received).containsExactly("GET /good HTTP/1.1");
	}

	@Test
	void membersDoNotShareTheThreadOfAClient() throws Exception {
		List<Thread> threads = new CopyOnWriteArrayList<>();
		for (String host : List.of(GOOD, "127.0.0.1")) {
			// The thread that sends a request may read the answer too
			Await.until("the client's thread has read an answer", () -> readsOnItsOwnThread(host, threads));
		}
		assertThat(threads).hasSize(2).doesNotHaveDuplicates();
	}

	private boolean readsOnItsOwnThread(String host, List<Thread> threads) {
		CompletableFuture<Thread> reader = new CompletableFuture<>();
		try {
			get(host, "/", (line) -> reader.complete(Thread.currentThread()));
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		return reader.join() != Thread.currentThread() && threads.add(reader.join());
	}

	@Test
	void unknownNameIsReported() {
		assertThatIOException().isThrownBy(() -> get(UNKNOWN, "/", (line) -> true))
			.satisfies((failure) -> assertThat(
					EtcdProblems.noResponse(URI.create(member(UNKNOWN)), failure, TestTimeouts.LIMIT))
				.hasMessageContainingAll(UNKNOWN, "is unknown"));
	}

	private int get(String host, String path, CompletableFuture<Void> ended) throws Exception {
		try {
			return get(host, path, (line) -> true);
		}
		finally {
			ended.complete(null);
		}
	}

	private int get(String host, String path, Predicate<String> lines) throws IOException, InterruptedException {
		return this.transport.send(URI.create(member(host) + path), HttpRequest.newBuilder(), lines).statusCode();
	}

	private void serve() {
		while (!this.server.isClosed()) {
			try (Socket client = this.server.accept()) {
				new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8)).lines()
					.takeWhile((line) -> !line.isEmpty())
					.filter((line) -> line.startsWith("GET "))
					.forEach(this.received::add);
				client.getOutputStream()
					.write("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 3\r\n\r\n{}\n"
						.getBytes(StandardCharsets.UTF_8));
			}
			catch (IOException ex) {
				// The test has ended
			}
		}
	}

	private String member(String host) {
		return "http://" + host + ":" + this.server.getLocalPort();
	}

	private InetAddress lookUp(String host) throws UnknownHostException {
		this.asked.add(host);
		if (host.equals(UNKNOWN)) {
			throw new UnknownHostException(host);
		}
		if (host.equals(SILENT)) {
			this.silence.join();
		}
		return this.server.getInetAddress();
	}

}
