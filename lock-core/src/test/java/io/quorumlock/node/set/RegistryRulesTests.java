package io.quorumlock.node.set;

import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RegistryRules}. */
class RegistryRulesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# reader    | writer       | writer visits | RESIDENT | VISITOR | VISITOR_AMONG_VISITORS
			application | remote       | false         | true     | true    | true
			application | remote       | true          | true     | false   | true
			application | same process | false         | true     | false   | false
			application | same process | true          | false    | false   | false
			application | by hand      | false         | true     | false   | false
			application | by hand      | true          | false    | false   | false
			by hand     | remote       | false         | true     | false   | false
			by hand     | remote       | true          | false    | false   | false
			application | itself       | false         | false    | false   | false
			remote      | itself       | true          | false    | false   | false
			""")
	void entryCountsDependingOnItsReaderAndItsWriter(String reader, String writer, boolean visits, boolean forResident,
			boolean forVisitor, boolean amongVisitors) {
		RegisteredLockManager self = member(reader);
		String id = (writer.equals("itself") ? self : member(writer)).id();
		PeerNodeSet nodes = PeerNodeSet.read(id, "1 1 ab@one");
		Map<String, PeerNodeSet> entries = Map.of(id, visits ? nodes.foundElsewhere() : nodes);
		assertThat(RegistryRules.values()).extracting((rules) -> rules.peers(self, entries).contains(entries.get(id)))
			.containsExactly(forResident, forVisitor, amongVisitors);
	}

	@ParameterizedTest
	@CsvSource({ "1 1, false", "1 1 ab@one, false", "1 2 ab@one cd@two, false", "1 1 cd@two, true" })
	void onlyAnInstanceWithOtherNodesRegistersAsVisitor(String nodes, boolean registers) {
		assertThat(RegistryRules.registersAsVisitor(PeerNodeSet.read("ann/0a", nodes), "ab")).isEqualTo(registers);
	}

	private static RegisteredLockManager member(String kind) {
		return switch (kind) {
			case "remote" -> new RegisteredLockManager("shop", "bob/0b", Duration.ZERO);
			case "by hand" -> RegisteredLockManager.madeByHand("shop", "ann", Duration.ZERO);
			default -> RegisteredLockManager.ofApplication("shop", "ann", Duration.ZERO);
		};
	}

}
