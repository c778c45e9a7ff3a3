package io.quorumlock.quorum.order;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.LockOrderPolicy;
import io.quorumlock.LockPolicyException;
import io.quorumlock.LockScope;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.testing.InlineEngine;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link LockOrder}, through a lock manager. A call is written as its locks,
 * the outermost first. {@code a/1+2} has two keys, and {@code ?a} does not wait.
 */
class LockOrderTests {

	private static final String HERE = "at " + LockOrderTests.class.getName();

	private final InlineEngine engine = new InlineEngine();

	private final RecordedLog log = new RecordedLog(LockOrder.class.getName());

	private QuorumLockManager locks = this.engine.manager(LockPolicy.NONE.order());

	@AfterEach
	void close() {
		this.log.close();
		this.engine.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			the same order                   | a b; a b; a c b       | 0
			opposite orders                  | a b; b a              | 1
			only once                        | a b; b a; b a; a b    | 1
			names count without their keys   | a/1 b/1; b/2 a/2      | 1
			a ring of three                  | a b; b c; c a         | 1
			a ring of five                   | c d; a b; d e; b c; e a | 1
			a lock in between                | a x b; b a            | 1
			two ways to one lock             | a b; a c; b d; c d    | 0
			released locks                   | a; b; a; b; b a       | 0
			a request without a wait         | a b; b ?a             | 0
			it teaches no order either       | a ?b; b a             | 0
			but its lease is held            | ?a b; ?b a            | 1
			reentrance                       | a b a; a/1 b a/1      | 0
			reentrance for some keys         | a/1+2 a/2+3 a/1       | 0
			keys in opposite orders          | a/1 a/2; a/2 a/1      | 1
			keys warn once for each name     | a/1 a/2; a/2 a/1; a/3 a/4; a/4 a/3; b/1 b/2; b/2 b/1 | 2
			keys that are sorted as numbers  | a/9 a/10; a/10 a/11; a/1 a/9 | 0
			keys of different names          | a/1 a/2; b/2 b/1      | 0
			a key and the name alone         | a a/1; a/1 a          | 1
			one of several held keys         | a/1+2 a/3; a/3 a/2    | 1
			one of several requested keys    | a/3 a/1+2; a/2 a/3    | 1
			keys that are taken at once      | a/1+2; a/2+1          | 0
			scopes                           | a b; b a!; a/1 a/2; a/2! a/1! | 0
			roles                            | @role a; a @role      | 0
			control locks of jobs            | @job a; a @job        | 0
			the limit for rings of keys      | a/1 a/2; a/2 a/3; a/3 a/1 | 0
			the limit for an outer lock      | x a b; x b a          | 1
			""")
	void warns(String title, String calls, int warnings) throws Exception {
		run(calls);
		assertThat(this.log.lines()).as(title).hasSize(warnings);
	}

	@Test
	void warningNamesBothPlaces() throws Exception {
		stockThenPrices();
		pricesThenStock();
		assertThat(this.log.lines()).singleElement()
			.extracting((line) -> line.replaceAll(":\\d+\\)", ":N)"))
			.isEqualTo("WARN Locks are taken in opposite orders, which can deadlock. This call takes 'prices' before "
					+ "'stock' " + HERE + ".pricesThenStock(LockOrderTests.java:N), but earlier calls took 'stock' "
					+ "before 'prices' " + HERE + ".stockThenPrices(LockOrderTests.java:N). "
					+ "Take these locks in the same order everywhere. If the order is harmless, set lock.policy.order "
					+ "to ignore");
		assertThat(this.log.lastFields()).containsEntry("lock", "stock");
	}

	@Test
	void ringIsShownStepByStep() throws Exception {
		run("a b; b c; c a");
		assertThat(this.log.lines().get(0)).containsSubsequence("'c' before 'a' " + HERE, "took 'a' before 'b' " + HERE,
				", and 'b' before 'c' " + HERE);
	}

	@Test
	void longRingIsFoundAndShortened() throws Exception {
		for (int i = 0; i < 900; i++) {
			run("n" + i + " n" + ((i + 1) % 900));
		}
		assertThat(this.log.lines()).singleElement().asString().contains("a ring of 900 locks").hasSizeLessThan(3000);
	}

	@Test
	void keysCannotForgeALine() throws Exception {
		run("a/{}\nWARN a/2; a/2 a/{}\nWARN");
		assertThat(this.log.lines().get(0)).doesNotContain("\n")
			.contains("'a/2' before 'a/{}\\u000aWARN' " + HERE, "'a/{}\\u000aWARN' before 'a/2' " + HERE);
	}

	@ParameterizedTest
	@CsvSource({ "a b,b a", "a/1 a/2,a/2 a/1" })
	void refusesEachSuchCallAndNoOther(String right, String wrong) throws Exception {
		this.locks = this.engine.manager(LockOrderPolicy.REFUSE);
		for (int i = 0; i < 3; i++) {
			run(right);
			assertThatExceptionOfType(LockPolicyException.class).isThrownBy(() -> run(wrong))
				.withMessageContainingAll("opposite orders", "lock.policy.order");
		}
		assertThat(this.log.lines()).isEmpty();
	}

	@Test
	void refusesBeforeTheStoreIsAsked() throws Exception {
		this.locks = this.engine.manager(LockOrderPolicy.REFUSE);
		run("a b");
		Lease held = this.locks.acquire(request("b"));
		long before = this.engine.requests();
		assertThatExceptionOfType(LockPolicyException.class).isThrownBy(() -> this.locks.acquire(request("a")));
		assertThatExceptionOfType(LockPolicyException.class).isThrownBy(() -> this.locks.acquireAsync(request("a")));
		assertThatExceptionOfType(LockPolicyException.class)
			.isThrownBy(() -> QuorumLockManager.internalsOf(this.locks).acquire(request("a/1"), List.of("former")));
		assertThat(this.engine.requests()).isEqualTo(before);
		assertThat(this.locks.tryAcquire(request("a"))).isPresent();
		assertThat(held.isHeld()).isTrue();
	}

	@Test
	void takesNoRoundTrip() throws Exception {
		run("a b; b a; a/1 a/2; a/2 a/1");
		assertThat(this.engine.requests()).as("a request and a release for each lock").isEqualTo(16);
	}

	@Test
	void ignores() throws Exception {
		this.locks = this.engine.manager(LockOrderPolicy.IGNORE);
		run("a b; b a; a/1 a/2; a/2 a/1");
		assertThat(this.log.lines()).isEmpty();
	}

	@Test
	void askingAgainForAHeldLockIsNoInversion() throws Exception {
		this.locks.acquire(request("a"));
		this.locks.acquire(request("b"));
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> this.locks.acquire(briefly("a")))
			.withMessageContainingAll("This call holds 'a', 'b'", "a lock that it already holds");
		assertThat(this.log.lines()).isEmpty();
	}

	@Test
	void permitsCountUnderTheNameOfTheirLock() throws Exception {
		run("a b");
		this.locks.acquire(request("b").withPermits(3));
		Lease first = this.locks.acquire(request("a").withPermits(3));
		assertThat(this.log.lines()).singleElement().asString().contains("'b' before 'a'");
		assertThat(first.permits()).isEqualTo(3);
	}

	@Test
	void leasesThatAreLostOrBelongElsewhereAreNotHeld() throws Exception {
		run("a lost; a detached; a released; a foreign");
		EngineAccess.revoke(this.locks.acquire(request("lost")));
		QuorumLockManager.internalsOf(this.locks).detach(this.locks.acquire(request("detached")));
		CompletableFuture.runAsync(this.locks.acquire(request("released"))::close).join();
		this.locks.acquireAsync(request("foreign")).toCompletableFuture().join();
		run("a");
		assertThat(this.log.lines()).isEmpty();
	}

	@Test
	void releasedLeaseOfARunningActionIsNotHeld() throws Exception {
		run("a b");
		QuorumLockManager.internalsOf(this.locks).share(this.locks.acquire(request("b"))).run(() -> {
			Lease.current().close();
			run("a");
			return null;
		});
		assertThat(this.log.lines()).isEmpty();
	}

	@Test
	void releasedLeasesDoNotDisplaceAHeldLease() throws Exception {
		run("a b");
		this.locks.acquire(request("b"));
		for (int i = 0; i < 2 * CallerLockTracker.MAX_AWAITED; i++) {
			run("c/" + i);
		}
		run("a");
		assertThat(this.log.lines()).hasSize(1);
	}

	@Test
	void threadRemembersOnlyItsLastLeases() throws Exception {
		this.locks.acquireAsync(request("taken"));
		for (int i = 0; i < 40; i++) {
			this.locks.acquire(request("a/" + i));
		}
		List<String> last = IntStream.range(24, 40).mapToObj((i) -> "'a/" + i + "'").toList();
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> this.locks.acquire(briefly("taken")))
			.withMessageContaining("This call holds " + String.join(", ", last) + ", and perhaps more. ");
	}

	@Test
	void threadDoesNotKeepTheLeaseOfAnApplicationThatHasEnded() throws Exception {
		WeakReference<Lease> lease = leaseOfAnotherEngine();
		Await.sparinglyUntil("the lease is collected", () -> {
			System.gc();
			return lease.refersTo(null);
		});
	}

	@Test
	void keepsTheFirstPairsOfNames() throws Exception {
		for (int i = 0; i <= LockOrderGraph.MAX_PAIRS; i++) {
			run("a" + i + " b" + i);
		}
		run("b1000 a1000");
		assertThat(this.log.lines()).isEmpty();
		run("b999 a999; b0 a0; b0 a0; b0 a0");
		assertThat(this.log.lines()).as("a full memory repeats no warning").hasSize(2);
	}

	@Test
	void fullGraphStoresNoPairThatLeadsIntoIt() throws Exception {
		for (int i = 0; i < LockOrderGraph.MAX_PAIRS; i++) {
			run("a" + i + " b" + i);
		}
		run("b1 a0; b0 a1");
		assertThat(this.log.lines()).isEmpty();
	}

	@Test
	void keepsTheLastPairsOfKeys() throws Exception {
		run("old/1 old/2; used/1 used/2");
		for (int i = 0; i < RecentKeyPairs.MAX_PAIRS; i++) {
			run("a/" + i + " a/x" + ((i == 500) ? "; used/1 used/2" : ""));
		}
		run("old/2 old/1");
		assertThat(this.log.lines()).isEmpty();
		run("used/2 used/1");
		assertThat(this.log.lines()).hasSize(1);
	}

	@Test
	void warningsEndWhenTheyCannotBeRemembered() throws Exception {
		for (int i = 0; i < WarnOnce.DEFAULT_LIMIT + 5; i++) {
			run("n/1 n/2; n/2 n/1; n/2 n/1".replace("n", "n" + i));
		}
		assertThat(this.log.lines()).hasSize(WarnOnce.DEFAULT_LIMIT);
	}

	@ParameterizedTest
	@EnumSource
	void timeoutNamesTheHolderAndTheLocksOfTheCall(LockOrderPolicy policy) throws Exception {
		this.locks = this.engine.manager(policy);
		this.locks.acquireAsync(request("taken"));
		String start = "Lock 'taken' is held by another caller; gave up after \\d+ ms. "
				+ "The holder is on instance 'one'. ";
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> this.locks.acquire(briefly("taken")))
			.withMessageMatching(start + "Try again later, or set a longer wait time");
		this.locks.acquire(request("a/1"));
		String nested = start + "This call holds 'a/1'. If the holder needs such a lock, the two calls deadlock. "
				+ "Take locks in the same order everywhere";
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> this.locks.acquire(briefly("taken")))
			.withMessageMatching(nested);
		Throwable failure = this.locks.acquireAsync(briefly("taken"))
			.handle((lease, ex) -> ex.getCause())
			.toCompletableFuture()
			.join();
		assertThat(failure).hasMessageMatching(nested);
	}

	private static WeakReference<Lease> leaseOfAnotherEngine() throws InterruptedException {
		try (InlineEngine other = new InlineEngine();
				Lease lease = other.manager(LockOrderPolicy.WARN).acquire(request("a"))) {
			return new WeakReference<>(lease);
		}
	}

	private void stockThenPrices() throws InterruptedException {
		Lease stock = this.locks.acquire(request("stock"));
		try (stock) {
			this.locks.acquire(request("prices")).close();
		}
	}

	private void pricesThenStock() throws InterruptedException {
		Lease prices = this.locks.acquire(request("prices"));
		try (prices) {
			this.locks.execute(request("stock"), Lease::isHeld);
		}
	}

	private void run(String calls) throws InterruptedException {
		for (String call : calls.split("; ", -1)) {
			nest(List.of(call.split(" ", -1)));
		}
	}

	private boolean nest(List<String> locks) throws InterruptedException {
		return locks.isEmpty()
				|| this.locks.execute(request(locks.get(0)), (lease) -> nest(locks.subList(1, locks.size())));
	}

	private static LeaseRequest briefly(String text) {
		return request(text).withWaitTime(Duration.ofMillis(1));
	}

	private static LeaseRequest request(String text) {
		if (text.startsWith("?")) {
			return request(text.substring(1)).withWaitTime(Duration.ZERO);
		}
		if (text.startsWith("@")) {
			return LeaseRequest.of(new LockName(text, List.of("any"), LockScope.APPLICATION));
		}
		List<String> keys = new ArrayList<>(List.of(text.replace("!", "").split("[/+]", -1)));
		String name = keys.remove(0);
		return LeaseRequest.of(new LockName(name, keys, text.endsWith("!") ? LockScope.GLOBAL : LockScope.APPLICATION));
	}

}
