package io.quorumlock.quorum.readwrite;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.AccessConflicts;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.LockParts;
import io.quorumlock.LockStatus;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.acquire.FreeLockFinder;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.acquire.RoundListener;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.queue.HandOverPolicy;
import io.quorumlock.quorum.queue.LockQueues;
import io.quorumlock.quorum.queue.QueuedCaller;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;

/**
 * Serves the readers and writers of this instance. A reader goes to the {@link Share} of
 * its lock. A writer goes to an ordinary queue, which gets its leases from a
 * {@link Writer}. Any thread may call the public methods, except for {@link #close()}.
 */
public final class ReadWriteLocks {

	private final LockQueues writerQueues;

	private final FreeLockFinder finder;

	private final ReadWriteRules rules;

	private final Entropy entropy;

	private final LockKinds kinds = new LockKinds();

	/**
	 * The shares of each lock, usually one. Readers with different lease times need
	 * different seats. Only the engine thread changes the map.
	 */
	private final Map<LockName, List<Share>> shares = new ConcurrentHashMap<>();

	/** The latest writer of each lock. Only the engine thread uses the map. */
	private final Map<LockName, Writer> writers = new HashMap<>();

	private final WriterLine writerLine = new WriterLine();

	/** The seat to ask for first, because it was free the last time. */
	private int preferredSeat;

	private boolean closed;

	/** Creates read-write locks whose writers follow the rules of the given queues. */
	public ReadWriteLocks(LockQueues plain, FreeLockFinder finder, ReadWriteRules rules, Entropy entropy) {
		this.writerQueues = new LockQueues(plain, this::acquireForWriter);
		this.finder = finder;
		this.rules = rules;
		this.entropy = entropy;
		this.preferredSeat = rules.firstSeat(plain.settings().instanceId());
	}

	/** Returns which names are read-write locks. */
	public LockKinds kinds() {
		return this.kinds;
	}

	/**
	 * Checks that a request of any access fits the way in which its name is used.
	 * @throws IllegalStateException if it does not
	 */
	public void requireKind(LeaseRequest request) {
		this.kinds.require(request);
	}

	/**
	 * Checks that the calling thread is not about to wait for its own shared lease.
	 * @throws IllegalStateException if it is
	 */
	public void requireNoUpgrade(LeaseRequest request) {
		if (request.access() == LockAccess.EXCLUSIVE && sharesOf(request.lock()).stream()
			.flatMap(Share::readers)
			.anyMatch((reader) -> reader.expectedFrom() == Thread.currentThread())) {
			throw AccessConflicts.nested(request, LockAccess.SHARED);
		}
	}

	/** Adds a reader or a writer, and returns a task that cancels its wait. */
	public Runnable enter(QueuedCaller caller) {
		if (caller.request().access() == LockAccess.EXCLUSIVE) {
			return this.writerQueues.enter(caller);
		}
		Share known = shareOf(caller);
		if (known == null || !known.join(caller)) {
			thread().run(() -> enterReader(caller), () -> caller.refuse(new AcquireResult.Closed()));
		}
		return () -> {
			if (caller.giveUp()) {
				thread().run(() -> sharesOf(caller.request().lock()).forEach(Share::removeThoseWhoLeft));
			}
		};
	}

	private void enterReader(QueuedCaller caller) {
		if (this.closed) {
			caller.refuse(new AcquireResult.Closed());
			return;
		}
		Share share = shareOf(caller);
		if (share == null) {
			share = new Share(caller.request().lock(), caller.leaseTime(), this);
			this.shares.put(share.lock(), Stream.concat(sharesOf(share.lock()).stream(), Stream.of(share)).toList());
		}
		share.enter(caller);
	}

	private @Nullable Share shareOf(QueuedCaller caller) {
		for (Share share : sharesOf(caller.request().lock())) {
			if (share.leaseTime().equals(caller.leaseTime())) {
				return share;
			}
		}
		return null;
	}

