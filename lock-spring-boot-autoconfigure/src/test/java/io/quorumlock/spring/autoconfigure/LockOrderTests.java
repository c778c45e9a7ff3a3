package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockPolicyException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.quorum.order.LockOrder;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import org.aopalliance.intercept.MethodInterceptor;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests what an application on a real Redis server is told about the order of its locks.
 * The application shares its package with classes of the library.
 */
@Tag("slow")
class LockOrderTests {

	private static final String TESTS = LockOrderTests.class.getName();

	private static final Runnable NOTHING = () -> {
	};

	private final RedisServer redis = RedisServer.shared();

	private final Warnings warnings = new Warnings(LockOrder.class);

	@AfterEach
	void close() {
		this.warnings.close();
		this.redis.close();
	}

	@Test
	void warnsByDefaultAndNamesMethodsAndCallers() {
		run((shop) -> {
			shop.stock(() -> reserve(shop));
			shop.prices(() -> restock(shop));
			shop.prices(() -> restock(shop));
			assertThat(warning()).isEqualTo("Locks are taken in opposite orders, which can deadlock. This call takes "
					+ "'prices' before 'stock' in ~$Shop.stock(), called at ~.restock(LockOrderTests.java), but "
					+ "earlier calls took 'stock' before 'prices' in ~$Shop.prices(), called at "
					+ "~.reserve(LockOrderTests.java). Take these locks in the same order everywhere. If the order is "
					+ "harmless, set lock.policy.order to ignore");
		});
	}

	@Test
	void aspectsAndFurtherProxiesAreNotTheCaller() {
		run((shop) -> {
			MethodInterceptor aspect = (invocation) -> invocation.proceed();
			((Advised) shop).addAdvice(0, aspect);
			ProxyFactory factory = new ProxyFactory(Stock.class, aspect);
			factory.setTarget(shop);
			Stock stock = (Stock) factory.getProxy();
			shop.stock(() -> reserve(shop));
			shop.prices(() -> restock(stock));
			assertThat(warning()).contains("called at ~.restock(", "called at ~.reserve(");
		});
	}

	@Test
	void futuresAndPublishersAreNamed() {
		run((shop) -> {
			shop.stock(() -> shop.pricesLater(CompletableFuture.completedFuture("done")).join());
			shop.prices(() -> shop.stockReactively().block());
			assertThat(warning()).contains("in ~$Shop.stockReactively(), called at ~.lambda$futuresAndPublishers",
					"in ~$Shop.pricesLater(), called at ~.lambda$futuresAndPublishers");
		});
	}

	@Test
	void lockOfAPendingFutureIsNotHeldByItsCaller() {
		run((shop) -> {
			shop.stock(() -> reserve(shop));
			CompletableFuture<String> work = new CompletableFuture<>();
			CompletableFuture<String> result = shop.pricesLater(work);
			restock(shop);
			work.complete("done");
			result.join();
			assertThat(this.warnings.messages()).isEmpty();
		});
	}

	@Test
	void pairsOfKeysHaveBothPlaces() {
		run((shop) -> {
			shop.account("ada", () -> pay(shop, "bob"));
			shop.account("bob", () -> refund(shop, "ada"));
			assertThat(warning()).contains(
					"'accounts/bob' before 'accounts/ada' in ~$Shop.account(), called at ~.refund(",
					"'accounts/ada' before 'accounts/bob' in ~$Shop.account(), called at ~.pay(");
		});
	}

	@Test
	void arrayKeysCountDespiteTheirLegacyKeys() {
		run((shop) -> {
			shop.account(new byte[] { 1 }, () -> shop.account(new byte[] { 2 }, NOTHING));
			assertThat(this.warnings.messages()).isEmpty();
			shop.account(new byte[] { 2 }, () -> shop.account(new byte[] { 1 }, NOTHING));
			assertThat(warning()).contains("'accounts/(bytes)");
		});
	}

