package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.simulation.ChangingQuorum.Instance;
import io.quorumlock.simulation.ChangingQuorum.Line;
import io.quorumlock.simulation.ChangingQuorum.Server;
import io.quorumlock.simulation.CheckedCallers.Holder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Histories in which one of three Redis servers fails, in virtual time. The
 * {@link CheckedCallers} fail a test as soon as they notice anything.
 */
class OneFaultTests {

	private static final long MILLI = ChangingQuorum.MILLI;

	private static final long SECOND = ChangingQuorum.SECOND;

	private static final Duration LONG = Duration.ofHours(1);

	private final World world = new World(1);

	private final ChangingQuorum fleet = new ChangingQuorum(this.world, new NodeChangeHistories(), MILLI);

	private final List<Server> servers = this.fleet.addServers(3);

	private final Server a = this.servers.get(0);

	private final Server b = this.servers.get(1);

	private final Server c = this.servers.get(2);

	private final CheckedCallers callers = new CheckedCallers(this.world);

	@ParameterizedTest
	@CsvSource({ "false, false", "true, false", "false, true", "true, true" })
	void checkpointDoesNotGoBackWhileANodeLacksIt(boolean hasOldDump, boolean hasAliases) {
		this.fleet.hasAliases = hasAliases;
		Instance reader = start(2).get(1);
		update(reader);
		Runnable dump = this.a.node().snapshot();
		saveWithoutC(this.fleet.instances.get(0));
		restartA(hasOldDump ? dump : this.a.node()::wipe);
		reader.lines.get(1).distance = 200 * MILLI;
		this.callers.query(reader, "x");
		update(reader);
	}

