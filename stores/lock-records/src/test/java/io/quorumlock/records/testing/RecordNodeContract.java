package io.quorumlock.records.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.WorkerConnection.Purged;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The contract of a node on a store of records, in virtual time. It adds what the
 * contract of all nodes leaves out: another instance that acts between two requests, or
 * that has another clock. A store also extends {@link RecordStoreContract}, and
 * {@code MarkerContract} with what can happen to its servers.
 */
public abstract class RecordNodeContract extends RecordNodeFixture {

	private static final SessionId A = new SessionId("a");

	private static final SessionId B = new SessionId("b");

	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final Operation RENEW = new Operation.Renew(A, LEASE.toMillis());

	private static final Operation RELEASE = new Operation.Release(A, 1, "n");

	private static final Operation QUERY = new Operation.QueryOwner("n");

	@Test
	void renewalThatIsOvertakenFindsItsSessionGone() {
		VirtualInstance a = holder();
		VirtualInstance b = waiter();
		a.beforeWrite((writes) -> {
			b.advance(LEASE);
			assertThat(b.acquire(B, 6)).isEqualTo(new Answer.Granted());
		});
		assertThat(a.run(RENEW)).isEqualTo(new Answer.Gone());
	}

	@Test
	void takeoverThatIsOvertakenFindsTheNameTaken() {
		VirtualInstance a = holder();
		VirtualInstance b = waiter();
		b.advance(LEASE);
		b.beforeWrite((writes) -> assertThat(a.run(RENEW)).isEqualTo(new Answer.Ok()));
		assertThat(b.acquire(B, 6)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void sessionThatBeginsAfterAReadKeepsItsName() {
		VirtualInstance b = instance(0).open(B, LEASE);
		b.voter().sweep();
		b.beforeWrite((writes) -> holder());
		assertThat(b.acquire(B, 6)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void rememberedNameThatAnotherInstanceHasTakenIsNotGranted() {
		VirtualInstance a = holder();
		a.run(RELEASE);
		assertThat(instance(0).open(B, LEASE).acquire(B, 6)).isEqualTo(new Answer.Granted());
		assertThat(a.acquire(A, 7)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void rememberedGrantThatWasTakenOverIsNotConfirmed() {
		VirtualInstance a = holder();
		a.run(new Operation.Yield(A, 1, "n", "b"));
		assertThat(instance(0).open(B, LEASE).acquire(B, 6)).isEqualTo(new Answer.Granted());
		assertThat(a.acquire(A, 5)).isInstanceOf(Answer.Taken.class);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void acquireThatLandsAfterItsReleaseLeavesNoGrant(boolean nameExists) {
		VirtualInstance a = nameExists ? holder() : instance(0).open(A, LEASE);
		a.run(RELEASE);
		List<Write> late = new ArrayList<>();
		a.beforeWrite((writes) -> {
			late.addAll(writes);
			throw new RecordStoreException(NodeProblem.Kind.SILENT, "no answer", null);
		});
		assertThatExceptionOfType(RecordStoreException.class).isThrownBy(() -> a.acquire(A, 7));
		a.run(RELEASE);
		a.voter().purge("");
		store().write(late, List.of());
		assertThat(a.run(QUERY)).isInstanceOf(Answer.Free.class);
	}

	@Test
	void nameThatWasGrantedAndForgottenMeanwhileIsNotGranted() {
		VirtualInstance b = instance(0).open(B, LEASE);
		b.beforeWrite((writes) -> {
			holder();
			empty();
		});
		assertThat(b.acquire(B, 6)).isInstanceOf(Answer.Quarantined.class);
	}

	@Test
	void nameThatWasRestoredAsItWasRememberedIsNotGranted() {
		VirtualInstance a = holder();
		a.run(RELEASE);
		a.beforeWrite((writes) -> {
			markAsRestored();
			a.advance(VirtualInstance.A_MOMENT);
		});
		assertThat(a.acquire(A, 7)).isInstanceOf(Answer.Quarantined.class);
	}

	@Test
	void sweepThatIsOvertakenByARestoreLeavesNewSessionsAlone() {
		VirtualInstance a = holder();
		VirtualInstance b = instance(1);
		a.beforeList(() -> {
			markAsRestored();
			b.open(B, LEASE);
		});
		a.voter().sweep();
		assertThat(b.run(new Operation.Renew(B, LEASE.toMillis()))).isEqualTo(new Answer.Ok());
	}

	@Test
	void renewalDoesNotContendForTheMetadataOfTheMarker() {
		VirtualInstance a = holder();
		VirtualInstance b = instance(0);
		a.status(LEASE);
		a.advance(LEASE.dividedBy(3));
		b.advance(LEASE.dividedBy(6));
		a.beforeWrite((writes) -> b.status(LEASE));
		a.takeRequests();
		assertThat(a.run(1, List.of(new Operation.QueryStatus(LEASE.toMillis()), RENEW))).contains(new Answer.Ok());
		assertThat(a.takeRequests()).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(ints = { -48, -1, 1, 48 })
	void clockOfAnotherInstanceEndsNoSessionEarlyOrLate(int hours) {
		holder();
		VirtualInstance b = instance(hours).open(B, LEASE.multipliedBy(9));
		b.voter().sweep();
		b.advance(LEASE.minusMillis(1));
		assertThat(b.acquire(B, 6)).isInstanceOf(Answer.Taken.class);
		b.advance(Duration.ofMillis(1));
		assertThat(b.acquire(B, 6)).isEqualTo(new Answer.Granted());
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, 1 })
	void clockOfAnotherInstanceEndsNoQuarantineEarlyOrLate(int hours) {
		VirtualInstance a = holder();
		empty();
		assertThat(a.status(LEASE).voting()).isFalse();
		VirtualInstance b = instance(hours);
		assertThat(b.status(LEASE).remainingMillis()).isEqualTo(LEASE.toMillis());
		b.advance(LEASE.minusMillis(1));
		assertThat(b.status(LEASE).voting()).isFalse();
		b.advance(Duration.ofMillis(1));
		assertThat(b.status(LEASE).voting()).isTrue();
		assertThat(instance(-2).status(LEASE).voting()).as("an instance that comes later").isTrue();
	}

	@Test
	void nameOfADeadHolderIsRemovedOnceItsHighestTokenIsOld() {
		VirtualInstance a = holder();
		a.voter().purge("");
		assertThat(a.run(QUERY)).isInstanceOf(Answer.Taken.class);
		a.advance(LEASE);
		a.voter().sweep();
		a.voter().purge("");
		assertThat(a.run(QUERY)).isEqualTo(new Answer.Free(5));
		a.advance(Duration.ofHours(2));
		a.voter().purge("");
		assertThat(ForwardingStore.all(store(), "n")).isEmpty();
		assertThat(ForwardingStore.all(store(), "s")).isEmpty();
	}

	@Test
	void namesThatWereUsedOnceLeaveNothingBehind() {
		int count = Integer.getInteger("names", 1200);
		VirtualInstance a = instance(0).open(A, LEASE);
		for (int from = 0; from < count; from += 400) {
			List<String> names = IntStream.range(from, from + 400).mapToObj((i) -> "order/" + i).toList();
			assertThat(a.run(1,
					names.stream().<Operation>map((name) -> new Operation.Acquire(A, 1, name, 5, 1, false)).toList()))
				.containsOnly(new Answer.Granted());
			a.run(1, names.stream().<Operation>map((name) -> new Operation.Release(A, 1, name)).toList());
		}
		a.advance(Duration.ofHours(2));
		for (Purged page = a.voter().purge(""); !page.next().isEmpty(); page = a.voter().purge(page.next())) {
			assertThat(page.hadMany()).as("the reason to go on at once").isTrue();
		}
		assertThat(ForwardingStore.all(store(), "n")).isEmpty();
	}

	@Test
	void oneInstanceAtATimeHasTheBookmarkAndTheNextGoesOnFromIt() {
		Duration claim = Duration.ofSeconds(30);
		VirtualInstance a = instance(0).open(A, LEASE);
		VirtualInstance b = instance(0);
		assertThat(a.voter().claimBookmark(claim)).contains("");
		a.voter().moveBookmark("nshop/item/ü 7", claim);
		assertThat(b.voter().claimBookmark(claim)).isEmpty();
		b.advance(claim);
		assertThat(b.voter().claimBookmark(claim)).contains("nshop/item/ü 7");
		assertThat(instance(-1).voter().claimBookmark(claim)).as("after the clock was set back").isPresent();
	}

	private VirtualInstance instance(int hoursAhead) {
		return instance(new NodeRules(), Duration.ofHours(hoursAhead));
	}

	private VirtualInstance holder() {
		VirtualInstance a = instance(0).open(A, LEASE);
		assertThat(a.acquire(A, 5)).isEqualTo(new Answer.Granted());
		return a;
	}

	private VirtualInstance waiter() {
		VirtualInstance b = instance(0).open(B, LEASE.multipliedBy(9));
		assertThat(b.acquire(B, 6)).isInstanceOf(Answer.Taken.class);
		return b;
	}

}
