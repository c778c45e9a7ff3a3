package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.stream.Stream;

import io.quorumlock.election.Candidate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

class RoleMessageTests {

	/** What version 0.2 sends and reads. */
	static Stream<Arguments> texts() {
		return Stream.of(
				arguments("leads reports 1795273510761000 shop-1",
						new RoleMessage.Leads("reports", 1795273510761000L, "shop-1")),
				arguments("leaves reports 5", new RoleMessage.SteppedDown("reports", 5)),
				arguments("vacant reports 5", new RoleMessage.Vacant("reports", 5)),
				arguments("yields reports 5 shop-2", new RoleMessage.HandedOver("reports", 5, "shop-2")),
				arguments("stands reports shop-1 -3",
						new RoleMessage.CandidateAnnounced("reports", new Candidate("shop-1", -3), false)),
				arguments("asks reports shop-1 7",
						new RoleMessage.CandidateAnnounced("reports", new Candidate("shop-1", 7), true)),
				arguments("withdraws reports shop-1", new RoleMessage.Withdraws("reports", "shop-1")),
				arguments("end reports 5 - - -", new RoleMessage.StepDownRequested("reports", 5, null, null, null)),
				arguments("end reports 5 shop-2 PT1.5S PT0S", new RoleMessage.StepDownRequested("reports", 5, "shop-2",
						Duration.ofMillis(1500), Duration.ZERO)));
	}

	/** What version 1.0 has added. */
	static Stream<Arguments> newerTexts() {
		RoleMessage.RunRequested run = new RoleMessage.RunRequested("reports", 5, "a1", "nightly report");
		return Stream.of(arguments("polls reports", new RoleMessage.Polls("reports")),
				arguments("run reports 5 a1 nightly report", run),
				arguments("may-run - reports 5 a1 nightly report", new RoleMessage.RunProposed(null, run)),
				arguments("may-run shop-2 reports 5 a1 nightly report", new RoleMessage.RunProposed("shop-2", run)),
				arguments("will-run reports a1", new RoleMessage.RunAgreed("reports", "a1")));
	}

	@ParameterizedTest
	@MethodSource({ "texts", "newerTexts" })
	void isReadAsItWasWritten(String text, RoleMessage notice) {
		assertThat(RoleMessage.decode(text)).isEqualTo(notice);
		assertThat(notice.encode()).isEqualTo(text);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", "leads", "leads reports x shop-1", "leads reports 5 shop-1 more",
			"vacant reports 99999999999999999999", "stands reports shop-1 1.5", "end reports 5 - soon -",
			"elects reports 5" })
	void whatIsNotKnownIsNoNotice(String text) {
		assertThat(RoleMessage.decode(text)).isNull();
	}

}
