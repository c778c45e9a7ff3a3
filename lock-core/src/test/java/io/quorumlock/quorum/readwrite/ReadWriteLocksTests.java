package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.LossCause;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.queue.CountingClient;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.quorumlock.quorum.readwrite.Tenants.LONG;
import static io.quorumlock.quorum.readwrite.Tenants.MOMENT;
import static io.quorumlock.quorum.readwrite.Tenants.PLAIN;
import static io.quorumlock.quorum.readwrite.Tenants.READ;
import static io.quorumlock.quorum.readwrite.Tenants.WRITE;
import static io.quorumlock.quorum.readwrite.Tenants.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Readers and writers on three nodes, in virtual time. */
class ReadWriteLocksTests {

	private final Tenants tenants = new Tenants();

	private final Cluster cluster = this.tenants.cluster;

	private final Client ann = this.cluster.client();

	private final Client bob = this.cluster.client();

	private final Client cyd = this.cluster.client();

	private final Duration leaseTime = this.ann.manager().engine().settings().leaseTime();

	@Test
	void writerWaitsForAllReadersAndNewReadersWaitBehindIt() {
		Lease first = this.tenants.hold(this.ann, READ);
		Lease second = this.tenants.hold(this.bob, READ);
		Call writer = this.tenants.ask(this.cyd, WRITE);
		List<Call> late = List.of(this.tenants.ask(this.ann, READ), this.tenants.ask(this.ann, READ),
				this.tenants.ask(this.cyd, READ));
		this.tenants.release(first);
		assertThat(writer.result()).isNull();
		this.tenants.release(second);
		assertThat(writer.lease().lock()).isEqualTo(PLAIN.lock());
		assertThat(writer.lease().access()).isEqualTo(LockAccess.EXCLUSIVE);
		assertThat(writer.lease().fencingToken()).isGreaterThan(first.fencingToken())
			.isGreaterThan(second.fencingToken());
		assertThat(late).allMatch((reader) -> reader.result() == null);
		this.tenants.release(writer.lease());
		assertThat(late).allMatch((reader) -> reader.lease().isHeld() && reader.lease().lock().equals(PLAIN.lock()));
		late.forEach((reader) -> reader.lease().release());
		this.tenants.assertNothingIsLeft(this.ann, this.bob, this.cyd);
	}

	@Test
	void waitingReadersComeBeforeTheNextWriter() {
		Lease first = this.tenants.hold(this.ann, WRITE);
		Call next = this.tenants.ask(this.bob, WRITE);
		List<Call> readers = this.tenants.askMany(this.cyd, READ, 3);
		this.tenants.release(first);
		assertThat(readers).allMatch((reader) -> reader.lease().isHeld());
		Call late = this.tenants.ask(this.cyd, READ);
		assertThat(next.result()).isNull();
		readers.forEach((reader) -> this.tenants.release(reader.lease()));
		assertThat(next.lease().isHeld()).isTrue();
		assertThat(late.result()).isNull();
	}

	@Test
	void firstReaderTakesOneRoundTripAndFurtherReadersNone() {
		CountingClient counted = new CountingClient(this.cluster, "counted");
		this.tenants.release(this.tenants.hold(counted.client(), LeaseRequest.of("opens-the-session")));
		counted.resetCounts();
		Call first = new Call(counted.client(), READ);
		assertThat(first.after(this.cluster, Duration.ofNanos(1_500_000))).isInstanceOf(AcquireResult.Acquired.class);
		for (int i = 0; i < 100; i++) {
			new Call(counted.client(), READ).lease().release();
		}
		this.cluster.pass(MOMENT);
		assertThat(counted.count(Operation.Acquire.class)).isOne();
		assertThat(counted.count(Operation.QueryOwner.class)).isEqualTo(2);
		assertThat(counted.count(Operation.Release.class)).isZero();
	}

