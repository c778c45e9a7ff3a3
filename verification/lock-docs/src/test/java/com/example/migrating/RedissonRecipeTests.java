package com.example.migrating;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import com.example.shop.Order;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.actuate.LocksEndpoint;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.redisson.api.RLock;

import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares code that calls Redisson with its translation. */
@RealTime
class RedissonRecipeTests extends RecipeSupport {

	private static final Order ORDER = new Order("1", 10);

	@Test
	void takenLockMakesTheCallReturnFalse() throws Exception {
		ApplicationContext shop = start("shop");
		List<Object> outcomes = new ArrayList<>();
		outcomes.add(before(shop, () -> outcomes.add(outcome(() -> before(shop).pay(ORDER)))).pay(ORDER));
		outcomes.add(after(shop, () -> outcomes.add(outcome(() -> after(shop).pay(ORDER)))).pay(ORDER));
		assertThat(outcomes).containsExactly(false, true, false, true);
	}

	@Test
	void guardAcceptsOnlyTheFirstSubmission() {
		ApplicationContext one = start("shop");
		ApplicationContext other = start("shop");
		List<ApplicationContext> calls = List.of(one, one, other, one, other);
		List<Object> original = calls.stream().map((shop) -> outcome(() -> before(shop).submit(ORDER))).toList();
		assertThat(calls.stream().map((shop) -> outcome(() -> after(shop).submit(ORDER)))).isEqualTo(original)
			.containsExactly(true, false, false, false, false);
	}

	@Test
	void guardStaysAfterAFailedSubmission() {
		ApplicationContext shop = start("shop");
		Runnable failing = () -> {
			throw new IllegalStateException();
		};
		for (Object expected : List.of("IllegalStateException", false)) {
			assertThat(outcome(() -> before(shop, failing).submit(ORDER))).isEqualTo(expected);
			assertThat(outcome(() -> after(shop, failing).submit(ORDER))).isEqualTo(expected);
		}
	}

	@Test
	void guardCanBeFreedOnFailureAndKeptOnSuccess() {
		ApplicationContext one = start("shop");
		ApplicationContext other = start("shop");
		Runnable failing = () -> {
			throw new IllegalStateException();
		};
		assertThat(outcome(() -> after(one, failing).submitUntilDone(ORDER)))
			.isEqualTo(outcome(() -> before(one, failing).submitUntilDone(ORDER)))
			.isEqualTo("IllegalStateException");
		List<ApplicationContext> calls = List.of(other, other, one);
		List<Object> original = calls.stream()
			.map((shop) -> outcome(() -> before(shop).submitUntilDone(ORDER)))
			.toList();
		assertThat(calls.stream().map((shop) -> outcome(() -> after(shop).submitUntilDone(ORDER)))).isEqualTo(original)
			.containsExactly(true, false, false);
	}

	@Test
	void stateOfALockCanBeSeenAndItsReleaseForced() throws Exception {
		ApplicationContext shop = start("shop", List.of("management.endpoints.web.exposure.include=locks"));
		RLock lock = redisson(shop).getLock("orders:1");
		List<Object> original = new ArrayList<>(List.of(lock.isHeldByCurrentThread(), lock.isLocked()));
		lock.lock();
		original.addAll(List.of(lock.isHeldByCurrentThread(), outcome(lock::isLocked), outcome(lock::forceUnlock),
				lock.isHeldByCurrentThread()));

		LocksEndpoint endpoint = shop.getBean(LocksEndpoint.class);
		LeaseRequest request = LeaseRequest.of("orders", "1");
		Callable<Boolean> isLocked = () -> !locks(shop).tryRun(request, RedissonRecipeTests::nothing);
		List<Object> translated = new ArrayList<>(List.of(Lease.current().isHeld(), isLocked.call()));
		assertThat(outcome(() -> locks(shop).execute(request, (lease) -> {
			translated.addAll(List.of(Lease.current().isHeld(), outcome(isLocked)));
			translated
				.add(endpoint.forceRelease("orders", "1", null, lease.fencingToken().value()).result().equals("DONE"));
			return translated.add(Lease.current().isHeld());
		}))).isEqualTo(LOST);
		assertThat(translated).isEqualTo(original).containsExactly(false, false, true, true, true, false);
	}

