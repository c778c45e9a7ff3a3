package io.quorumlock.simulation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.LockName;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SyncOperation;
import io.quorumlock.quorum.sync.StateSync;
import io.quorumlock.simulation.ChangingQuorum.Instance;
import io.quorumlock.simulation.ChangingQuorum.Server;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What the copying of the saved state costs and says, in virtual time. */
class StateSyncTests {

	private static final long SECOND = ChangingQuorum.SECOND;

	private static final String ID = "page/sim/import0";

	private final World world = new World(1);

	private final ChangingQuorum fleet = new ChangingQuorum(this.world, new NodeChangeHistories(),
			ChangingQuorum.MILLI);

	private final List<Server> servers = this.fleet.addServers(3);

	private final Server a = this.servers.get(0);

	private final Server b = this.servers.get(1);

	private final Server c = this.servers.get(2);

	@AutoClose
	private final RecordedLog log = new RecordedLog(StateSync.class.getName());

	@Test
	void nodesThatAreInSyncAreNotAskedAgain() {
		Instance instance = startInSync(1);
		pass(600);
		assertThat(received()).isEmpty();
		Instance added = start(this.servers, 2);
		pass(60);
		assertThat(received()).hasSize(3).hasOnlyElementsOfType(SyncOperation.ReadRecord.class);
		assertThat(instance.inSync()).isEqualTo(added.inSync()).isEqualTo(this.servers);
		assertThat(this.log.warnings()).isEmpty();
	}

	@Test
	void singleNodeHasNoStatus() {
		Instance instance = start(List.of(this.a), 1);
		pass(600);
		assertThat(instance.engine.monitor().syncStatus()).isEmpty();
		assertThat(received()).containsExactly(new SyncOperation.WriteRecord("sim", ""));
	}

