package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

import io.quorumlock.node.Answer;
import io.quorumlock.quorum.acquire.MajorityVote.Verdict;
import io.quorumlock.quorum.link.IntactNodes;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.RestartGuard;
import io.quorumlock.quorum.link.ServerAgreement;
import io.quorumlock.quorum.link.ServerAgreementRules;
import io.quorumlock.quorum.link.VotingNodes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class MajorityVoteTests {

	// G granted, T taken, R refused, U unreachable, N not asked, ? pending
	@ParameterizedTest
	@CsvSource({ "?, 1, OPEN", "G, 1, WON", "T, 1, CONTENDED", "R, 1, REPEAT", "U, 1, UNAVAILABLE", "N, 1, UNAVAILABLE",
			"G?, 2, OPEN", "GG, 2, WON", "GT, 2, CONTENDED", "GU, 2, UNAVAILABLE", "???, 2, OPEN", "G??, 2, OPEN",
			"GG?, 2, WON", "G?U, 2, OPEN", "T??, 2, OPEN", "TT?, 2, CONTENDED", "GTU, 2, CONTENDED",
			"GUU, 2, UNAVAILABLE", "TUU, 2, UNAVAILABLE", "UU?, 2, UNAVAILABLE", "GNN, 2, UNAVAILABLE",
			"RR?, 2, REPEAT", "GR?, 2, OPEN", "GRT, 2, REPEAT", "GRU, 2, REPEAT", "RTT, 2, CONTENDED",
			"RTU, 2, CONTENDED", "RUU, 2, UNAVAILABLE", "GGGG?, 3, WON", "GGTT?, 3, OPEN", "TTT??, 3, CONTENDED",
			"GGTTU, 3, CONTENDED", "GGTUU, 3, CONTENDED", "GGUUU, 3, UNAVAILABLE", "GGRUU, 3, REPEAT",
			"GTTR?, 3, REPEAT", "GGGTT, 4, CONTENDED", "GGGGT, 5, CONTENDED" })
	void verdictFollowsFromVotes(String cast, int quorum, Verdict expected) {
		assertThat(votes(quorum, cast.chars().mapToObj((letter) -> answer((char) letter)).toList()).verdict())
			.isEqualTo(expected);
	}

	/** F for a node that is free, a number for the milliseconds until another is. */
	@ParameterizedTest
	@CsvSource({ "3, 30 10 20, 30", "2, 30 10 20, 20", "2, 30 10 F, 10", "3, 30 10 F, 30", "2, 30 F F, 0",
			"2, 30 N N, 30", "2, F N N, 0", "3, 40 20 30 10 F, 20" })
	void lockIsFreeWhenAQuorumIs(int quorum, String said, long millis) {
		List<Answer> answers = Arrays.stream(said.split(" "))
			.map((each) -> Character.isDigit(each.charAt(0))
					? new Answer.Taken(Long.parseLong(each), 1, 1, "holder-" + each) : answer(each.charAt(0)))
			.toList();
		assertThat(votes(quorum, answers).untilFree()).isEqualTo(Duration.ofMillis(millis));
	}

	@ParameterizedTest
	@CsvSource({ "TTT, true", "TTU, true", "GT?, true", "GTR, true", "TUU, false", "GQU, false", "GGT, false" })
	void othersAreTheReasonUnlessTooFewNodesVoteOrGrantedInTime(String cast, boolean expected) {
		assertThat(votes(2, cast.chars().mapToObj((letter) -> answer((char) letter)).toList()).isContended())
			.isEqualTo(expected);
	}

	@Test
	void lockThatIsBeingHandedOverIsNotSplit() {
		MajorityVote votes = votes(2, List.of(answer('T'), answer('T'), answer('U')));
		votes.add(0, new Answer.Granted());
		assertThat(votes.isSplit()).isFalse();
		assertThat(votes(2, List.of(answer('G'), answer('T'), answer('U'))).isSplit()).isTrue();
	}

	private static MajorityVote votes(int quorum, List<Answer> answers) {
		List<NodeLink> links = Collections.nCopies(answers.size(), null);
		VotingNodes nodes = new VotingNodes(links, quorum, new RestartGuard(links, Duration.ZERO, null, null, null),
				new ServerAgreement(List.of(), links, "client", Duration.ZERO, new ServerAgreementRules(), null, null),
				new IntactNodes(links.size()), null, 0);
		return MajorityVote.ofQuery(nodes, answers);
	}

	private static @Nullable Answer answer(char letter) {
		return switch (letter) {
			case 'G' -> new Answer.Granted();
			case 'T' -> new Answer.Taken(1, 1, 1, "holder");
			case 'R' -> new Answer.NoSession();
			case 'F' -> new Answer.Free(1);
			case 'Q' -> new Answer.Quarantined(1);
			case 'U' -> new Answer.Unanswered("");
			case 'N' -> new Answer.NotSent("");
			default -> null;
		};
	}

}
