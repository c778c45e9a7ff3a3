package io.quorumlock.quorum.readwrite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.acquire.OwnerQuery;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.status.HeldLock;
import io.quorumlock.status.HeldLocks;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.status.NodeOwnerReport;
import org.jspecify.annotations.Nullable;

/**
 * Shows a read-write lock to operators as one lock, without its gate and its reader
 * slots. The nodes know only the parts, so this class has to tell from them who reads.
 */
public final class ReadWriteLockView {

	private ReadWriteLockView() {
	}

	/** Replaces the parts of each read-write lock in a listing with one entry. */
	public static HeldLocks fold(HeldLocks listing) {
		Map<LockName, List<HeldLock>> byLock = listing.locks()
			.stream()
			.collect(Collectors.groupingBy((held) -> ReadWriteLockNames.whole(held.lock()), LinkedHashMap::new,
					Collectors.toList()));
		return new HeldLocks(byLock.entrySet().stream().map((each) -> fold(each.getKey(), each.getValue())).toList(),
				listing.complete());
	}

	private static HeldLock fold(LockName lock, List<HeldLock> parts) {
		if (parts.size() == 1 && parts.get(0).lock().equals(lock)) {
			return parts.get(0);
		}
		Map<LockName, HeldLock> byName = parts.stream()
			.collect(Collectors.toMap(HeldLock::lock, Function.identity(), (one, other) -> one));
		HeldLock itself = byName.get(lock);
		HeldLock gate = byName.get(ReadWriteLockNames.gate(lock));
		List<HeldLock> readers = readers(gate,
				ReadWriteLockNames.readerSlots(lock).stream().map(byName::get).filter(Objects::nonNull).toList(),
				ReadWriteLockView::claim);
		int sharedOn = readers.stream().mapToInt(HeldLock::nodes).max().orElse(0);
		boolean isShared = sharedOn > ((itself != null) ? itself.nodes() : 0);
		// Without a holder, the writer at the gate is what keeps others out
		HeldLock shown = isShared ? readers.get(0) : (itself != null) ? itself : (gate != null) ? gate : parts.get(0);
		return new HeldLock(lock, shown.holder(), shown.token(), shown.remaining(), isShared ? sharedOn : shown.nodes(),
				waiting(parts), isShared ? readers.stream().map(ReadWriteLockView::claim).toList() : List.of());
	}

	private static HolderOrWaiter claim(HeldLock held) {
		return new HolderOrWaiter(held.holder(), held.token().value());
	}

	/** Returns each instance that waits at any part once, with its earliest request. */
	private static List<HolderOrWaiter> waiting(List<HeldLock> parts) {
		Map<String, HolderOrWaiter> earliest = new LinkedHashMap<>();
		parts.stream()
			.flatMap((part) -> part.waiting().stream())
			.sorted(Comparator.comparingLong(HolderOrWaiter::token))
			.forEach((claim) -> earliest.putIfAbsent(claim.instanceId(), claim));
		return List.copyOf(earliest.values());
	}

	/**
	 * Asks every node for the holders of a lock. Only the engine thread may call this
	 * method.
	 * @param result receives one report for each node, or one for each instance that
	 * reads according to that node
	 */
	public static void queryOwner(LockName lock, VotingNodes nodes, QuorumSettings settings,
			Consumer<List<NodeOwnerReport>> result) {
		List<LockName> parts = new ArrayList<>(List.of(lock));
		if (!lock.isRole() && !lock.isOfJob()) {
			parts.add(ReadWriteLockNames.gate(lock));
			parts.addAll(ReadWriteLockNames.readerSlots(lock));
		}
		Map<Integer, List<NodeOwnerReport>> answers = new TreeMap<>();
		for (int i = 0; i < parts.size(); i++) {
			int part = i;
			new OwnerQuery(nodes).startForEach(settings.fullName(parts.get(part)), (reports) -> {
				answers.put(part, reports);
				if (answers.size() == parts.size()) {
					result.accept(IntStream.range(0, nodes.size())
						.mapToObj((node) -> answers.values().stream().map((all) -> all.get(node)).toList())
						.flatMap(ReadWriteLockView::foldNode)
						.toList());
				}
			});
		}
	}

	/** Folds what one node says about the lock itself, the gate and the slots. */
	private static Stream<NodeOwnerReport> foldNode(List<NodeOwnerReport> parts) {
		NodeOwnerReport itself = parts.get(0);
		if (itself.holder() != null || parts.size() == 1) {
			return Stream.of(itself);
		}
		NodeOwnerReport gate = (parts.get(1).holder() != null) ? parts.get(1) : null;
		List<NodeOwnerReport> readers = readers(gate,
				parts.stream().skip(2).filter((slot) -> slot.holder() != null).toList(),
				(held) -> new HolderOrWaiter(Objects.requireNonNull(held.holder()),
						Objects.requireNonNull(held.token()).value()));
		return readers.isEmpty() ? Stream.of((gate != null) ? gate : itself)
				: readers.stream()
					.map((slot) -> new NodeOwnerReport(slot.node(), NodeOwnerReport.State.SHARED, slot.holder(),
							slot.token(), slot.remaining()));
	}

	/**
	 * Returns the slots on which somebody reads, the earliest first. The other slots
	 * belong to the writer at the gate. It asks for them after the gate and in the order
	 * of their numbers, so a slot of its instance with an earlier token is that of
	 * readers.
	 * @param slots the slots that are taken, in the order of their numbers
	 */
	private static <T> List<T> readers(@Nullable T gate, List<T> slots, Function<T, HolderOrWaiter> holder) {
		HolderOrWaiter writer = (gate != null) ? holder.apply(gate) : null;
		List<T> readers = new ArrayList<>();
		long firstOfWriter = 0;
		for (T slot : slots) {
			HolderOrWaiter claim = holder.apply(slot);
			if (writer == null || !claim.instanceId().equals(writer.instanceId())
					|| claim.token() < Math.max(writer.token(), firstOfWriter)) {
				readers.add(slot);
			}
			else if (firstOfWriter == 0) {
				firstOfWriter = claim.token();
			}
		}
		readers.sort(Comparator.comparingLong((T slot) -> holder.apply(slot).token()));
		return readers;
	}

}