	private List<Share> sharesOf(LockName lock) {
		return this.shares.getOrDefault(lock, List.of());
	}

	void retire(Share share) {
		this.shares.computeIfPresent(share.lock(), (lock, all) -> {
			List<Share> others = all.stream().filter((each) -> each != share).toList();
			return others.isEmpty() ? null : others;
		});
	}

	private Runnable acquireForWriter(QuorumRequest request, Consumer<QuorumLease> granted,
			Consumer<AcquireResult> failed, RoundListener rounds) {
		Writer writer = new Writer(request, this, granted, failed, rounds);
		thread().run(writer::start, () -> failed.accept(new AcquireResult.Closed()));
		return writer::cancel;
	}

	/** Registers a writer, and takes a retained seat of this instance out of its way. */
	void announceWriter(Writer writer) {
		this.writers.put(writer.lock(), writer);
		sharesOf(writer.lock()).forEach(Share::endRetention);
	}

	/** Tells the writers of this instance about a reader, which needs no message. */
	void announceReader(LockName lock) {
		Writer writer = this.writers.get(lock);
		if (writer != null) {
			writer.wanted();
		}
	}

	void retire(Writer writer) {
		this.writers.remove(writer.lock(), writer);
	}

	int preferredSeat() {
		return this.preferredSeat;
	}

	void prefer(int seat) {
		this.preferredSeat = seat;
	}

	/** Lets later searches begin with another seat than this one. */
	void avoid(int seat) {
		if (this.preferredSeat == seat) {
			prefer(anySeatBut(seat));
		}
	}

	/** Chooses at random, so that instances that leave one seat do not meet again. */
	int anySeatBut(int seat) {
		return 1 + (seat + (int) (this.entropy.fraction() * (LockParts.SEATS - 1))) % LockParts.SEATS;
	}

	WriterLine writerLine() {
		return this.writerLine;
	}

	ReadWriteRules rules() {
		return this.rules;
	}

	FreeLockFinder finder() {
		return this.finder;
	}

	AcquisitionRegistry acquisitions() {
		return this.writerQueues.acquisitions();
	}

	HandOverPolicy policy() {
		return this.writerQueues.policy();
	}

	QuorumSettings settings() {
		return this.writerQueues.settings();
	}

	EngineThread thread() {
		return this.writerQueues.thread();
	}

	/** Returns the number of locks that are read, plus the number that are written. */
	public int size() {
		return this.shares.size() + this.writerQueues.size();
	}

	/** Returns one status for each lock that is held or waited for. */
	public Stream<LockStatus> status() {
		Map<LockName, LockStatus> all = new LinkedHashMap<>();
		this.writerQueues.status().forEach((status) -> all.put(status.lock(), status));
		this.shares.forEach((lock, readers) -> {
			List<LockStatus.Holding> holdings = readers.stream()
				.flatMap(Share::readers)
				.map(CallerLease::status)
				.sorted(Comparator.comparing(LockStatus.Holding::held).reversed())
				.toList();
			LockStatus writing = all.getOrDefault(lock, new LockStatus(lock, null, 0));
			int waiting = writing.waiting() + readers.stream().mapToInt(Share::waiting).sum();
			if (!holdings.isEmpty() || waiting > 0) {
				all.put(lock,
						new LockStatus(lock,
								holdings.isEmpty() ? writing.holding() : holdings.get(0).withHolders(holdings.size()),
								waiting));
			}
		});
		return all.values().stream();
	}

	/**
	 * Refuses all callers that wait, and releases what no holder needs. Only the engine
	 * thread may call this method.
	 */
	public void close() {
		this.closed = true;
		this.writerQueues.close();
		List.copyOf(this.writers.values()).forEach(Writer::abandon);
		this.shares.values().stream().flatMap(List::stream).toList().forEach(Share::close);
	}

}