	@ParameterizedTest
	@CsvSource({ "defer,false,1", "defer,true,1", "immediate,false,0" })
	void locksThatATransactionKeepsAreHeld(String transaction, boolean future, int expected) {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:");
		TransactionTemplate transactions = new TransactionTemplate(new DataSourceTransactionManager(database));
		run((shop) -> {
			transactions.executeWithoutResult((status) -> {
				restock(shop);
				reserve(shop);
				restock(shop);
			});
			transactions.executeWithoutResult((status) -> reserve(shop));
			restock(shop);
			assertThat(this.warnings.messages()).as("the commit has released the lock").isEmpty();
			transactions.executeWithoutResult((status) -> {
				if (future) {
					shop.pricesLater(CompletableFuture.completedFuture("done")).join();
				}
				else {
					reserve(shop);
				}
				restock(shop);
			});
			assertThat(this.warnings.messages()).hasSize(expected);
		}, "lock.transaction=" + transaction);
	}

	@Test
	void firstLockOfATransactionCountsHoweverManyItKeeps() {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:");
		TransactionTemplate transactions = new TransactionTemplate(new DataSourceTransactionManager(database));
		run((shop) -> {
			transactions.executeWithoutResult((status) -> {
				restock(shop);
				for (int account = 0; account < 40; account++) {
					pay(shop, "account-" + account);
				}
				reserve(shop);
			});
			shop.prices(() -> restock(shop));
			assertThat(warning()).contains("earlier calls took 'stock' before 'prices'");
		});
	}

	@Test
	void firstLockOfALongTransactionStillCountsAfterAnotherLockHasEnded() {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:");
		DataSourceTransactionManager manager = new DataSourceTransactionManager(database);
		TransactionTemplate transactions = new TransactionTemplate(manager);
		TransactionTemplate inner = new TransactionTemplate(manager);
		inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		run((shop) -> {
			transactions.executeWithoutResult((status) -> {
				restock(shop);
				for (int account = 0; account < 40; account++) {
					pay(shop, "account-" + account);
				}
				inner.executeWithoutResult((own) -> pay(shop, "fees"));
				reserve(shop);
			});
			shop.prices(() -> restock(shop));
			assertThat(warning()).contains("earlier calls took 'stock' before 'prices'");
		});
	}

	@Test
	void refusalIsNeitherSkippedNorReplacedByAFallback() {
		run((shop) -> {
			shop.stock(() -> reserve(shop));
			List<Runnable> calls = List.of(() -> restock(shop), shop::stockOrSkipAfterWaiting, shop::stockOrFallBack,
					() -> shop.stockReactively().block());
			calls.forEach(
					(call) -> assertThatExceptionOfType(LockPolicyException.class).isThrownBy(() -> shop.prices(call)));
			shop.prices(() -> assertThat(shop.stockOrSkip()).as("a call that does not wait").contains("ran"));
			shop.stock(() -> reserve(shop));
		}, "lock.policy.order=refuse");
	}

	@Test
	void ignores() {
		run((shop) -> {
			shop.stock(() -> reserve(shop));
			shop.prices(() -> restock(shop));
			assertThat(this.warnings.messages()).isEmpty();
		}, "lock.policy.order=ignore");
	}

	@Test
	void observeModeRefusesNothing() {
		runner("shop-1").withPropertyValues("lock.mode=observe", "lock.policy.order=refuse").run((context) -> {
			Shop shop = context.getBean(Shop.class);
			shop.stock(() -> reserve(shop));
			shop.prices(() -> restock(shop));
			LockManager locks = context.getBean(LockManager.class);
			locks.execute(LeaseRequest.of("a"), (a) -> locks.execute(LeaseRequest.of("b"), Lease::isHeld));
			locks.execute(LeaseRequest.of("b"), (b) -> locks.execute(LeaseRequest.of("a"), Lease::isHeld));
			assertThat(warning()).contains("'b' before 'a' at ~.lambda$observeMode");
		});
	}

	@Test
	void twoInstancesThatDeadlockAreBothTold() {
		String[] waits = { "lock.locks.stock.wait-time=200ms", "lock.locks.prices.wait-time=200ms" };
		runner("shop-1").withPropertyValues(waits)
			.run((first) -> runner("shop-2").withPropertyValues(waits).run((second) -> {
				Shop one = first.getBean(Shop.class);
				Shop two = second.getBean(Shop.class);
				Side left = new Side();
				Side right = new Side();
				Thread other = new Thread(
						() -> until(() -> two.prices(() -> right.meet(left, () -> restock(two))), right.holds));
				other.start();
				until(() -> one.stock(() -> left.meet(right, () -> reserve(one))), left.holds);
				other.join();
				assertThat(left.failure.join()).hasMessageMatching(toldOf("prices", "shop-2", "stock"));
				assertThat(right.failure.join()).hasMessageMatching(toldOf("stock", "shop-1", "prices"));
			}));
	}