	@Test
	void queryNoticesAFlushOfWhichNobodyHasHeard() {
		Instance reader = start(1).get(0);
		saveWithoutC(reader);
		pass(60 * SECOND);
		this.a.node().wipe();
		reader.lines.get(1).distance = 200 * MILLI;
		this.callers.query(reader, "x");
		pass(5 * SECOND);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 3 })
	void tokenRisesAboveThatOfAClockWhichIsAhead(int waitSeconds) {
		List<Instance> instances = start(2);
		instances.get(0).process.clock().step(TimeUnit.MINUTES.toMicros(5));
		saveWithoutC(instances.get(0));
		restartA(this.a.node()::wipe);
		// The clocks pass the floor of the emptied node
		instances.get(1).process.clock().step(TimeUnit.MINUTES.toMicros(1));
		instances.get(1).lines.get(1).distance = 200 * MILLI;
		this.callers.get(instances.get(1), "x", Duration.ofSeconds(waitSeconds), Holder::update);
		pass(5 * SECOND);
		assertThat(this.callers.grants).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void secondFaultDelaysCallsOnceByTheStoreTimeout(boolean refusesConnections) {
		Instance instance = start(2).get(0);
		restartA(this.a.node()::wipe);
		this.b.host().crash();
		if (refusesConnections) {
			instance.connections.get(1).refuse();
		}
		assertThat(timeOfUpdate(instance)).isBetween(Duration.ofSeconds(4), Duration.ofSeconds(6));
		for (int i = 0; i < 10; i++) {
			assertThat(timeOfUpdate(instance)).isLessThan(Duration.ofMillis(200));
		}
	}

	@Test
	void callWhoseWaitTimeEndsDuringASecondFaultNamesTheSilentNode() {
		Instance instance = start(2).get(0);
		restartA(this.a.node()::wipe);
		this.b.host().stop();
		List<AcquireResult> results = new ArrayList<>();
		instance.engine.acquire(LeaseRequest.of("x"), Duration.ofSeconds(1), results::add);
		pass(1100 * MILLI);
		assertThat(results).singleElement()
			.isInstanceOf(AcquireResult.Unavailable.class)
			.asString()
			.contains("has lost data");
		assertThat(this.a.node().holder("sim/x")).isNull();
	}

	@Test
	void callsOutlastTheMomentInWhichOneNodeFailsAndAnotherIsNotConnectedYet() {
		Instance instance = start(2).get(0);
		List<Holder> holders = new ArrayList<>();
		instance.connections.get(2).refuse();
		this.callers.get(instance, "held", Duration.ZERO, holders::add);
		pass(20 * SECOND);
		instance.connections.get(1).refuse();
		this.world.schedule(500 * MILLI, instance.connections.get(2)::reconnect);
		holders.get(0).update();
		this.callers.query(instance, "x");
		assertThat(timeOfUpdate(instance)).isLessThan(Duration.ofSeconds(1));
	}

	/** Only A and B have the value, and the reader has missed B for a long time. */
	@ParameterizedTest
	@CsvSource({ "0, 500", "300, 500", "0, 5500", "3000, 5500" })
	void queryWaitsForANodeThatIsNotConnectedYetWhenAnotherIsFlushed(int millisUntilTheQuery,
			int millisUntilConnected) {
		List<Instance> instances = start(2);
		Instance reader = instances.get(1);
		reader.connections.get(1).refuse();
		saveWithoutC(instances.get(0));
		pass(20 * SECOND);
		this.a.node().wipe();
		this.world.schedule(millisUntilConnected * MILLI, reader.connections.get(1)::reconnect);
		pass(millisUntilTheQuery * MILLI);
		this.callers.query(reader, "x");
		pass(10 * SECOND);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 300, 3000 })
	void callsReachANodeWhoseAttemptToConnectHangsWhenAnotherIsFlushed(int millisUntilTheCalls) {
		List<Instance> instances = start(2);
		Instance reader = instances.get(1);
		reader.connections.get(1).refuse();
		saveWithoutC(instances.get(0));
		pass(20 * SECOND);
		reader.connections.get(1).hang();
		instances.get(0).lines.forEach((line) -> line.distance = 200 * MILLI);
		this.a.node().wipe();
		pass(millisUntilTheCalls * MILLI);
		this.callers.query(reader, "x");
		assertThat(timeOfUpdate(reader)).isLessThan(Duration.ofSeconds(1));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 20_000 })
	void callsReachANodeWhoseAttemptToConnectHangsWhenAnotherIsKilled(int millisOfAbsence) {
		Instance instance = start(2).get(0);
		List<Holder> holders = new ArrayList<>();
		this.callers.get(instance, "held", Duration.ZERO, holders::add);
		pass(SECOND);
		instance.connections.get(2).refuse();
		pass(millisOfAbsence * MILLI);
		instance.connections.get(2).hang();
		instance.connections.get(1).refuse();
		holders.get(0).update();
		this.callers.query(instance, "x");
		assertThat(timeOfUpdate(instance)).isLessThan(Duration.ofSeconds(1));
	}

	@Test
	void silentNodeGetsFurtherConnectionsOnlyJustAfterTheQuorumHasComeToNeedIt() {
		Instance instance = start(2).get(0);
		this.callers.get(instance, "held", Duration.ZERO, (holder) -> {
		});
		this.b.host().stop();
		update(instance);
		pass(60 * SECOND);
		assertThat(instance.connections).allMatch((connection) -> connection.newConnectionsTried() == 0);
		this.a.node().wipe();
		timeOfQuery(instance);
		pass(60 * SECOND);
		assertThat(instance.connections.get(1).newConnectionsTried()).isBetween(1, 3);
	}

	/** The reader has not learned that A was in sync between its two losses. */
	@Test
	void queryWaitsForThatNodeWhenTheSameOneIsFlushedAgain() {
		List<Instance> instances = start(2);
		Instance writer = instances.get(0);
		Instance reader = instances.get(1);
		update(writer);
		writer.lines.forEach((line) -> line.distance = 10 * MILLI);
		reader.connections.get(1).refuse();
		this.a.node().wipe();
		awaitSync(writer);
		writer.lines.forEach((line) -> line.distance = 0);
		writer.lines.get(2).isCut = true;
		this.callers.get(writer, "x", Duration.ZERO, Holder::update);
		pass(200 * MILLI);
		writer.lines.get(2).isCut = false;
		awaitSync(writer);
		reader.connections.get(0).deafen();
		this.a.node().wipe();
		this.world.schedule(500 * MILLI, reader.connections.get(1)::reconnect);
		this.callers.query(reader, "x");
		pass(10 * SECOND);
	}

	@Test
	void lossDuringALongOutageDelaysQueriesOnce() {
		Instance reader = start(2).get(0);
		update(reader);
		this.b.host().crash();
		pass(20 * SECOND);
		this.a.node().wipe();
		assertThat(timeOfQuery(reader)).isBetween(Duration.ofSeconds(5), Duration.ofMillis(6200));
		assertThat(timeOfQuery(reader)).isLessThan(Duration.ofMillis(200));
	}

	@Test
	void callThatFindsAllNodesInSyncWaitsOnlyForTheFastestQuorum() {
		Instance instance = start(2).get(0);
		update(instance);
		restartA(this.a.node()::wipe);
		awaitSync(instance);
		instance.lines.get(1).distance = SECOND;
		assertThat(timeOfUpdate(instance)).isLessThan(Duration.ofMillis(10));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 15_000 })
	void holderKeepsItsLockAndSavesWhileOthersWait(int millisUntilTheKill) {
		List<Holder> holders = holdWithoutC(start(10));
		pass(millisUntilTheKill * MILLI);
		this.a.host().crash();
		AtomicBoolean isSaved = new AtomicBoolean();
		holders.get(0).save(() -> isSaved.set(true));
		pass(SECOND);
		assertThat(isSaved).isTrue();
		pass(60 * SECOND);
		assertThat(holders).hasSize(1);
	}

	@Test
	void holderGetsTheThirdVoteAndTheWaitersKeepTheirOrder() {
		List<Instance> instances = start(10);
		List<Holder> holders = holdWithoutC(instances);
		pass(15 * SECOND);
		assertThat(this.servers).allMatch((server) -> "client-0".equals(server.node().holder("sim/x")));
		for (int i = 1; i < instances.size(); i++) {
			holders.get(i - 1).release();
			pass(SECOND);
			assertThat(this.a.node().holder("sim/x")).isEqualTo("client-" + i);
		}
	}

	@Test
	void checkpointStaysClearedIfTheEmptyValueIsKeptAsLongAsTheFormer() {
		Instance instance = start(1).get(0);
		List<AcquireResult> results = new ArrayList<>();
		instance.engine.acquire(LeaseRequest.of("x"), Duration.ZERO, results::add);
		pass(SECOND);
		Checkpoint checkpoint = ((AcquireResult.Acquired) results.get(0)).lease().checkpoint("page");
		checkpoint.saveAsync("17", Duration.ofMinutes(1));
		pass(SECOND);
		instance.lines.get(2).isCut = true;
		checkpoint.saveAsync("", Duration.ofMinutes(1));
		pass(SECOND);
		instance.lines.get(2).isCut = false;
		for (int seconds = 0; seconds < 70; seconds++) {
			CompletableFuture<Optional<Checkpoint.Saved>> read = checkpoint.readAsync().toCompletableFuture();
			pass(SECOND);
			assertThat(read)
				.isCompletedWithValueMatching((found) -> found.map(Checkpoint.Saved::text).orElse("").isEmpty());
		}
	}

	@Test
	void nodeIsInSyncOnlyWhenItGrantsWhatTheOthersGrant() {
		Instance instance = start(2).get(0);
		this.c.host().restart(true);
		awaitSync(instance);
		// The clock of a server is up to four seconds ahead
		instance.process.clock().step(this.c.node().nowMicros() - instance.process.clock().wallMicros());
		List<Holder> holders = new ArrayList<>();
		this.callers.get(instance, "x", Duration.ZERO, holders::add);
		pass(10 * MILLI);
		assertThat(this.c.node().holder("sim/x")).isEqualTo("client-0");
		this.b.host().crash();
		holders.get(0).update();
		pass(10 * SECOND);
	}

	@ParameterizedTest
	@CsvSource({ "2, 2", "2, 100", "3, 2", "3, 30", "4, 2", "4, 100", "4, 400", "8, 2", "8, 50" })
	void instancesThatReachDifferentQuorumsTakeTurns(int count, int holdMillis) {
		List<Instance> instances = start(count);
		int[] grants = new int[count];
		for (int i = 0; i < count; i++) {
			instances.get(i).connections.get(2 * (i % 2)).refuse();
			for (int caller = 0; caller < 4; caller++) {
				compete(instances.get(i), holdMillis * MILLI, grants, i);
			}
		}
		pass(30 * SECOND);
		int mean = IntStream.of(grants).sum() / count;
		assertThat(IntStream.of(grants)).allMatch((each) -> each > mean * 2 / 3, "is near " + mean);
	}

	@ParameterizedTest
	@CsvSource({ "2, 1", "2, 20", "6, 1", "6, 20" })
	void splitVoteEndsAlthoughEachInstanceIsNearAnotherNode(int count, int distanceMillis) {
		List<Instance> instances = start(count);
		for (int i = 0; i < count; i++) {
			instances.get(i).connections.get(2).refuse();
			instances.get(i).lines.get(i % 2).distance = distanceMillis * MILLI;
		}
		for (int round = 0; round < 20; round++) {
			instances.forEach((instance) -> this.callers.get(instance, "x", Duration.ofSeconds(5), Holder::release));
			pass(6 * SECOND);
		}
		assertThat(this.callers.grants).isEqualTo(20L * count);
	}

	private void compete(Instance instance, long holdNanos, int[] grants, int index) {
		this.callers.get(instance, "x", Duration.ofSeconds(20), (holder) -> {
			grants[index]++;
			instance.process.schedule(holdNanos, () -> {
				holder.release();
				compete(instance, holdNanos, grants, index);
			});
		});
	}

	/** Lets the first instance win A and B, while C grants the lock to a waiter. */
	private List<Holder> holdWithoutC(List<Instance> instances) {

		List<Holder> holders = new ArrayList<>();
		instances.get(0).lines.get(2).nextDelay = 20 * MILLI;
		for (Instance instance : instances) {
			this.callers.get(instance, "x", LONG, holders::add);
			pass(3 * MILLI);
		}
		return holders;
	}

	private void saveWithoutC(Instance instance) {
		instance.lines.get(2).isCut = true;
		update(instance);
		instance.lines.get(2).isCut = false;
		pass(5 * SECOND);
	}

	/** Returns when the node votes again, long before the copying reaches the lock. */
	private void restartA(Runnable loss) {
		List<Line> lines = this.fleet.instances.stream().flatMap((instance) -> instance.lines.stream()).toList();
		lines.forEach((line) -> line.distance = 20 * MILLI);
		this.a.host().restart(loss);
		while (!this.a.node().votes()) {
			pass(100 * MILLI);
		}
		pass(SECOND);
		lines.forEach((line) -> line.distance = 0);
	}

	private void update(Instance instance) {
		timeOfUpdate(instance);
	}

	private Duration timeOfUpdate(Instance instance) {
		long begun = this.world.now();
		List<Long> ends = new ArrayList<>();
		this.callers.get(instance, "x", Duration.ZERO, (holder) -> holder.update(() -> ends.add(this.world.now())));
		pass(7 * SECOND);
		assertThat(ends).hasSize(1);
		return Duration.ofNanos(ends.get(0) - begun);
	}

	private Duration timeOfQuery(Instance instance) {
		long begun = this.world.now();
		CompletableFuture<Long> end = instance.engine.monitor()
			.queryValue(LockName.of("x"), "any")
			.thenApply((found) -> this.world.now());
		pass(7 * SECOND);
		assertThat(end).isCompleted();
		return Duration.ofNanos(end.join() - begun);
	}

	private List<Instance> start(int count) {
		this.servers.forEach((server) -> server.fill(600));
		List<Instance> instances = Stream.generate(() -> this.fleet.start(this.servers, 2, true)).limit(count).toList();
		instances.forEach((each) -> each.process.clock().step(-each.process.clock().wallOffsetMicros()));
		pass(90 * SECOND);
		assertThat(instances).allMatch((instance) -> instance.inSync().size() == 3);
		return instances;
	}

	private void awaitSync(Instance instance) {
		for (int i = 0; instance.inSync().size() < 3; i++) {
			assertThat(i).as("tenths of a second until the nodes are in sync").isLessThan(10_000);
			pass(100 * MILLI);
		}
	}

	private void pass(long nanos) {
		this.world.runFor(nanos);
	}

}