	@Test
	void busyReadersNeverWaitForAPoll() {
		this.tenants.hold(this.ann, READ);
		for (int i = 0; i < 300; i++) {
			new Call(this.ann, READ).lease().release();
			this.cluster.pass(Duration.ofMillis(10));
		}
	}

	@Test
	void writersOfOneInstanceHandAllGrantsOn() {
		CountingClient counted = new CountingClient(this.cluster, "counted");
		List<Call> writers = this.tenants.askMany(counted.client(), WRITE, 5);
		long token = 0;
		for (Call writer : writers) {
			assertThat(writer.lease().fencingToken().value()).isGreaterThan(token);
			assertThat(writer.lease().readerSlots()).hasSize(ReadWriteLockNames.READER_SLOTS);
			token = writer.lease().fencingToken().value();
			writer.lease().release();
		}
		this.tenants.assertNothingIsLeft(counted.client());
		assertThat(counted.count(Operation.Release.class)).isEqualTo(ReadWriteLockNames.READER_SLOTS + 2);
	}

	@Test
	void readerOfTheWritersOwnInstanceWaitsButEndsItsHandOffs() {
		List<Call> writers = this.tenants.askMany(this.ann, WRITE, 2);
		Call reader = this.tenants.ask(this.ann, READ);
		assertThat(reader.result()).isNull();
		this.tenants.release(writers.get(0).lease());
		assertThat(reader.lease().isHeld()).isTrue();
		assertThat(writers.get(1).result()).isNull();
	}

