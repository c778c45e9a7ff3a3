package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LossCause;
import io.quorumlock.event.LockEvent;
import io.quorumlock.quorum.command.Delivery;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.engine.ForcedReleaseReport;
import io.quorumlock.quorum.engine.LockMonitor;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.status.HeldLock;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.status.LockStatus;
import io.quorumlock.status.NodeOwnerReport;
import io.quorumlock.status.NodeOwnerReport.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.quorumlock.quorum.readwrite.Tenants.MOMENT;
import static io.quorumlock.quorum.readwrite.Tenants.READ;
import static io.quorumlock.quorum.readwrite.Tenants.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** What operators see of a read-write lock, and can do to it, in virtual time. */
class ReadWriteLockViewTests {

	private final Tenants tenants = new Tenants();

	private final Cluster cluster = this.tenants.cluster;

	private final Client ann = this.cluster.client();

	/** Its clock is behind, so that it has to propose the tokens of the parts again. */
	private final Client bob = this.cluster.client(new SimulatedClock(this.cluster.world(), 1, -5_000_000));

	private final Client operator = this.cluster.client();

	private final List<LockEvent> events = new ArrayList<>();

	@BeforeEach
	void listen() {
		Stream.of(this.ann, this.bob, this.operator).map(ReadWriteLockViewTests::monitor).forEach((monitor) -> {
			monitor.listen(this.events::add);
			monitor.acceptForcedReleases();
		});
	}

	@AfterEach
	void noEventNamesAPart() {
		assertThat(this.events).isNotEmpty().allSatisfy((event) -> assertThat(event.toString()).doesNotContain("@"));
	}

	@Test
	void readersAreOneEntryAlsoWhileTheirOwnInstanceWaitsToWrite() {
		Lease first = this.tenants.hold(this.ann, READ);
		this.tenants.hold(this.ann, READ);
		Lease second = this.tenants.hold(this.operator, READ);
		this.tenants.ask(this.ann, WRITE);
		this.tenants.ask(this.ann, READ);
		HeldLock held = held();
		assertThat(held.readers()).containsExactly(new HolderOrWaiter("client-1", first.fencingToken().value()),
				new HolderOrWaiter("client-3", second.fencingToken().value()));
		assertThat(held.waiting()).extracting(HolderOrWaiter::instanceId).containsExactly("client-1");
		assertThat(owners()).filteredOn((report) -> report.node().equals("node-0"))
			.extracting(NodeOwnerReport::state, NodeOwnerReport::holder, NodeOwnerReport::token)
			.containsExactly(tuple(State.SHARED, "client-1", first.fencingToken()),
					tuple(State.SHARED, "client-3", second.fencingToken()));
		LockStatus status = monitor(this.ann).locks().get(0);
		assertThat(monitor(this.ann).locks()).extracting(LockStatus::lock).containsExactly(READ.lock());
		assertThat(status.holding().access()).isEqualTo(LockAccess.SHARED);
		assertThat(status.holding().holders()).isEqualTo(2);
		assertThat(status.holding().wantedElsewhere()).isTrue();
		assertThat(status.waiting()).isEqualTo(2);
	}

	@Test
	void readerThatQueuedAfterTheNextWriterOfItsInstanceIsShown() {
		Lease first = this.tenants.hold(this.operator, WRITE);
		this.tenants.ask(this.ann, WRITE);
		Call reader = this.tenants.ask(this.ann, READ);
		this.tenants.release(first);
		assertThat(held().readers())
			.containsExactly(new HolderOrWaiter("client-1", reader.lease().fencingToken().value()));
	}

	@Test
	void writerIsOneEntryWithThoseWhoWaitAtItsParts() {
		this.tenants.release(this.tenants.hold(this.ann, WRITE));
		Lease writer = this.tenants.hold(this.bob, WRITE);
		this.tenants.ask(this.ann, READ);
		this.tenants.ask(this.operator, WRITE);
		HeldLock held = held();
		assertThat(held.holders()).containsExactly(new HolderOrWaiter("client-2", writer.fencingToken().value()));
		assertThat(held.readers()).isEmpty();
		assertThat(held.waiting()).extracting(HolderOrWaiter::instanceId).containsExactly("client-1", "client-3");
		assertThat(owners()).hasSize(3)
			.extracting(NodeOwnerReport::state, NodeOwnerReport::token)
			.containsOnly(tuple(State.HELD, writer.fencingToken()));
	}

	@Test
	void forcedReleaseEndsTheReadersOfOneInstanceAndThenTheWriter() {
		List<Lease> readers = List.of(this.tenants.hold(this.ann, READ), this.tenants.hold(this.ann, READ));
		Lease other = this.tenants.hold(this.operator, READ);
		Call writer = this.tenants.ask(this.bob, WRITE);
		assertThat(after(monitor(this.operator).requestForcedRelease(READ.lock(), readers.get(0).fencingToken())))
			.contains(new ForcedReleaseReport("client-1", Delivery.SENT));
		assertThat(readers).extracting((reader) -> ((CallerLease) reader).lossCause()).containsOnly(LossCause.FORCED);
		assertThat(other.isHeld()).isTrue();
		assertThat(after(monitor(this.operator).forceRelease(READ.lock(), other.fencingToken()))).isTrue();
		assertThat(after(monitor(this.operator).requestForcedRelease(READ.lock(), writer.lease().fencingToken())))
			.contains(new ForcedReleaseReport("client-2", Delivery.SENT));
		assertThat(writer.lease().lossCause()).isEqualTo(LossCause.FORCED);
		this.tenants.assertNothingIsLeft(this.ann, this.bob, this.operator);
	}

	@Test
	void writerThatDiedWhileItWaitedIsShownUntilItsPartsExpire() {
		Lease reader = this.tenants.hold(this.ann, READ);
		this.tenants.ask(this.bob, WRITE);
		this.bob.process().kill();
		this.tenants.release(reader);
		assertThat(held().holder()).isEqualTo("client-2");
		this.cluster.pass(Duration.ofSeconds(31));
		assertThat(after(monitor(this.operator).heldLocks()).locks()).isEmpty();
		assertThat(owners()).extracting(NodeOwnerReport::state).containsExactly(State.FREE, State.FREE, State.FREE);
	}

	private HeldLock held() {
		List<HeldLock> locks = after(monitor(this.operator).heldLocks()).locks();
		assertThat(locks).extracting(HeldLock::lock).containsExactly(READ.lock());
		return locks.get(0);
	}

	private List<NodeOwnerReport> owners() {
		return after(monitor(this.operator).queryOwner(READ.lock()));
	}

	private <T> T after(CompletionStage<T> stage) {
		this.cluster.pass(MOMENT);
		return stage.toCompletableFuture().getNow(null);
	}

	private static LockMonitor monitor(Client client) {
		return client.manager().engine().monitor();
	}

}
