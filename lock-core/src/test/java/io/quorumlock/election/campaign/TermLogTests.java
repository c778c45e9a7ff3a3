package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Map;

import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedConnection;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what is logged of a term, on virtual time.
 */
class TermLogTests {

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final TestCandidate candidate = new TestCandidate(this.cluster.client());

	private final RecordedLog log = new RecordedLog(TermLifecycle.class.getPackageName());

	private long term;

	@BeforeEach
	void lead() {
		this.candidate.campaign();
		this.cluster.pass(Duration.ofSeconds(1));
		this.term = this.candidate.leadership().term().orElseThrow().value();
	}

	@AfterEach
	void close() {
		this.log.close();
	}

	@Test
	void termBeginsAndEndsInOneLineEach() {
		assertThat(this.log.lines()).containsExactly("INFO Became leader of role 'reports' in term " + this.term);
		this.candidate.election.stop();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(this.log.lines()).hasSize(2)
			.last()
			.isEqualTo("INFO Stepped down from role 'reports' in term " + this.term
					+ ", because this instance shuts down");
		assertThat(this.log.lastFields())
			.isEqualTo(Map.of("role", "reports", "term", this.term, "instance", "client-1", "cause", "shutdown"));
	}

	@Test
	void lossIsAWarningAfterTheOneOfTheRisk() {
		stopQuorum();
		this.cluster.pass(Duration.ofSeconds(40));
		assertThat(this.log.lines()).hasSize(3)
			.last()
			.isEqualTo("WARN Lost role 'reports' in term " + this.term
					+ ": the store did not confirm its lease in time. Check the store");
		assertThat(this.log.lines().get(1)).startsWith("WARN Lease of role 'reports' was not renewed in time: ");
		assertThat(this.log.lastFields())
			.isEqualTo(Map.of("role", "reports", "term", this.term, "instance", "client-1", "cause", "quorum_lost"));
	}

	@Test
	void pauseIsBlamedAlsoIfAnotherThreadNoticesTheLossFirst() {
		Duration remaining = this.candidate.leadership().status().trustRemaining();
		this.candidate.client.process().pause();
		this.cluster.pass(remaining.plusMillis(100));
		assertThat(this.candidate.leads()).isFalse();
		this.candidate.client.process().resume();
		this.cluster.pass(Duration.ofMillis(1));
		assertThat(this.log.lines()).filteredOn((line) -> line.startsWith("WARN Lost role"))
			.singleElement()
			.asString()
			.contains("this process was paused");
	}

	@Test
	void shortOutageIsNoNewsOfTheRole() {
		this.candidate.client.connections().forEach(SimulatedConnection::refuse);
		this.cluster.pass(Duration.ofSeconds(2));
		this.candidate.client.connections().forEach(SimulatedConnection::reconnect);
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(this.log.lines()).singleElement().asString().contains("Became leader");
	}

	@Test
	void recoveredLeaseOfARoleIsLogged() {
		stopQuorum();
		while (this.log.lines().size() < 2) {
			assertThat(this.candidate.leads()).isTrue();
			this.cluster.pass(Duration.ofMillis(100));
		}
		this.cluster.host(0).go();
		this.cluster.host(1).go();
		this.cluster.pass(Duration.ofSeconds(15));
		assertThat(this.candidate.leads()).isTrue();
		assertThat(this.log.lines()).hasSize(3)
			.last()
			.asString()
			.startsWith("INFO Lease of role 'reports' is being renewed again: ");
		assertThat(this.log.lastFields())
			.isEqualTo(Map.of("role", "reports", "term", this.term, "instance", "client-1"));
	}

	@Test
	void workThatIsLeftBehindIsAWarning() {
		this.candidate.leadership().enter();
		this.candidate.election.stop();
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(this.log.lines()).anyMatch(
				(line) -> line.startsWith("WARN Role 'reports' in term " + this.term + " still has 1 tasks running"));
	}

	private void stopQuorum() {
		this.cluster.host(0).stop();
		this.cluster.host(1).stop();
	}

}
