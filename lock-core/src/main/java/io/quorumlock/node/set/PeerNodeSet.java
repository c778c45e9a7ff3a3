package io.quorumlock.node.set;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The nodes that an instance asks for votes, as it registers them for other instances.
 *
 * @param format the format in which it keeps locks
 * @param quorum how many nodes must grant
 * @param nodes the names of the nodes by their identities
 * @param elsewhere whether the instance was found in a store that only one of the two
 * uses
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
	 * Reads the entry of an instance of any version: only the first word, the format, is
	 * the same for all.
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

	/** A node set, with the names of its nodes by their identities. */
	public static PeerNodeSet of(String instance, String format, int quorum, Map<String, String> nodes) {
		return new PeerNodeSet(instance, format, quorum, new TreeMap<>(nodes), false);
	}

	/** The same, found in a store that only one of the two instances uses. */
	public PeerNodeSet foundElsewhere() {
		return new PeerNodeSet(this.instance, this.format, this.quorum, this.nodes, true);
	}

	public PeerNodeSet inFormat(String other) {
		return new PeerNodeSet(this.instance, other, this.quorum, this.nodes, this.elsewhere);
	}

	/** The entry on the nodes. */
	public String text() {
		return this.nodes.entrySet()
			.stream()
			.map((node) -> " " + node.getKey() + "@" + ILLEGAL.matcher(node.getValue()).replaceAll("_"))
			.collect(Collectors.joining("", this.format + " " + this.quorum, ""));
	}

	boolean excludes(PeerNodeSet other) {
		if (other.elsewhere) {
			// A common node knows more, and sooner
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

	/** Why the two do not exclude each other, and what to do; without secrets. */
	String conflictWith(PeerNodeSet other) {
		if (!other.elsewhere && !this.format.equals(other.format)) {
			return "instance " + other.instance + " keeps the same locks in format " + other.format
					+ ", this one in format " + this.format + ", and neither sees those of the other; stop all "
					+ "instances of one version or setting before you start the other";
		}
		return "this instance needs " + votes() + ", instance " + other.instance + " needs " + other.votes()
				+ ", and both could win the same lock; change lock.nodes and lock.quorum in steps whose quorums share "
				+ "a node";
	}

	private String votes() {
		return this.quorum + " of " + this.nodes.values().stream().sorted().toList();
	}

}
