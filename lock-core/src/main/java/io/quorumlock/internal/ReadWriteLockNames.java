package io.quorumlock.internal;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.LockName;

/**
 * Names the ordinary locks of which a read-write lock consists, besides the lock itself:
 * a <em>gate</em> and {@value #READER_SLOTS} <em>reader slots</em>. Their names contain
 * an {@code @}, so they cannot collide with a lock of the application. This class is
 * internal.
 */
public final class ReadWriteLockNames {

	/**
	 * The number of slots. It is a part of the stored format: a writer takes only the
	 * slots that it knows, so it would not exclude a reader on a further slot. To raise
	 * the number, all writers have to take the new slots one version before any reader
	 * does. The limit on the length of a queue is unrelated.
	 */
	public static final int READER_SLOTS = 32;

	private static final String GATE = "gate";

	/** In a stored name, "seat" stands for a reader slot. */
	private static final String READER_SLOT = "seat-";

	/** What may follow the {@code @} in a name. */
	private static final Set<String> PARTS = Stream
		.concat(Stream.of(GATE), IntStream.rangeClosed(1, READER_SLOTS).mapToObj((number) -> READER_SLOT + number))
		.collect(Collectors.toUnmodifiableSet());

	private ReadWriteLockNames() {
	}

	/** Returns the lock that a writer takes first, and that stops new readers. */
	public static LockName gate(LockName lock) {
		return renamed(lock, lock.name() + "@" + GATE);
	}

	/**
	 * Returns a lock that the readers of one instance hold together.
	 * @param number the number of the slot, from 1 to {@value #READER_SLOTS}
	 */
	public static LockName readerSlot(LockName lock, int number) {
		return renamed(lock, lock.name() + "@" + READER_SLOT + number);
	}

	/** Returns all slots of a lock, in the order of their numbers. */
	public static List<LockName> readerSlots(LockName lock) {
		return IntStream.rangeClosed(1, READER_SLOTS).mapToObj((number) -> readerSlot(lock, number)).toList();
	}

	/** Returns whether a lock is a gate or a slot. */
	public static boolean isPart(LockName lock) {
		return lock.name().indexOf('@') > 0;
	}

	/** Returns the lock to which a gate or a slot belongs, and any other lock itself. */
	public static LockName whole(LockName lock) {
		return isPart(lock) ? renamed(lock, withoutPart(lock.name())) : lock;
	}

	/** Removes the ending that makes a name that of a gate or a slot, if it has one. */
	public static String withoutPart(String name) {
		int separator = name.indexOf('@');
		return (separator > 0 && PARTS.contains(name.substring(separator + 1))) ? name.substring(0, separator) : name;
	}

	private static LockName renamed(LockName lock, String name) {
		return new LockName(name, lock.keys(), lock.scope());
	}

}