	@Test
	void outageLeavesTheOtherNodesInSyncAndCostsNothing() {
		Instance instance = startInSync(1);
		this.c.host().crash();
		pass(600);
		assertThat(received()).isEmpty();
		assertThat(instance.inSync()).containsExactly(this.a, this.b);
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 100 })
	void emptiedNodeCostsTwoPassesHoweverManyInstancesRun(int instances) {
		fill(this.a, 200, "17");
		Instance instance = startInSync(instances);
		this.b.host().restart(false);
		assertThat(instance.inSync()).containsExactly(this.a, this.c);
		pass(30);
		assertThat(instance.inSync()).isEqualTo(this.servers);
		assertThat(text(this.b)).isEqualTo("17");
		assertThat(received()).filteredOn(SyncOperation.Scan.class::isInstance).hasSizeLessThanOrEqualTo(2 * 3 * 101);
		assertThat(this.log.warnings()).isEmpty();
	}

	@Test
	void nodeGetsTheStateBeforeItVotes() {
		fill(this.a, 1, "17");
		startInSync(1);
		this.b.host().restart(false);
		pass(2);
		assertThat(this.b.node().votes()).isFalse();
		assertThat(text(this.b)).isEqualTo("17");
	}

	@Test
	void anotherInstanceFinishesThePassOfOneThatHasDied() {
		fill(this.a, 1000, "17");
		pass(60);
		Instance copier = start(this.servers, 2);
		pass(2);
		assertThat(this.b.node().names).hasSizeBetween(1, 999);
		this.fleet.kill(copier);
		Instance successor = start(this.servers, 2);
		pass(40);
		assertThat(successor.inSync()).isEqualTo(this.servers);
		assertThat(this.b.node().names).hasSize(1000);
	}

	@Test
	void besideAnOutageTheStateIsCopiedOnceButTheNodeIsNotInSync() {
		fill(this.a, 1, "17");
		Instance instance = startInSync(5);
		this.c.host().crash();
		this.b.host().restart(false);
		pass(600);
		assertThat(text(this.b)).isEqualTo("17");
		assertThat(instance.inSync()).containsExactly(this.a);
		assertThat(instance.status(this.b).detail()).startsWith("waiting until [redis-2] is back or replaced");
		assertThat(received()).filteredOn(SyncOperation.Scan.class::isInstance).hasSize(2);
	}

	@Test
	void readDoesNotTrustAQuorumThatAnOutdatedCopyHasCompleted() {
		fill(this.a, 1, "17");
		Instance instance = startInSync(1);
		fill(this.b, 1, "18");
		fill(this.c, 1, "18");
		this.c.host().crash();
		this.b.host().restart(false);
		pass(60);
		assertThat(text(this.b)).isEqualTo("17");
		this.c.host().restart(true);
		this.world.runFor(100 * ChangingQuorum.MILLI);
		instance.lines.get(2).nextDelay = 2 * ChangingQuorum.MILLI;
		CompletableFuture<Optional<Checkpoint.Saved>> read = instance.engine.monitor()
			.queryValue(LockName.of("import0"), "page");
		pass(1);
		assertThat(read.getNow(Optional.empty())).map(Checkpoint.Saved::text).contains("18");
	}

	@Test
	void changeWaitsForTheLastOldInstance() {
		Instance old = start(List.of(this.a), 1);
		Instance updated = start(this.servers, 3);
		pass(120);
		assertThat(updated.inSync()).isEmpty();
		assertThat(updated.status(this.b).detail()).startsWith("waiting until instance client-0 has the same");
		fill(this.a, 1, "17");
		this.fleet.stop(old);
		pass(20);
		assertThat(updated.inSync()).isEqualTo(this.servers);
		assertThat(text(this.c)).isEqualTo("17");
	}

	@Test
	void tooLargeAStepIsReportedAndItsRemedyHelps() {
		this.fleet.stop(startInSync(1));
		List<Server> next = Stream.concat(Stream.of(this.c), this.fleet.addServers(2).stream()).toList();
		Instance instance = start(next, 2);
		pass(600);
		assertThat(instance.inSync()).isEmpty();
		assertThat(this.log.warnings()).singleElement()
			.asString()
			.contains("2 of [redis-0, redis-1, redis-2]", "HDEL lock:{0}:v1 sync:sim");
		next.forEach((server) -> server.node().run(List.of(new SyncOperation.WriteRecord("sim", "")), 1));
		pass(15);
		assertThat(instance.inSync()).isEqualTo(next);
	}

	@Test
	void addingTheMissingNodesMendsTooLargeAStep() {
		this.fleet.stop(startInSync(1));
		fill(this.a, 1, "17");
		Instance mistaken = start(Stream.concat(Stream.of(this.c), this.fleet.addServers(2).stream()).toList(), 2);
		pass(60);
		Instance corrected = start(this.fleet.servers, 4);
		this.fleet.stop(mistaken);
		pass(30);
		assertThat(corrected.inSync()).hasSize(5).allMatch((server) -> text(server).equals("17"));
	}

	@Test
	void healthNoticesAnInstanceThatHasBrieflyUsedASingleNode() {
		Instance instance = startInSync(1);
		pass(1);
		Instance brief = start(List.of(this.a), 1);
		pass(1);
		fill(this.a, 1, "17");
		this.fleet.stop(brief);
		assertThat(instance.inSync()).doesNotContain(this.a);
		pass(5);
		assertThat(text(this.b)).isEqualTo("17");
	}

	@Test
	void lossOfAQuorumIsReportedAndDoesNotBlockForEver() {
		fill(this.a, 1, "17");
		Instance instance = startInSync(2);
		this.a.host().restart(false);
		this.b.host().restart(false);
		pass(60);
		assertThat(instance.inSync()).isEqualTo(this.servers);
		assertThat(text(this.a)).isEqualTo("17");
		assertThat(this.log.warnings()).singleElement().asString().contains("may be missing or outdated");
	}

	@Test
	void restartOfAllNodesWithTheirDataIsNoLoss() {
		Instance instance = startInSync(2);
		this.servers.forEach((server) -> server.host().restart(true));
		pass(60);
		assertThat(instance.inSync()).isEqualTo(this.servers);
		assertThat(this.log.warnings()).isEmpty();
	}

	@Test
	void nodeThatRefusesCopiesIsReportedOnceAndGetsThemLater() {
		fill(this.a, 1, "17");
		this.b.node().setTakesWrites(false);
		Instance instance = start(this.servers, 2);
		pass(120);
		assertThat(this.log.warnings()).singleElement().asString().contains("redis-1", "OOM");
		assertThat(text(this.c)).isEqualTo("17");
		assertThat(instance.inSync()).isEmpty();
		this.b.node().setTakesWrites(true);
		pass(30);
		assertThat(instance.inSync()).isEqualTo(this.servers);
	}

	@Test
	void distantNodesGetInSync() {
		ChangingQuorum distant = new ChangingQuorum(this.world, new NodeChangeHistories(), SECOND);
		fill(this.a, 5, "17");
		Instance instance = distant.start(this.servers, 2, true);
		pass(180);
		assertThat(this.servers).allMatch((server) -> instance.status(server).inSync());
	}

	private Instance startInSync(int instances) {
		IntStream.range(0, instances).forEach((each) -> start(this.servers, 2));
		pass(60);
		assertThat(this.fleet.instances.get(0).inSync()).isEqualTo(this.servers);
		this.servers.forEach((server) -> server.node().received().clear());
		return this.fleet.instances.get(0);
	}

	private Instance start(List<Server> listed, int quorum) {
		return this.fleet.start(listed, quorum, true);
	}

	private static void fill(Server server, int count, String number) {
		NameRecord.Value value = new NameRecord.Value(new SavedValue(Long.parseLong(number), 0, "1 " + number),
				1L << 42);
		IntStream.range(0, count).forEach((each) -> server.node().put("page/sim/import" + each, value));
	}

	private static String text(Server server) {
		return server.node().value(ID).saved().value().replaceFirst("1 ", "");
	}

	private List<SyncOperation> received() {
		return this.servers.stream().flatMap((server) -> server.node().received().stream()).toList();
	}

	private void pass(int seconds) {
		this.world.runFor(seconds * SECOND);
	}

}