	@Test
	void callerBehindAnotherCallerIsToldTheHolder() {
		runner("shop-1").run((first) -> runner("shop-2").run((second) -> {
			LockManager locks = first.getBean(LockManager.class);
			LeaseRequest stock = LeaseRequest.of("stock");
			Lease held = second.getBean(LockManager.class).acquire(stock);
			CompletableFuture<Lease> ahead = locks.acquireAsync(stock.withWaitTime(Duration.ofHours(1)))
				.toCompletableFuture();
			// The holder is unknown until the store has answered the caller ahead
			Await.until("the holder is named",
					() -> catchThrowable(() -> locks.acquire(stock.withWaitTime(Duration.ofMillis(20)))).getMessage(),
					(message) -> message.contains("The holder is on instance 'shop-2'"));
			held.close();
			ahead.join().close();
		}));
	}

	/** Repeats a call whose short wait time has ended before the store answered. */
	private static void until(Runnable call, CompletableFuture<?> entered) {
		while (!entered.isDone()) {
			try {
				call.run();
			}
			catch (RuntimeException ex) {
				// The test examines what happens inside the call
			}
		}
	}

	private static String toldOf(String wanted, String holder, String held) {
		return "Lock '" + wanted + "' is held by another caller; gave up after \\d+ ms. The holder is on instance '"
				+ holder + "'. This call holds '" + held + "'. If the holder needs such a lock, the two calls "
				+ "deadlock. Take locks in the same order everywhere";
	}

	private static void reserve(Shop shop) {
		shop.prices(NOTHING);
	}

	private static void restock(Stock shop) {
		shop.stock(NOTHING);
	}

	private static void pay(Shop shop, String account) {
		shop.account(account, NOTHING);
	}

	private static void refund(Shop shop, String account) {
		shop.account(account, NOTHING);
	}

	/** Returns the only warning, without line numbers and with this class as a tilde. */
	private String warning() {
		assertThat(this.warnings.messages()).hasSize(1);
		return this.warnings.messages().get(0).replace(TESTS, "~").replaceAll(":\\d+\\)", ")");
	}

	private void run(Consumer<Shop> test, String... properties) {
		runner("shop-1").withPropertyValues(properties).run((context) -> test.accept(context.getBean(Shop.class)));
	}

	private ApplicationContextRunner runner(String instance) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataRedisAutoConfiguration.class,
					LockAutoConfiguration.class, RedisLockAutoConfiguration.class))
			.withInitializer(new Unhurried())
			.withPropertyValues("lock.nodes=" + this.redis.uri(), "lock.instance-id=" + instance,
					"lock.restart-guard=0")
			.withBean(Shop.class);
	}

	/** One of two calls, which keeps its outer lock until both have timed out. */
	private static final class Side {

		private final CompletableFuture<Boolean> holds = new CompletableFuture<>();

		private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

		void meet(Side other, Runnable inner) {
			this.holds.complete(true);
			other.holds.join();
			Throwable thrown;
			do {
				thrown = catchThrowable(inner::run);
			}
			while (thrown instanceof QuorumUnavailableException);
			this.failure.complete(thrown);
			other.failure.join();
		}

	}

	interface Stock {

		void stock(Runnable work);

	}

	static class Shop implements Stock {

		@Override
		@DistributedLock(name = "stock")
		public void stock(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "prices")
		void prices(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "accounts", key = "#p0")
		void account(Object id, Runnable work) {
			work.run();
		}

		@DistributedLock(name = "prices")
		CompletableFuture<String> pricesLater(CompletableFuture<String> work) {
			return work;
		}

		@DistributedLock(name = "stock")
		Mono<String> stockReactively() {
			return Mono.just("ran");
		}

		@DistributedLock(name = "stock", onContention = OnContention.SKIP)
		Optional<String> stockOrSkip() {
			return Optional.of("ran");
		}

		@DistributedLock(name = "stock", onContention = OnContention.SKIP, waitTime = "1m")
		void stockOrSkipAfterWaiting() {
		}

		@DistributedLock(name = "stock", fallbackMethod = "instead")
		void stockOrFallBack() {
		}

		void instead() {
		}

	}

}
