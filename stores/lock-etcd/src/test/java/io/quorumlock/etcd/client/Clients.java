package io.quorumlock.etcd.client;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Creates the clients of a test, and closes them afterwards. */
final class Clients implements AfterEachCallback {

	static final List<String> ONLY_MARKER = List.of(RecordStore.MARKER);

	private static final AtomicInteger prefixes = new AtomicInteger();

	private final String prefix = "test-" + prefixes.incrementAndGet() + "/";

	private final Deque<AutoCloseable> newestFirst = new ArrayDeque<>();

	String prefix() {
		return this.prefix;
	}

	/**
	 * Returns settings with the prefix of this test and a timeout that is never reached.
	 */
	EtcdSettings settings(URI... members) {
		return new EtcdSettings(List.of(members), this.prefix, null, null, null, TestTimeouts.LIMIT);
	}

	<T extends AutoCloseable> T closeLater(T resource) {
		this.newestFirst.push(resource);
		return resource;
	}

	EtcdRecords open(EtcdSettings settings) {
		EtcdRecords store = closeLater(new EtcdRecords(settings));
		store.open();
		return store;
	}

	/** Starts to listen, and returns a future that completes when the watch has ended. */
	static CompletableFuture<Void> listen(EtcdRecords store, Consumer<String> listener) {
		CompletableFuture<Void> started = new CompletableFuture<>();
		Runnable listen = () -> store.listen(() -> started.complete(null), listener);
		return awaitStart(started, CompletableFuture.runAsync(() -> Await.until("the watch has started", () -> {
			// On a slow machine, a client with a short timeout needs several attempts
			succeeds(listen);
			return started.isDone();
		}), (task) -> new Thread(task).start()));
	}

	private static CompletableFuture<Void> awaitStart(CompletableFuture<Void> started, CompletableFuture<Void> ended) {
		Await.until("the watch has started", () -> started.isDone() || ended.isDone());
		assertThat(started).isCompleted();
		return ended;
	}

	static void awaitEnd(CompletableFuture<Void> ended) {
		Await.until("the watch has ended", ended::isDone);
		assertThat(ended).isCompleted();
	}

	static String create(EtcdRecords store, String key) {
		return store.write(List.of(new Write(key, null, "text")), List.of()).versions().get(key);
	}

	static void assertProblem(Runnable call, Kind kind, String reason) {
		assertThatExceptionOfType(RecordStoreException.class).isThrownBy(call::run).satisfies((failure) -> {
			assertThat(failure.problem().reason()).contains(reason).doesNotContain("p1anted");
			assertThat(failure.problem().kind()).isEqualTo(kind);
		});
	}

	/** Returns whether a call succeeds, for tests that wait until it does. */
	static boolean succeeds(Runnable call) {
		try {
			call.run();
			return true;
		}
		catch (RecordStoreException ex) {
			return false;
		}
	}

	@Override
	public void afterEach(ExtensionContext context) throws Exception {
		for (AutoCloseable resource : this.newestFirst) {
			resource.close();
		}
	}

}
