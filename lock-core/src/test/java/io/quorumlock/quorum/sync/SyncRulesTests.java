package io.quorumlock.quorum.sync;

import java.util.List;
import java.util.stream.Collectors;

import io.quorumlock.node.set.PeerNodeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The rules of the copying as tables, in which each letter is a node. */
class SyncRulesTests {

	private final SyncRules rules = new SyncRules();

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# marked | its quorum | listed | quorum | emptied | silent | may mark
			''    | 0 | abc   | 3 | ''  | '' | true
			''    | 0 | abc   | 2 | ''  | a  | false
			abc   | 2 | abc   | 2 | b   | '' | true
			abc   | 2 | abc   | 2 | ab  | '' | true
			abc   | 2 | abc   | 2 | b   | c  | false
			abc   | 2 | abc   | 3 | ''  | c  | false
			abc   | 3 | abc   | 2 | ''  | c  | true
			abc   | 3 | abc   | 2 | b   | c  | false
			abc   | 2 | abd   | 2 | ''  | '' | true
			abc   | 2 | abd   | 2 | ''  | a  | false
			abc   | 2 | cde   | 2 | ''  | '' | false
			abc   | 3 | cde   | 3 | ''  | '' | true
			abcde | 3 | abcde | 3 | b   | e  | true
			abcde | 3 | abcde | 3 | b   | de | false
			abcde | 4 | cde   | 2 | ''  | e  | true
			abcde | 3 | cde   | 2 | ''  | e  | false
			""")
	void markNeedsASourceInEachEarlierQuorum(String marked, int formerQuorum, String listed, int quorum, String emptied,
			String silent, boolean mayMark) {
		SyncMark mark = marked.isEmpty() ? SyncMark.NONE : new SyncMark(1, formerQuorum, false,
				letters(marked).stream().map((name) -> new SyncMark.Member(name, name.charAt(0))).toList());
		List<NodeReading> sources = letters(listed).stream().filter((name) -> !silent.contains(name)).map((name) -> {
			boolean isIntact = marked.contains(name) && !emptied.contains(name);
			return new NodeReading(listed.indexOf(name), name.charAt(0) + (isIntact ? 0L : 1000L), true,
					isIntact ? new SyncRecord(mark, List.of()) : SyncRecord.NONE);
		}).toList();
		assertThat(this.rules.mayMark(new SyncView(letters(listed), quorum, sources))).isEqualTo(mayMark);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# reached | listed | quorum | other instance | its quorum | saves elsewhere
			abc   | 3 | 2 | abc   | 2 | false
			abc   | 3 | 2 | ab    | 2 | false
			ab    | 3 | 2 | abc   | 2 | false
			abc   | 3 | 2 | abc   | 3 | false
			abc   | 3 | 3 | abc   | 2 | true
			abc   | 3 | 3 | a     | 1 | true
			abc   | 3 | 3 | a     | 2 | false
			abd   | 3 | 2 | abc   | 3 | true
			abcde | 5 | 4 | abc   | 2 | true
			cde   | 3 | 2 | abcde | 4 | true
			""")
	void passWaitsForInstancesWithOtherNodesOrALowerQuorum(String reached, int listed, int quorum, String other,
			int otherQuorum, boolean savesElsewhere) {
		assertThat(this.rules.savesElsewhere(set(other, otherQuorum), set(reached, quorum), listed))
			.isEqualTo(savesElsewhere);
	}

	private static PeerNodeSet set(String nodes, int quorum) {
		return PeerNodeSet.of("instance", PeerNodeSet.TODAY, quorum,
				letters(nodes).stream().collect(Collectors.toMap((name) -> name, (name) -> name)));
	}

	private static List<String> letters(String nodes) {
		return nodes.chars().mapToObj(Character::toString).toList();
	}

}
