package io.quorumlock.quorum.readwrite;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.internal.AccessConflictExceptions;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.acquire.FreeLockFinder;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.acquire.VotingRoundListener;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.queue.HandOverPolicy;
import io.quorumlock.quorum.queue.LockQueues;
import io.quorumlock.quorum.queue.QueuedCaller;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.status.LockStatus;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;

/**
 * Serves the readers and writers of this instance. A reader goes to the
 * {@link ReaderGroup} of its lock. A writer goes to an ordinary queue, which gets its
 * leases from a {@link WriteLockAcquirer}. Any thread may call the public methods, except
 * for {@link #close()}.
 */
public final class ReadWriteLocks {

	private final LockQueues writerQueues;

	private final ReadWriteRules rules;

	private final Entropy entropy;

	private final LockKindRegistry kinds = new LockKindRegistry();

	/**
	 * The groups of each lock, usually one. Readers with different lease times need
	 * different reader slots. Only the engine thread changes the map.
	 */
	private final Map<LockName, List<ReaderGroup>> groups = new ConcurrentHashMap<>();

	/** The latest writer of each lock. Only the engine thread uses the map. */
	private final Map<LockName, WriteLockAcquirer> writers = new HashMap<>();

	private final WriterThrottle writerThrottle = new WriterThrottle();

	/** The slot to ask for first, because it was free the last time. */
	private int preferredSlot;

	private boolean closed;

	/** Creates read-write locks whose writers follow the rules of the given queues. */
	public ReadWriteLocks(LockQueues plain, ReadWriteRules rules, Entropy entropy) {
		this.writerQueues = new LockQueues(plain, this::acquireForWriter);
		this.rules = rules;
		this.entropy = entropy;
		this.preferredSlot = rules.firstSlot(plain.settings().instanceId());
	}

	/** Returns which names are read-write locks. */
	public LockKindRegistry kinds() {
		return this.kinds;
	}

	/**
	 * Checks that the calling thread is not about to wait for its own shared lease.
	 * @throws IllegalStateException if it is
	 */
	public void requireNoUpgrade(LeaseRequest request) {
		if (request.access() == LockAccess.EXCLUSIVE && groupsOf(request.lock()).stream()
			.flatMap(ReaderGroup::readers)
			.anyMatch((reader) -> reader.expectedFrom() == Thread.currentThread())) {
			throw AccessConflictExceptions.nested(request, LockAccess.SHARED);
		}
	}

	/** Adds a reader or a writer, and returns a task that cancels its wait. */
	public Runnable enter(QueuedCaller caller) {
		if (caller.request().access() == LockAccess.EXCLUSIVE) {
			return this.writerQueues.enter(caller);
		}
		ReaderGroup known = groupOf(caller);
		if (known == null || !known.join(caller)) {
			thread().run(() -> enterReader(caller), () -> caller.refuse(new AcquireResult.Closed()));
		}
		return () -> {
			if (caller.giveUp()) {
				thread().run(() -> groupsOf(caller.request().lock()).forEach(ReaderGroup::removeThoseWhoLeft));
			}
		};
	}

	private void enterReader(QueuedCaller caller) {
		if (this.closed) {
			caller.refuse(new AcquireResult.Closed());
			return;
		}
		ReaderGroup group = groupOf(caller);
		if (group == null) {
			group = new ReaderGroup(caller.request().lock(), caller.leaseTime(), this);
			this.groups.put(group.lock(), Stream.concat(groupsOf(group.lock()).stream(), Stream.of(group)).toList());
		}
		group.enter(caller);
	}

	private @Nullable ReaderGroup groupOf(QueuedCaller caller) {
		for (ReaderGroup group : groupsOf(caller.request().lock())) {
			if (group.leaseTime().equals(caller.leaseTime())) {
				return group;
			}
		}
		return null;
	}

	private List<ReaderGroup> groupsOf(LockName lock) {
		return this.groups.getOrDefault(lock, List.of());
	}

	void retire(ReaderGroup group) {
		this.groups.computeIfPresent(group.lock(), (lock, all) -> {
			List<ReaderGroup> others = all.stream().filter((each) -> each != group).toList();
			return others.isEmpty() ? null : others;
		});
	}

	private Runnable acquireForWriter(QuorumRequest request, Consumer<QuorumLease> granted,
			Consumer<AcquireResult> failed, VotingRoundListener votingRounds) {
		WriteLockAcquirer writer = new WriteLockAcquirer(request, this, granted, failed, votingRounds);
		thread().run(writer::start, () -> failed.accept(new AcquireResult.Closed()));
		return writer::cancel;
	}

	/** Registers a writer, and takes a retained slot of this instance out of its way. */
	void announceWriter(WriteLockAcquirer writer) {
		this.writers.put(writer.lock(), writer);
		groupsOf(writer.lock()).forEach(ReaderGroup::endRetention);
	}

	/** Tells the writers of this instance about a reader, which needs no message. */
	void announceReader(LockName lock) {
		WriteLockAcquirer writer = this.writers.get(lock);
		if (writer != null) {
			writer.wanted();
		}
	}

	void retire(WriteLockAcquirer writer) {
		this.writers.remove(writer.lock(), writer);
	}

	int preferredSlot() {
		return this.preferredSlot;
	}

	void prefer(int slot) {
		this.preferredSlot = slot;
	}

	/** Lets later searches begin with another slot than this one. */
	void avoid(int slot) {
		if (this.preferredSlot == slot) {
			prefer(anySlotBut(slot));
		}
	}

	/** Chooses at random, so that instances that leave one slot do not meet again. */
	int anySlotBut(int slot) {
		return 1 + (slot + (int) (this.entropy.fraction() * (ReadWriteLockNames.READER_SLOTS - 1)))
				% ReadWriteLockNames.READER_SLOTS;
	}

	WriterThrottle writerThrottle() {
		return this.writerThrottle;
	}

	ReadWriteRules rules() {
		return this.rules;
	}

	FreeLockFinder finder() {
		return this.writerQueues.finder();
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

	/** Returns one status for each lock that is held or waited for. */
	public Stream<LockStatus> status() {
		Map<LockName, LockStatus> all = new LinkedHashMap<>();
		this.writerQueues.status().forEach((status) -> all.put(status.lock(), status));
		this.groups.forEach((lock, readers) -> {
			List<LockStatus.Holding> holdings = readers.stream()
				.flatMap(ReaderGroup::readers)
				.map(CallerLease::status)
				.sorted(Comparator.comparing(LockStatus.Holding::held).reversed())
				.toList();
			LockStatus writing = all.getOrDefault(lock, new LockStatus(lock, null, 0));
			int waiting = writing.waiting() + readers.stream().mapToInt(ReaderGroup::waiting).sum();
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
		List.copyOf(this.writers.values()).forEach(WriteLockAcquirer::abandon);
		this.groups.values().stream().flatMap(List::stream).toList().forEach(ReaderGroup::close);
	}

}
