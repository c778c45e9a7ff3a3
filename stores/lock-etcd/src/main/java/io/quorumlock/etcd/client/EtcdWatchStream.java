package io.quorumlock.etcd.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStoreException;
import org.jspecify.annotations.Nullable;

/**
 * The stream of one etcd watch on one member, which covers the messages and the
 * incarnation marker.
 * <p>
 * A watch on a frozen member, or on a connection that a firewall has dropped, looks like
 * a watch without messages. After each quiet period, this class therefore asks the member
 * for the latest message. The watch ends if the member does not answer, or if that
 * message has not arrived by the end of the next period.
 */
final class EtcdWatchStream {

	private static final Duration QUIET_PERIOD = Duration.ofSeconds(5);

	/** The most lines that may wait for the listener before the watch is given up. */
	private static final int MAX_BACKLOG = 10_000;

	/** Stands for the end in the queue. No line of a response contains a line break. */
	private static final String END = "\n";

	private final EtcdCluster cluster;

	private final EtcdMember member;

	private final EtcdRequests requests;

	private final long quietNanos;

	private final String prefix;

	private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

	/** Why the stream has broken. It is set before the end is queued. */
	private volatile @Nullable RecordStoreException failure;

	private boolean hasStarted;

	/** The revision up to which all changes have arrived. */
	private long received;

	EtcdWatchStream(EtcdCluster cluster, EtcdRequests requests, EtcdSettings settings) {
		this.cluster = cluster;
		this.member = cluster.current();
		this.requests = requests;
		this.quietNanos = Math.min(QUIET_PERIOD.toNanos(), settings.timeout().toNanos());
		this.prefix = settings.prefix();
	}

	/**
	 * Passes on the messages until the watch ends or the marker is deleted.
	 * @throws RecordStoreException if the watch is refused, cancelled, broken or silent
	 */
	void run(Runnable started, Consumer<String> listener) {
		// The probe also renews the token, which a watch needs only at its start
		this.received = probe().revision();
		String request = this.requests.watch(this.received + 1);
		Future<?> stream = this.cluster.transport().start(() -> {
			try {
				this.member.watch(request, (line) -> this.lines.size() < MAX_BACKLOG && this.lines.add(line));
				return true;
			}
			catch (RuntimeException | Error ex) {
				this.failure = EtcdCluster.asFailure(ex);
				return false;
			}
			finally {
				end();
			}
		});
		try {
			follow(started, listener);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			stream.cancel(true);
		}
	}

	private void follow(Runnable started, Consumer<String> listener) throws InterruptedException {
		long expected = 0;
		while (true) {
			String line = this.lines.poll(this.quietNanos, TimeUnit.NANOSECONDS);
			if (line == null && this.hasStarted && this.received >= expected) {
				List<Json> latest = probe().body().get("kvs").items();
				expected = latest.isEmpty() ? 0 : latest.get(0).get("mod_revision").number();
			}
			else if (line == null) {
				throw EtcdProblems.silent(EtcdProblems.name(this.member.uri()), Duration.ofNanos(this.quietNanos));
			}
			else if (END.equals(line)) {
				RecordStoreException broken = this.failure;
				if (broken != null) {
					throw broken;
				}
				return;
			}
			else if (!handle(line, started, listener)) {
				return;
			}
		}
	}

	/** Handles one line of the response, and returns whether the watch goes on. */
	private boolean handle(String line, Runnable started, Consumer<String> listener) {
		if (line.isBlank()) {
			return true;
		}
		Json result = JsonReader.read(line).get("result");
		if (!result.exists() || result.get("canceled").isTrue()) {
			throw EtcdProblems.watchCancelled(this.member.uri(), line, this.prefix);
		}
		if (!this.hasStarted) {
			this.hasStarted = true;
			started.run();
		}
		for (Json event : result.get("events").items()) {
			Json pair = event.get("kv");
			this.received = pair.get("mod_revision").number();
			String key = this.requests.keyOf(pair);
			if ("DELETE".equals(event.get("type").text())) {
				if (RecordStore.MARKER.equals(key)) {
					return false;
				}
			}
			else if (EtcdRequests.MESSAGES.equals(key)) {
				listener.accept(EtcdRequests.decode(pair.get("value")));
			}
		}
		return true;
	}

	private EtcdResponse probe() {
		return this.cluster.call(this.member, "kv/range", this.requests.probe());
	}

	/** Ends the watch if the cluster has moved to another member. */
	void endIfMoved() {
		if (!this.member.equals(this.cluster.current())) {
			end();
		}
	}

	private void end() {
		this.lines.add(END);
	}

}
