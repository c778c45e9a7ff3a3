package io.quorumlock.simulation;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.link.ServerAgreement;
import io.quorumlock.simulation.NamedQuorum.Instance;
import io.quorumlock.simulation.NamedQuorum.Server;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What the {@link ServerAgreement} tells an operator, and what it costs a lock. */
class ServerAgreementTests {

	private static final long SECOND = ChangingQuorum.SECOND;

	private final RecordedLog log = new RecordedLog(ServerAgreement.class.getName());

	private final World world = new World(1);

	private final NamedQuorum fleet = new NamedQuorum(this.world, new MovingServerHistories(), Duration.ofMinutes(2));

	private Instance first;

	private Server former;

	@BeforeEach
	void start() {
		this.fleet.addNodes(3);
		this.former = this.fleet.addresses.get(0);
		this.first = this.fleet.start("shop");
		this.world.runFor(130 * SECOND);
		this.fleet.addresses.set(0, this.fleet.newServer());
	}

	@AfterEach
	void close() {
		this.log.close();
	}

	@Test
	void lastingConflictIsReportedOnceByEachInstanceAndEndsWithItsRemedy() {
		Instance second = this.fleet.start("billing");
		this.world.runFor(50 * SECOND);
		assertThat(this.log.lines()).isEmpty();
		this.world.runFor(200 * SECOND);
		assertThat(this.log.warnings()).hasSize(2).allMatch((line) -> line.contains("'redis-0'"));

		this.fleet.point(0, this.former);
		this.world.runFor(130 * SECOND);
		assertThat(this.log.lines()).hasSize(4).last().asString().contains("has ended");
		assertThat(this.first.counts(0) && second.counts(0)).isTrue();
	}

	@Test
	void instanceThatHasDiedIsNoConflict() {
		this.fleet.kill(this.first);
		Instance successor = this.fleet.start("shop");
		for (int i = 0; i < 130; i++) {
			this.world.runFor(SECOND);
			assertThat(successor.engine().monitor().serverConflict()).isNull();
		}
		assertThat(this.log.lines()).isEmpty();
		assertThat(successor.counts(0)).isTrue();
	}

	@Test
	void instanceThatHasLostTheFormerServerIsInNoConflict() {
		this.fleet.crash(this.former, 0);
		Instance second = this.fleet.start("shop");
		this.world.runFor(10 * SECOND);
		assertThat(second.counts(0)).isFalse();
		assertThat(this.first.engine().monitor().serverConflict()).isNull();
		assertThat(second.engine().monitor().serverConflict()).isNull();
	}

	@Test
	void instanceKeepsTheServersWithTheStateWhileTwoNamesAreWrong() {
		List<Server> right = this.first.connections().stream().map((connection) -> connection.server).toList();
		this.fleet.point(0, this.fleet.addresses.get(0));
		this.fleet.point(1, this.fleet.newServer());
		Instance misled = this.fleet.start("shop");
		this.world.runFor(200 * SECOND);
		assertThat(this.first.connections()).extracting((connection) -> connection.server).isEqualTo(right);

		this.fleet.point(0, right.get(0));
		this.fleet.point(1, right.get(1));
		this.world.runFor(130 * SECOND);
		assertThat(misled.connections()).extracting((connection) -> connection.server).isEqualTo(right);
		assertThat(this.first.counts(0) && this.first.counts(1)).isTrue();
	}

	@Test
	void instanceThatStaysBehindSaysSoAfterItsRivalHasGone() {
		this.fleet.point(0, this.fleet.addresses.get(0));
		this.fleet.point(1, this.fleet.newServer());
		Instance misled = this.fleet.start("shop");
		this.world.runFor(10 * SECOND);
		this.fleet.stop(misled);
		this.world.runFor(100 * SECOND);
		assertThat(this.first.engine().monitor().serverConflict()).contains("stays with the former server");
		assertThat(this.log.warnings()).hasSize(2).allMatch((line) -> line.contains("one server at a time"));
	}

