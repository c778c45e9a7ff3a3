package io.quorumlock.benchmark.contestant;

import java.util.List;
import java.util.stream.Stream;

/**
 * The contestants that face the faults together. Each field is measured by a run of its
 * own, and has its own sections on the page.
 */
public enum Field {

	/** This library and its peers on Redis and on databases, and etcd's own lock. */
	REDIS_AND_DATABASES,

	/** This library and its peers on MongoDB and on etcd. */
	MONGODB_AND_ETCD;

	/** The value of the system property {@code stores} that selects the second field. */
	public static final String OPTION = "mongodb-etcd";

	/** The beginning of the titles of the second field's sections. */
	public static final String TITLE = "MongoDB and etcd";

	/** Returns the field that the system property {@code stores} selects. */
	public static Field selected() {
		String stores = System.getProperty("stores", "");
		if (!stores.isEmpty() && !stores.equals(OPTION)) {
			throw new IllegalArgumentException("Expected -Dstores=" + OPTION + ", but got " + stores);
		}
		return stores.isEmpty() ? REDIS_AND_DATABASES : MONGODB_AND_ETCD;
	}

	/** Returns the contestants of this field. */
	public List<Contestant> contestants() {
		List<Contestant> added = List.of(Contestant.QUORUM_LOCK_MONGODB, Contestant.SHEDLOCK_MONGODB,
				Contestant.QUORUM_LOCK_ETCD);
		return Stream.of(Contestant.values())
			.filter((contestant) -> (this == REDIS_AND_DATABASES) ? !added.contains(contestant)
					: added.contains(contestant) || contestant.store() == Contestant.Store.ETCD)
			.toList();
	}

	/**
	 * Returns the heading of a table in Markdown, which names the stores of its rows. The
	 * tables of the second field are subsections.
	 */
	public String heading(String title, List<String> stores) {
		String names = String.join(", ", stores).replaceFirst(", (\\w+)$", " and $1");
		return ((this == REDIS_AND_DATABASES) ? "\n## " : "\n### ") + title + " (" + names + ")\n";
	}

}