	@Test
	void everyReaderIsRenewedButNotThoseOfADeadInstance() {
		Lease living = this.tenants.hold(this.ann, READ);
		this.tenants.hold(this.bob, READ);
		this.cluster.pass(this.leaseTime.multipliedBy(3));
		assertThat(living.isHeld()).isTrue();
		this.bob.process().kill();
		this.tenants.release(living);
		Call writer = this.tenants.ask(this.cyd, WRITE);
		assertThat(writer.result()).isNull();
		assertThat(writer.after(this.cluster, this.leaseTime)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void endOfOneReaderLeavesTheOthersAlone() {
		Lease slow = this.tenants.hold(this.ann, READ.withLeaseTime(this.leaseTime).withMaxHold(Duration.ofSeconds(2)));
		Lease brief = this.tenants.hold(this.ann, READ.withLeaseTime(Duration.ofSeconds(3)));
		Lease other = this.tenants.hold(this.ann, READ);
		AtomicInteger losses = new AtomicInteger();
		slow.onLost(losses::incrementAndGet);
		this.tenants.release(brief);
		Call writer = this.tenants.ask(this.bob, WRITE);
		this.cluster.pass(this.leaseTime);
		assertThat(((CallerLease) slow).lossCause()).isEqualTo(LossCause.HELD_TOO_LONG);
		assertThat(losses).hasValue(1);
		assertThat(other.isHeld()).isTrue();
		assertThat(writer.result()).isNull();
	}

	@Test
	void lossOfTheReaderSlotEndsAllItsReaders() {
		AtomicInteger losses = new AtomicInteger();
		this.tenants.askMany(this.ann, READ, 3).forEach((reader) -> reader.lease().onLost(losses::incrementAndGet));
		this.ann.connections().forEach((connection) -> connection.cut(true));
		this.cluster.pass(this.leaseTime);
		assertThat(losses).hasValue(3);
	}

	@Test
	void lossOfOneReaderSlotEndsTheWriterAndFreesTheOtherSlots() {
		Lease writer = this.tenants.hold(this.ann, WRITE);
		AtomicInteger losses = new AtomicInteger();
		writer.onLost(losses::incrementAndGet);
		((CallerLease) writer).readerSlots().get(17).lose(LossCause.FORGOTTEN);
		this.tenants.assertNothingIsLeft(this.ann);
		assertThat(losses).hasValue(1);
		assertThat(((CallerLease) writer).lossCause()).isEqualTo(LossCause.FORGOTTEN);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void stoppedReadersGoOnWhenTheWriterGivesUp(boolean cancels) {
		Lease reading = this.tenants.hold(this.ann, READ);
		Call writer = this.tenants.ask(this.bob, WRITE, Duration.ofSeconds(2));
		List<Call> stopped = List.of(this.tenants.ask(this.ann, READ), this.tenants.ask(this.cyd, READ));
		assertThat(stopped).allMatch((reader) -> reader.result() == null);
		if (cancels) {
			writer.cancel();
		}
		this.cluster.pass(Duration.ofMillis(cancels ? 500 : 2500));
		if (!cancels) {
			assertThat(refusal(writer).holder().instanceId()).isEqualTo("client-1");
			assertThat(refusal(writer).explanation()).startsWith("Readers hold the lock");
		}
		Stream.concat(Stream.of(reading), stopped.stream().map(Call::lease)).forEach(Lease::release);
		this.tenants.assertNothingIsLeft(this.ann, this.bob, this.cyd);
	}

	@Test
	void writerThatTriesAgainAndAgainDoesNotStarveTheReadersBesideASlowReader() {
		this.tenants.hold(this.ann, READ);
		for (int attempt = 0; attempt < 5; attempt++) {
			Call writer = this.tenants.ask(this.bob, WRITE);
			this.cluster.pass(Duration.ofSeconds(1));
			Call stopped = new Call(this.ann, READ, LONG);
			this.cluster.pass(Duration.ofSeconds(1));
			assertThat(stopped.result()).isNull();
			writer.cancel();
			Call again = new Call(this.bob, WRITE, LONG);
			this.cluster.pass(Duration.ofMillis(600));
			stopped.lease().release();
			assertThat(this.tenants.ask(this.ann, READ, Duration.ZERO).result())
				.isInstanceOf(AcquireResult.Contended.class);
			again.cancel();
			this.cluster.pass(MOMENT);
			this.tenants.release(this.tenants.hold(this.ann, READ));
		}
	}

	@Test
	void readersAfterALostReaderTakeAnotherSlot() {
		Lease first = this.tenants.hold(this.ann, READ);
		this.tenants.release(first);
		Lease lost = this.tenants.hold(this.ann, READ.withMaxHold(Duration.ofSeconds(1)));
		this.cluster.pass(Duration.ofSeconds(2));
		Lease next = this.tenants.hold(this.ann, READ);
		assertThat(readerSlotOf(lost)).isEqualTo(readerSlotOf(first)).isNotEqualTo(readerSlotOf(next));
	}

	@Test
	void readerThatHasWaitedForAnotherKeyDoesNotLeadBackToTheSlotOfALostReader() {
		LeaseRequest other = LeaseRequest.of("tenant", "8");
		Lease writing = this.tenants.hold(this.bob, other.withAccess(LockAccess.EXCLUSIVE));
		Call waiting = this.tenants.ask(this.ann, other.withAccess(LockAccess.SHARED));
		Lease lost = this.tenants.hold(this.ann, READ.withMaxHold(Duration.ofSeconds(1)));
		this.cluster.pass(Duration.ofSeconds(2));
		this.tenants.release(writing);
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(waiting.lease().isHeld()).isTrue();
		assertThat(readerSlotOf(this.tenants.hold(this.ann, READ))).isNotEqualTo(readerSlotOf(lost));
	}

	private static LockName readerSlotOf(Lease reader) {
		return ((CallerLease) reader).readerSlots().get(0).lock();
	}

	@Test
	void callsWithoutAWaitTimeAreToldWhoIsInTheirWay() {
		Lease writing = this.tenants.hold(this.ann, WRITE);
		AcquireResult.Contended held = refusal(this.tenants.ask(this.bob, READ, Duration.ZERO));
		assertThat(held.holder().instanceId()).isEqualTo("client-1");
		assertThat(held.explanation()).isEqualTo("A writer holds the lock");
		this.tenants.release(writing);
		Lease reading = this.tenants.ask(this.bob, READ, Duration.ZERO).lease();
		assertThat(refusal(this.tenants.ask(this.ann, WRITE, Duration.ZERO)).holder().instanceId())
			.isEqualTo("client-2");
		Call writer = this.tenants.ask(this.cyd, WRITE);
		assertThat(refusal(this.tenants.ask(this.bob, READ, Duration.ZERO)).explanation())
			.startsWith("A writer on instance 'client-3' waits");
		this.tenants.release(reading);
		this.tenants.release(writer.lease());
		this.tenants.assertNothingIsLeft(this.ann, this.bob, this.cyd);
	}

	@Test
	void otherInstanceFindsTheLockFreeOnceAReleaseIsConfirmed() {
		List<Call> next = new ArrayList<>();
		this.tenants.hold(this.ann, WRITE).release().thenRun(() -> next.add(new Call(this.bob, READ)));
		this.cluster.pass(MOMENT);
		next.get(0).lease().release().thenRun(() -> next.add(new Call(this.ann, WRITE)));
		this.cluster.pass(MOMENT);
		assertThat(next.get(1).lease().isHeld()).isTrue();
	}

	@Test
	void thirtyThirdInstanceIsToldTheLimitAndGetsTheNextFreeReaderSlot() {
		List<Lease> readers = Stream.generate(this.cluster::client)
			.limit(ReadWriteLockNames.READER_SLOTS)
			.<Lease>map((client) -> this.tenants.ask(client, READ, Duration.ZERO).lease())
			.toList();
		CompletableFuture<Lease> refused = this.ann.manager()
			.acquireAsync(READ.withWaitTime(Duration.ofSeconds(1)))
			.toCompletableFuture();
		this.cluster.pass(Duration.ofSeconds(2));
		assertThatException().isThrownBy(() -> refused.getNow(null))
			.havingCause()
			.isInstanceOf(LockNotAcquiredException.class)
			.withMessageContaining("readers on at most 32 instances");
		Call waiting = this.tenants.ask(this.ann, READ);
		this.cluster.pass(Duration.ofSeconds(5));
		assertThat(waiting.result()).isNull();
		readers.get(20).release();
		assertThat(waiting.after(this.cluster, Duration.ofMillis(600))).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void instancesThatWaitedAtTheSameReaderSlotAllEnter() {
		Lease writer = this.tenants.hold(this.ann, WRITE);
		List<Call> readers = Stream.generate(this.cluster::client)
			.limit(20)
			.map((client) -> new Call(client, READ, LONG))
			.toList();
		this.cluster.pass(Duration.ofSeconds(3));
		writer.release();
		this.cluster.pass(Duration.ofMillis(700));
		assertThat(readers).allMatch((reader) -> reader.lease().isHeld());
	}

	@Test
	void writerIsServedAmongBusyReadersEvenWithoutMessages() {
		Stream.of(this.ann, this.bob).flatMap((client) -> client.connections().stream()).forEach((c) -> c.deafen());
		Lease previous = this.tenants.hold(this.ann, READ);
		Call writer = new Call(this.bob, WRITE, LONG);
		for (int i = 0; i < 30 && writer.result() == null; i++) {
			Call next = this.tenants.ask(this.ann, READ, Duration.ZERO);
			previous.release();
			previous = (next.result() instanceof AcquireResult.Acquired acquired) ? acquired.lease() : previous;
		}
		assertThat(writer.lease().isHeld()).isTrue();
	}

	@Test
	void retainedGrantsServeTheirOwnSideAndYieldToTheOther() {
		CountingClient counted = new CountingClient(this.cluster, "counted");
		for (LeaseRequest side : List.of(READ, WRITE, READ)) {
			LeaseRequest retained = side.withRetain(Duration.ofSeconds(10));
			this.tenants.release(this.tenants.ask(counted.client(), retained, Duration.ZERO).lease());
			counted.resetCounts();
			this.tenants.release(new Call(counted.client(), retained).lease());
			assertThat(counted.count(Operation.Acquire.class) + counted.count(Operation.Release.class)).isZero();
		}
		this.tenants.release(this.tenants.hold(this.bob, WRITE));
		this.tenants.release(this.tenants.hold(counted.client(), READ.withRetain(Duration.ofSeconds(10))));
		this.tenants.assertNothingIsLeft(counted.client(), this.bob);
	}

	@Test
	void minimumHoldTimeOfAWriterKeepsReadersOutButTheyComeNext() {
		LeaseRequest kept = WRITE.withMinHold(Duration.ofSeconds(3));
		Lease first = this.tenants.hold(this.ann, kept);
		Call reader = this.tenants.ask(this.bob, READ);
		Call second = this.tenants.ask(this.cyd, kept);
		this.tenants.release(first);
		this.cluster.pass(Duration.ofSeconds(2));
		assertThat(reader.result()).isNull();
		this.cluster.pass(Duration.ofSeconds(2));
		assertThat(reader.lease().isHeld()).isTrue();
		assertThat(second.result()).isNull();
	}

	@Test
	void plainHolderOfAnotherInstanceExcludesWritersAndNewReaders() {
		Lease plain = this.tenants.hold(this.ann, PLAIN);
		refusal(this.tenants.ask(this.bob, READ, Duration.ZERO));
		Call writer = this.tenants.ask(this.bob, WRITE);
		assertThat(writer.result()).isNull();
		this.tenants.release(plain);
		refusal(this.tenants.ask(this.ann, PLAIN, Duration.ZERO));
		assertThat(writer.lease().fencingToken()).isGreaterThan(plain.fencingToken());
	}

	@Test
	void nameHasOneKindWithinAnInstance() {
		this.tenants.hold(this.ann, READ);
		assertThatIllegalStateException().isThrownBy(() -> new Call(this.ann, LeaseRequest.of("tenant", "8")))
			.withMessageContaining("requested as PLAIN, but this application also uses it as a read-write lock");
		this.bob.manager().engine().readWrite().kinds().declare("tenant", LockAccess.PLAIN);
		assertThatIllegalStateException().isThrownBy(() -> new Call(this.bob, READ))
			.withMessageContaining("also uses it as a plain lock");
	}

	@Test
	void readerHasNeitherCheckpointsNorAMinimumHoldTime() {
		Lease reader = this.tenants.hold(this.ann, READ);
		assertThatIllegalStateException().isThrownBy(() -> reader.checkpoint("step")).withMessageContaining("SHARED");
		assertThatIllegalArgumentException().isThrownBy(() -> reader.extend(null, Duration.ofSeconds(1)))
			.withMessageContaining("remove 'minHold'");
	}

	@Test
	void outageIsNotReportedAsContention() {
		this.cluster.hosts().forEach(SimulatedHost::crash);
		for (LeaseRequest request : List.of(READ, WRITE)) {
			for (Duration wait : List.of(Duration.ZERO, Duration.ofSeconds(1))) {
				assertThat(new Call(this.ann, request, wait).after(this.cluster, Duration.ofSeconds(8)))
					.isInstanceOf(AcquireResult.Unavailable.class);
			}
		}
	}

	@Test
	void shutdownRefusesWaitersAwaitsReadersAndFreesEverything() {
		Lease reader = this.tenants.hold(this.ann, READ);
		List<Call> waiting = List.of(this.tenants.ask(this.ann, WRITE), this.tenants.ask(this.ann, READ));
		CompletableFuture<Void> closed = this.ann.manager().engine().close(LONG).toCompletableFuture();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(waiting).allMatch((call) -> call.result() instanceof AcquireResult.Closed);
		assertThat(closed).isNotDone();
		assertThat(reader.isHeld()).isTrue();
		this.tenants.release(reader);
		assertThat(closed).isCompleted();
		this.tenants.assertNothingIsLeft(this.ann);
	}

}
