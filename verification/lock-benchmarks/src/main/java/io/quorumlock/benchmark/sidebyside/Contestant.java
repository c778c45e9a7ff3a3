package io.quorumlock.benchmark.sidebyside;

import java.util.List;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.versions.LibraryVersion;

/**
 * A library on some nodes, which has a JVM of its own.
 *
 * @param version the version of Quorum Lock in that JVM
 */
record Contestant(Library library, int nodes, LibraryVersion version) {

	Contestant(Library library, int nodes) {
		this(library, nodes, LibraryVersion.PRESENT);
	}

	String label() {
		String title = isPresent() ? this.library.title() : this.version.label();
		return this.library.isOnDatabase() ? title
				: title + ((this.nodes == 1) ? ", 1 server" : ", " + this.nodes + " servers");
	}

	/**
	 * Chooses among the servers of a store. Instances with different sets of nodes must
	 * not share a Redis server. Different versions could, but a node does more work for
	 * such a mix.
	 */
	List<String> addresses(List<String> all) {
		return (this.nodes == 1 && isPresent()) ? all.subList(all.size() - 1, all.size()) : all.subList(0, this.nodes);
	}

	private boolean isPresent() {
		return this.version.equals(LibraryVersion.PRESENT);
	}

}
