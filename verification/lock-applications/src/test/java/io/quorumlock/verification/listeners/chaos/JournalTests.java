package io.quorumlock.verification.listeners.chaos;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link Journal} notices what {@link ListenerChaosTests} must never see.
 */
class JournalTests {

	private final Journal journal = new Journal();

	@ParameterizedTest
	@CsvSource({ "b, 15, 25, 1", "b, 12, 18, 1", "b, 5, 25, 1", "b, 20, 30, 0", "b, 0, 10, 0", "a, 15, 25, 0" })
	void handlingsAreSimultaneousIfTheyOverlapOnTwoInstances(String instance, long begunAt, long endedAt, int pairs) {
		this.journal.add("a", "handled 1 KAFKA 1 10 20");
		this.journal.add(instance, "handled 2 JMS 2 " + begunAt + " " + endedAt);
		assertThat(this.journal.simultaneous(2)).hasSize(pairs);
	}

	@ParameterizedTest
	@CsvSource({ "19, 1", "21, 0" })
	void handlingIsOvertakenIfTheNextTermBeginsBeforeItsEnd(long grantedAt, int handlings) {
		this.journal.add("a", "granted 1 0");
		this.journal.add("a", "handled 1 KAFKA 1 10 20");
		this.journal.add("b", "granted 2 " + grantedAt);
		assertThat(this.journal.overtaken()).hasSize(handlings);
	}

}
