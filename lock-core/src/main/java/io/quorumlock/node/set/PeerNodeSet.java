package io.quorumlock.node.set;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The nodes that an instance uses for locks, in the form in which it registers them for
 * other instances to read.
 *
 * @param format the format in which the instance stores locks
 * @param quorum how many nodes must grant a lock
 * @param nodes the names of the nodes, by their identities
 * @param elsewhere whether the entry was found in a store that only one of the two
 * compared instances uses for locks
 */
public record PeerNodeSet(String instance, String format, int quorum, SortedMap<String, String> nodes,
		boolean elsewhere) {

	/** The format whose entries this version can read. */
	public static final String TODAY = "1";

	private static final String UNKNOWN = "unknown";

	private static final Pattern INSTANCE = Pattern.compile("([\\w.:-]{1,200})(/[0-9a-f]+)?");

	private static final Pattern FORMAT = Pattern.compile("[\\w.]{1,20}");

	private static final Pattern NODE = Pattern.compile(" ([0-9a-f]{1,40})@([\\w.:\\[\\]-]{1,300})");

	private static final Pattern TEXT = Pattern.compile(TODAY + "(?:x\\d{1,3})? (\\d{1,3})((?:" + NODE + "){0,100})");

	private static final Pattern ILLEGAL = Pattern.compile("[^\\w.:\\[\\]-]");

	/**
	 * Parses the entry of an instance of any version. Only the first word, which names
	 * the format, has the same meaning in all versions.
	 */
	public static PeerNodeSet read(String instance, String text) {
		Matcher id = INSTANCE.matcher(instance);
		String name = id.matches() ? id.group(1) : UNKNOWN;
		String format = FORMAT.matcher(text.split(" ", 2)[0]).matches() ? text.split(" ", 2)[0] : UNKNOWN;
		Matcher fields = TEXT.matcher(text);
		if (!fields.matches()) {
			return new PeerNodeSet(name, format.equals(TODAY) ? UNKNOWN : format, 0, new TreeMap<>(), false);
		}
		SortedMap<String, String> nodes = new TreeMap<>();
		NODE.matcher(fields.group(2)).results().forEach((node) -> nodes.put(node.group(1), node.group(2)));
		return new PeerNodeSet(name, format, Integer.parseInt(fields.group(1)), nodes, false);
	}

	/** Creates a node set from the names of its nodes by their identities. */
	public static PeerNodeSet of(String instance, String format, int quorum, Map<String, String> nodes) {
		return new PeerNodeSet(instance, format, quorum, new TreeMap<>(nodes), false);
	}

	/**
	 * Returns a copy that is marked as found in a store that only one of the two
	 * instances uses.
	 */
	public PeerNodeSet foundElsewhere() {
		return new PeerNodeSet(this.instance, this.format, this.quorum, this.nodes, true);
	}

	public PeerNodeSet inFormat(String other) {
		return new PeerNodeSet(this.instance, other, this.quorum, this.nodes, this.elsewhere);
	}

	/** Returns the entry as it is stored on the nodes. */
	public String text() {
		return this.nodes.entrySet()
			.stream()
			.map((node) -> " " + node.getKey() + "@" + ILLEGAL.matcher(node.getValue()).replaceAll("_"))
			.collect(Collectors.joining("", this.format + " " + this.quorum, ""));
	}

	/**
	 * Returns whether the two instances exclude each other, so that there is no conflict.
	 */
	boolean excludes(PeerNodeSet other) {
		if (other.elsewhere) {
			// If the two share a node, the entry on that node decides, as it is more
			// recent
			return !Collections.disjoint(this.nodes.keySet(), other.nodes.keySet())
					|| nodeSet().overlaps(other.nodeSet());
		}
		if (!this.format.equals(other.format)) {
			return this.nodes.isEmpty();
		}
		return nodeSet().overlaps(other.nodeSet());
	}

	private NodeSet nodeSet() {
		return new NodeSet(this.nodes.keySet(), this.quorum);
	}

	/**
	 * Describes why the two instances could hold the same lock, and what to do about it.
	 * The text contains no secrets.
	 */
	String conflictWith(PeerNodeSet other) {
		if (!other.elsewhere && !this.format.equals(other.format)) {
			return "instance " + other.instance + " keeps the same locks in format " + other.format
					+ ", this one in format " + this.format + ", and neither sees those of the other; stop all "
					+ "instances of one version or setting before you start the other. On Redis, the format also "
					+ "depends on lock.parts";
		}
		if (this.nodes.size() == 1 && other.nodes.size() == 1 && this.quorum == 1 && other.quorum == 1) {
			return "this instance keeps its locks in " + this.nodes.values() + ", instance " + other.instance
					+ " keeps them in " + other.nodes.values() + ", and both could win the same lock; give all "
					+ "instances the same store, or follow the page 'Stores' of the reference";
		}
		return "this instance needs " + votes() + ", instance " + other.instance + " needs " + other.votes()
				+ ", and both could win the same lock; change lock.nodes and lock.quorum in steps whose quorums share "
				+ "a node";
	}

	/** Returns the names of the nodes, in alphabetical order. */
	public List<String> names() {
		return this.nodes.values().stream().sorted().toList();
	}

	/** Returns whether both use the same servers, under any names, in the same way. */
	boolean agreesWith(PeerNodeSet other) {
		return this.format.equals(other.format) && nodeSet().equals(other.nodeSet());
	}

	String votes() {
		return this.quorum + " of " + names();
	}

}
