package io.quorumlock.spring.autoconfigure.store;

import java.util.List;

import io.quorumlock.spring.lock.advice.LockMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockApi}. A further "true" would stop applications that start with a
 * released version.
 */
class LockApiTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			# type, is a part of the API, suggests usage, proves usage
			io.quorumlock.quorum.QuorumLockManager, true, true, true
			io.quorumlock.election.LeaderElection, true, true, true
			io.quorumlock.template.LockTemplate, true, true, true
			io.quorumlock.job.Jobs, true, true, false
			io.quorumlock.listener.LeaderContainers, true, false, false
			io.quorumlock.LockName, false, false, false
			""")
	void eachTypeMeansWhatItMeantInTheReleases(Class<?> type, boolean isIncluded, boolean suggests, boolean proves) {
		assertThat(List.of(LockApi.includes(type), LockApi.suggestsUsage(type),
				LockApi.provesUsage(type, LockMode.ENFORCE)))
			.containsExactly(isIncluded, suggests, proves);
	}

}
