package io.quorumlock.election.campaign;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class CandidateNoticeTests {

	@Test
	void hasTheStoredForm() {
		assertThat(CandidateNotice.text(new TreeMap<>(Map.of("inbox", 0, "reports", -3))))
			.isEqualTo("stands inbox 0 reports -3");
		assertThat(CandidateNotice.text(Map.of())).isEmpty();
	}

	@Test
	void isReadAsItWasWritten() {
		Random random = new Random(1);
		for (int i = 0; i < 500; i++) {
			Map<String, Integer> priorities = new HashMap<>();
			random.ints(random.nextInt(30))
				.forEach((number) -> priorities.put(Integer.toString(number, 36), random.nextInt()));
			assertThat(CandidateNotice.read(CandidateNotice.text(priorities))).isEqualTo(priorities);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", "stands", "stands inbox", "stands inbox high", "stands inbox 99999999999",
			"v2 inbox 1" })
	void otherTextsNameNoRole(String text) {
		assertThat(CandidateNotice.read(text)).isEmpty();
	}

}
