package io.quorumlock.etcd.client;

import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.node.NodeProblem.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link EtcdMemberProbes}. */
class EtcdMemberProbesTests {

	private static final URI USED = URI.create("http://used:1");

	private static final URI OTHER = URI.create("http://other:1");

	private final EtcdMemberProbes survey = new EtcdMemberProbes(List.of(USED, OTHER));

	@BeforeEach
	void probeAll() {
		assertThat(this.survey.takeDue(0)).containsExactly(USED, OTHER);
	}

	@ParameterizedTest
	@CsvSource({ "5, 900, false", "5, 1100, true", "2000, 9000, false", "300, 2700, false", "300, 2900, true" })
	void silentMemberIsLeftBehindOnlyIfItIsMuchSlowerThanAnother(long otherTook, long now, boolean expected) {
		this.survey.recordAnswer(OTHER, 1, millis(otherTook));
		assertThat(this.survey.isLeftBehind(USED, millis(now))).isEqualTo(expected);
	}

	@Test
	void noMemberIsLeftBehindWhileNoneWorks() {
		this.survey.recordFailure(OTHER, EtcdProblems.newLeader(), millis(5));
		assertThat(this.survey.isLeftBehind(USED, millis(9000))).isFalse();
		assertThat(this.survey.fastest()).isEmpty();
	}

	@Test
	void memberThatAnswersItsProbeIsNotLeftBehind() {
		this.survey.recordAnswer(OTHER, 1, millis(5));
		this.survey.recordAnswer(USED, 1, millis(800));
		assertThat(this.survey.isLeftBehind(USED, millis(9000))).isFalse();
		assertThat(this.survey.fastest()).contains(OTHER);
	}

	@Test
	void memberThatFailsIsLeftBehindAsSoonAsAnotherWorks() {
		this.survey.recordFailure(USED, EtcdProblems.newLeader(), millis(1));
		assertThat(this.survey.isLeftBehind(USED, millis(2))).isFalse();
		this.survey.recordAnswer(OTHER, 1, millis(5));
		assertThat(this.survey.isLeftBehind(USED, millis(5))).isTrue();
	}

	@Test
	void onlyAHigherTermShowsAnElection() {
		this.survey.recordAnswer(USED, 7, millis(5));
		assertThat(this.survey.showsElectionSince(7)).isFalse();
		assertThat(this.survey.showsElectionSince(6)).isTrue();
	}

	@Test
	void memberIsProbedAgainAfterAPauseWhileAnotherIsSilent() {
		this.survey.recordFailure(OTHER, EtcdProblems.newLeader(), millis(5));
		assertThat(this.survey.takeDue(millis(100))).isEmpty();
		assertThat(this.survey.takeDue(millis(205))).containsExactly(OTHER);
		assertThat(this.survey.isComplete()).isFalse();
	}

	@Test
	void failureThatNeedsAChangeComesFirst() {
		this.survey.recordFailure(USED, EtcdProblems.newLeader(), 1);
		this.survey.recordFailure(OTHER, EtcdProblems.otherScheme(OTHER), 2);
		assertThat(this.survey.failures()).extracting((failure) -> failure.problem().kind())
			.containsExactly(Kind.TLS, Kind.UNREACHABLE);
	}

	private static long millis(long millis) {
		return TimeUnit.MILLISECONDS.toNanos(millis);
	}

}
