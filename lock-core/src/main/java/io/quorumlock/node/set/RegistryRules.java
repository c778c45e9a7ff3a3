package io.quorumlock.node.set;

import java.util.List;
import java.util.Map;

/**
 * Decides which entries of a registry of instances count. A store reads the entries that
 * have not expired by its own clock, and passes them to the constant that describes the
 * reader.
 * <p>
 * A <em>resident</em> of a store is an instance that keeps its locks there. A
 * <em>visitor</em> keeps its locks elsewhere, and only looks for other instances. Two
 * residents always count for each other. As soon as one of the two is a visitor, they
 * count only if they {@linkplain RegisteredLockManager#mustShareStoreWith must share a
 * store}.
 */
public enum RegistryRules {

	/** The reader keeps its locks in this store. */
	RESIDENT,

	/** The reader keeps its locks elsewhere, and looks for the residents. */
	VISITOR,

	/**
	 * The reader keeps its locks elsewhere, and also compares itself with the other
	 * visitors. Two instances can then notice a conflict although neither of them knows
	 * the store of the other.
	 */
	VISITOR_AMONG_VISITORS;

	/**
	 * Returns the node sets with which the reader must compare its own.
	 * @param entries the node sets by the ids of their members. The node set of a visitor
	 * is marked as {@link PeerNodeSet#elsewhere()}
	 */
	public List<PeerNodeSet> peers(RegisteredLockManager self, Map<String, PeerNodeSet> entries) {
		return entries.entrySet()
			.stream()
			.filter((entry) -> counts(self, entry.getKey(), !entry.getValue().elsewhere()))
			.map(Map.Entry::getValue)
			.toList();
	}

	private boolean counts(RegisteredLockManager self, String id, boolean isResident) {
		if (id.equals(self.id())) {
			return false;
		}
		return switch (this) {
			case RESIDENT -> isResident || self.mustShareStoreWith(id);
			case VISITOR -> isResident && self.mustShareStoreWith(id);
			case VISITOR_AMONG_VISITORS -> self.mustShareStoreWith(id);
		};
	}

	/**
	 * Returns whether an instance leaves a visitor's entry in the store with the given
	 * identity. It does not if it has no nodes yet, or if the store is one of its nodes,
	 * because it would then overwrite its entry as a resident.
	 */
	public static boolean registersAsVisitor(PeerNodeSet own, String identity) {
		return !own.nodes().isEmpty() && !own.nodes().containsKey(identity);
	}

}
