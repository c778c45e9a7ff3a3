package io.quorumlock.quorum.link;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Backlog}. */
class BacklogTests {

	private static final SessionId SESSION = new SessionId("s");

	private static final Operation RENEW = new Operation.Renew(SESSION, 1000);

	private static final Operation QUERY = new Operation.QueryOwner("name");

	private static final long QUERY_NANOS = Duration.ofSeconds(5).toNanos();

	private final World world = new World(1);

	private final Backlog backlog = new Backlog(new OverloadRules(), new SimulatedClock(this.world, 1, 0), QUERY_NANOS);

	private final List<Operation> dropped = new ArrayList<>();

	@Test
	void renewalsGoFirstThenReleasesThenAcquires() {
		add(acquire(1), release(2), acquire(3), RENEW, release(4));
		assertThat(take(10)).containsExactly(RENEW, release(2), release(4), acquire(1), acquire(3));
	}

	@Test
	void onlyRenewalsAreSentWithoutRoom() {
		add(acquire(1), release(2), QUERY, RENEW);
		assertThat(take(-3)).containsExactly(RENEW);
		assertThat(this.backlog.size()).isEqualTo(3);
	}

	@Test
	void releaseDoesNotOvertakeWhatItsLeaseHasAskedFor() {
		Operation yield = new Operation.Yield(SESSION, 1, "name", "other");
		add(acquire(2), yield, release(1), release(2));
		assertThat(take(10)).containsExactly(yield, release(1), release(2));
		assertThat(this.dropped).containsExactly(acquire(2));
	}

	@Test
	void leaseThatAsksAgainKeepsItsPlace() {
		Operation again = new Operation.Acquire(SESSION, 1, "name", 99, 1, false);
		add(acquire(1), acquire(2), again);
		assertThat(take(10)).containsExactly(again, acquire(2));
		assertThat(this.dropped).containsExactly(acquire(1));
	}

	@Test
	void newestIsServedFirstFromWhenTheOldestGivesUpUntilNobodyWaits() {
		add(acquire(1), acquire(2), acquire(3), acquire(4), acquire(5));
		giveUp(3);
		assertThat(take(1)).containsExactly(acquire(1));
		giveUp(2);
		assertThat(take(10)).containsExactly(acquire(5), acquire(4));
		add(acquire(6), acquire(7));
		assertThat(take(10)).containsExactly(acquire(6), acquire(7));
	}

	@Test
	void grantOfAnotherNodeChangesTheOrderOnlyWhileTheNewestIsServedFirst() {
		add(acquire(1), acquire(2), acquire(3), acquire(4), acquire(5), acquire(6));
		this.backlog.grantedElsewhere(1, "name");
		assertThat(take(1)).containsExactly(acquire(1));
		giveUp(2);
		this.backlog.grantedElsewhere(1, "name");
		this.backlog.grantedElsewhere(3, "name");
		this.backlog.grantedElsewhere(4, "name");
		this.backlog.withdraw(3, "name");
		assertThat(take(10)).containsExactly(acquire(4), acquire(6), acquire(5));
	}

	@Test
	void orderIsKeptWhenOtherNodesHaveDecidedForTheOldest() {
		add(acquire(1), acquire(2), acquire(3), acquire(4));
		this.backlog.withdraw(1, "name");
		add(release(2));
		assertThat(take(10)).containsExactly(release(2), acquire(3), acquire(4));
	}

	@Test
	void queriesAndAcquiresDoNotStarveEachOther() {
		LongStream.range(0, 10).forEach((lease) -> add(QUERY, acquire(lease)));
		assertThat(take(8)).hasSize(8).filteredOn(QUERY::equals).hasSize(2);
	}

	@Test
	void queryIsDroppedOnceNobodyWaitsForIt() {
		add(QUERY);
		this.world.runFor(QUERY_NANOS);
		assertThat(take(10)).isEmpty();
		assertThat(this.dropped).containsExactly(QUERY);
	}

	@Test
	void onlyTheLastSaveOfAValueIsSentOnceNobodyWaits() {
		Operation read = new Operation.ReadValue(SESSION, 1, "name", "step");
		add(save("step", 1), read, save("other", 2));
		this.world.runFor(QUERY_NANOS);
		add(save("step", 3), read, save("step", 4), release(1));
		assertThat(take(10)).containsExactly(save("other", 2), save("step", 3), read, save("step", 4), release(1));
		assertThat(this.dropped).containsExactly(save("step", 1), read);
	}

	private static Operation save(String key, int revision) {
		return new Operation.SaveValue(SESSION, 1, "name", key, new SavedValue(1, revision, "text"), 1000);
	}

	private void giveUp(long lease) {
		this.backlog.gaveUp(lease, "name");
		this.backlog.withdraw(lease, "name");
	}

	private void add(Operation... operations) {
		for (Operation operation : operations) {
			this.backlog.add(new NodeRequest(operation, (answer) -> {
				assertThat(answer).isInstanceOf(Answer.NotSent.class);
				this.dropped.add(operation);
			}));
		}
	}

	private List<Operation> take(int room) {
		return this.backlog.take(room, 256).stream().map(NodeRequest::operation).toList();
	}

	private static Operation acquire(long lease) {
		return new Operation.Acquire(SESSION, lease, "name", 1, 1, false);
	}

	private static Operation release(long lease) {
		return new Operation.Release(SESSION, lease, "name");
	}

}
