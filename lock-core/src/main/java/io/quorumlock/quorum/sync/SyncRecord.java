package io.quorumlock.quorum.sync;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.quorum.sync.SyncMark.Member;

/**
 * What a node stores about the copying of one namespace.
 *
 * @param mark the last mark that the node has got
 * @param merged the incarnations of the sources, if the last pass could not set a mark.
 * They keep each further instance from repeating that pass
 */
record SyncRecord(SyncMark mark, List<Long> merged) {

	/** Takes the place of a missing record. */
	static final SyncRecord NONE = new SyncRecord(SyncMark.NONE, List.of());

	private static final String FORMAT = "1";

	private static final int FIRST_MEMBER = 5;

	/**
	 * Parses a stored record. One that is damaged or has another format counts as
	 * missing, which costs a pass.
	 */
	static SyncRecord read(String text) {
		String[] fields = text.split(" ", -1);
		try {
			List<Member> members = new ArrayList<>();
			for (int i = FIRST_MEMBER; i < fields.length; i++) {
				String[] parts = fields[i].split("@", 2);
				members.add(new Member(URLDecoder.decode(parts[1], StandardCharsets.UTF_8), Long.parseLong(parts[0])));
			}
			SyncMark mark = new SyncMark(Integer.parseInt(fields[1]), Integer.parseInt(fields[2]),
					!fields[3].equals("set"), List.copyOf(members));
			SyncRecord found = new SyncRecord(mark,
					fields[4].equals("-") ? List.of() : Stream.of(fields[4].split(",")).map(Long::valueOf).toList());
			boolean isPossible = mark.equals(SyncMark.NONE)
					|| (mark.exists() && mark.quorum() > 0 && mark.quorum() <= members.size());
			return (isPossible && found.text().equals(text)) ? found : NONE;
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			return NONE;
		}
	}

	/** Returns the record as it is stored. */
	String text() {
		StringJoiner fields = new StringJoiner(" ").add(FORMAT)
			.add(Long.toString(this.mark.generation()))
			.add(Integer.toString(this.mark.quorum()))
			.add(this.mark.isSuspended() ? "suspended" : "set")
			.add(this.merged.isEmpty() ? "-"
					: this.merged.stream().map(Object::toString).collect(Collectors.joining(",")));
		for (Member member : this.mark.members()) {
			fields.add(member.incarnation() + "@" + URLEncoder.encode(member.name(), StandardCharsets.UTF_8));
		}
		return fields.toString();
	}

}