	@Test
	void instanceKeepsItsServersWhileNoneIsKnownToHaveTheState() {
		NamedQuorum young = new NamedQuorum(this.world, new MovingServerHistories(), Duration.ofMinutes(2));
		young.addNodes(3);
		List<Server> right = List.copyOf(young.addresses);
		Instance running = young.start("shop");
		this.world.runFor(10 * SECOND);
		young.point(0, young.newServer());
		young.point(1, young.newServer());
		young.start("shop");
		this.world.runFor(20 * SECOND);
		assertThat(running.connections()).extracting((connection) -> connection.server).isEqualTo(right);
	}

	@ParameterizedTest
	@ValueSource(strings = { "healthy", "frozen", "dead", "refusing" })
	void locksCauseNoDeclarations(String firstNode) {
		switch (firstNode) {
			case "frozen" -> this.former.host.stop();
			case "dead" -> {
				this.former.host.crash();
				this.fleet.point(0, this.former);
				this.first.connections().get(0).lose(0);
			}
			case "refusing" -> this.former.node.takesWrites = false;
			default -> {
			}
		}
		takeLocks(500);
		// Each call asks a refusing node for its status, which a declaration accompanies
		int skipped = firstNode.equals("refusing") ? 1 : 0;
		long before = declarations(skipped);
		takeLocks(1000);
		// Each node gets one with each heartbeat or probe, which these ten seconds may
		// include
		assertThat(declarations(skipped) - before).isLessThan(30);
	}

	@ParameterizedTest
	@CsvSource({ "false, 1", "true, 1", "false, 600", "true, 600" })
	void holdersOfShortLeasesDoNotWaitForEachOtherAfterARestart(boolean isDeaf, int leases) {
		List<Instance> holders = startHoldersOfShortLeases(isDeaf, leases);
		restartFormerServer();
		this.world.runFor(5 * SECOND);
		assertThat(holders).allMatch((holder) -> holder.counts(0));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void holderAsksRarelyForAVoteThatDoesNotCountYet(boolean isDeaf) {
		List<Instance> holders = startHoldersOfShortLeases(isDeaf, 1);
		this.fleet.kill(holders.get(1));
		restartFormerServer();
		this.world.runFor(20 * SECOND);
		assertThat(holders.get(0).connections().get(0).regrants).isBetween(1L, 30L);
	}

	private List<Instance> startHoldersOfShortLeases(boolean isDeaf, int leases) {
		this.fleet.stop(this.first);
		this.fleet.point(0, this.former);
		this.fleet.isDeaf = isDeaf;
		List<Instance> holders = List.of(this.fleet.start("shop"), this.fleet.start("shop"));
		this.world.runFor(60 * SECOND);
		for (Instance holder : holders) {
			for (int i = 0; i < leases; i++) {
				holder.engine()
					.acquire(LeaseRequest.of(i + "-of-" + holder.process()).withLeaseTime(Duration.ofSeconds(20)),
							Duration.ZERO, (result) -> assertThat(result).isInstanceOf(AcquireResult.Acquired.class));
				this.world.runFor(SECOND / 100);
			}
		}
		this.world.runFor(SECOND);
		return holders;
	}

	private void restartFormerServer() {
		this.fleet.crash(this.former, 0);
		this.former.restart(false);
	}

	private void takeLocks(int count) {
		for (int i = 0; i < count; i++) {
			this.first.engine()
				.acquire(LeaseRequest.of("name" + i), Duration.ZERO,
						(result) -> ((AcquireResult.Acquired) result).lease().release());
			this.world.runFor(SECOND / 100);
		}
	}

	private long declarations(int skippedNodes) {
		return this.first.connections()
			.stream()
			.skip(skippedNodes)
			.mapToLong((connection) -> connection.declarations)
			.sum();
	}

}