	@Test
	void severalKeysExcludeEachCallThatSharesOne() {
		ApplicationContext shop = start("shop");
		assertThat(transfers(after(shop)::transfer)).isEqualTo(transfers(before(shop)::transfer))
			.containsExactly(false, false, true, true);
	}

	private static List<Object> transfers(Bank bank) {
		List<Object> outcomes = new ArrayList<>();
		outcomes.add(bank.transfer(1, 2, () -> {
			outcomes.add(outcome(() -> bank.transfer(2, 1, RedissonRecipeTests::nothing)));
			outcomes.add(outcome(() -> bank.transfer(3, 2, RedissonRecipeTests::nothing)));
			outcomes.add(outcome(() -> bank.transfer(3, 4, RedissonRecipeTests::nothing)));
		}));
		return outcomes;
	}

	@Test
	void numberIsTheSameKeyInCodeAndInAnAnnotation() {
		ApplicationContext shop = start("shop", Accounts.class);
		Accounts accounts = shop.getBean(Accounts.class);
		List<Object> outcomes = new ArrayList<>();
		after(shop).transfer(1, 2, () -> {
			outcomes.add(outcome(() -> accounts.deposit(2)));
			outcomes.add(outcome(() -> accounts.deposit(3)));
		});
		assertThat(outcomes).containsExactly(NOT_ACQUIRED, DONE);
	}

	@Test
	void lateWriteIsAcceptedWithRedisson() {
		assertThat(lateWrite(List.of(), (shop, write) -> before(shop, write).pay(ORDER)))
			.containsExactly("IllegalMonitorStateException", "late");
	}

	@Test
	void lateWriteIsAcceptedByDefault() {
		assertThat(lateWrite(List.of(), (shop, write) -> after(shop, write).pay(ORDER))).endsWith("late");
	}

	@Test
	void lateWriteIsRefusedWithFencing() {
		assertThat(lateWrite(List.of("lock.fence-transactions=true"), (shop, write) -> after(shop, write).pay(ORDER)))
			.containsExactly(LOST, "next");
	}

	/**
	 * Lets a holder write after Redis has lost its lock and the next holder has written.
	 * Returns what the late caller gets, and whose write remains.
	 */
	private List<Object> lateWrite(List<String> properties, Payment payment) {
		ApplicationContext late = start("shop", properties);
		JdbcTemplate jdbc = late.getBean(JdbcTemplate.class);
		jdbc.execute("create table payment (writer varchar) as select 'none'");
		Object outcome = outcome(() -> payment.pay(late, () -> {
			this.redis.flushAll();
			this.redis.letVote();
			assertThat(outcome(() -> {
				ApplicationContext next = start("shop", properties);
				return payment.pay(next, () -> write(next, "next"));
			})).isEqualTo(true);
			write(late, "late");
		}));
		return List.of(outcome, jdbc.queryForObject("select writer from payment", String.class));
	}

	private static void write(ApplicationContext shop, String writer) {
		JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
		shop.getBean(TransactionTemplate.class)
			.execute((status) -> jdbc.update("update payment set writer = ?", writer));
	}

	private static FromRedisson.Before before(ApplicationContext shop, Runnable... onInsert) {
		FromRedisson.Before before = new FromRedisson.Before(redisson(shop));
		before.payments = new ScriptedPayments(List.of(onInsert));
		return before;
	}

	private static FromRedisson.After after(ApplicationContext shop, Runnable... onInsert) {
		FromRedisson.After after = new FromRedisson.After();
		after.locks = locks(shop);
		after.payments = new ScriptedPayments(List.of(onInsert));
		return after;
	}

	private static void nothing() {
	}

	private interface Bank {

		boolean transfer(long from, long to, Runnable work);

	}

	private interface Payment {

		boolean pay(ApplicationContext shop, Runnable write) throws InterruptedException;

	}

	private record ScriptedPayments(List<Runnable> steps) implements Payments {

		@Override
		public void insert(Order order) {
			this.steps.forEach(Runnable::run);
		}

	}

	static class Accounts {

		@DistributedLock(name = "accounts", key = "#id", waitTime = "0s")
		public String deposit(long id) {
			return DONE;
		}

	}

}
