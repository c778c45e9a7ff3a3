package io.quorumlock.verification.trouble;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.testkit.memory.Allocations;
import io.quorumlock.testkit.memory.FailingAllocationLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application on real servers holds nobody up after an
 * {@link OutOfMemoryError}. Every call ends, another instance gets all locks, and the
 * application works again or says that it cannot. {@code FullHeapSimulationTests} checks
 * the times.
 */
@RealTime
// The shop is a function, and the answers to most of its commands do not matter
@SuppressWarnings("ReturnValueIgnored")
class FullHeapTests {

	private final SplittableRandom random = new SplittableRandom(Cases.seed());

	private final RedisQuorum quorum = RedisQuorum.shared(3);

	private final PostgresDatabase database = PostgresDatabase.create();

	private final Map<String, Integer> verdicts = new TreeMap<>();

	@AfterEach
	void close() {
		Allocations.heal();
		this.quorum.close();
		this.database.close();
	}

	/**
	 * Lets allocations fail in a part of the library.
	 * @param where what the name of the allocating class must match
	 * @param allocations about how many allocations of these classes the work takes
	 */
	@ParameterizedTest
	@OpenEnded
	@CsvSource(delimiter = ';', textBlock = """
			redis      ; .*quorumlock.(internal|spring(?!.schedule)).* ; 400 ; 150
			redis      ; .*quorumlock.(redis|time|node).*              ; 600 ; 15
			postgresql ; .*quorumlock.(jdbc|time|node).*               ; 900 ; 15
			""")
	void errorAtASeededAllocationHoldsNobodyUp(String store, Pattern where, int allocations, int trials)
			throws Exception {
		UnaryOperator<String> shop = FailingAllocationLoader.create(TroubledShop.class);
		try (ConfigurableApplicationContext other = other(store); AutoCloseable closing = () -> shop.apply("close")) {
			start(shop, store);
			for (int trial = 0; trial < Cases.count(trials / 5, trials); trial++) {
				AtomicInteger left = new AtomicInteger(this.random.nextInt(allocations));
				Allocations.failIf(() -> left.get() >= 0 && isIn(where) && left.getAndDecrement() == 0 && notePlace());
				while (left.get() >= 0) {
					shop.apply("work");
				}
				if (check(shop, other).equals("broken")) {
					shop.apply("close");
					start(shop, store);
				}
			}
		}
		System.out.println("FULL HEAP " + store + " " + where + " " + this.verdicts);
	}

	/**
	 * A sample would mostly hit the same few places, so each place fails once, in the
	 * order in which the application reaches it.
	 */
	@ParameterizedTest
	@OpenEnded
	@CsvSource(delimiter = ';', textBlock = """
			.*quorumlock.(internal|spring(?!.schedule)).* ; work
			.*quorumlock.spring.schedule.*                ; job
			""")
	void errorAtEachPlaceHoldsNobodyUp(Pattern where, String command) throws Exception {
		Set<String> tried = ConcurrentHashMap.newKeySet();
		UnaryOperator<String> shop = FailingAllocationLoader.create(TroubledShop.class);
		try (ConfigurableApplicationContext other = other("redis"); AutoCloseable closing = () -> shop.apply("close")) {
			start(shop, "redis");
			while (tried.size() < Cases.count(30, Integer.MAX_VALUE)
					&& failsAtANewPlace(() -> shop.apply(command), where, tried)) {
				if (check(shop, other).equals("broken")) {
					shop.apply("close");
					start(shop, "redis");
				}
			}
		}
		System.out.println("FULL HEAP redis " + where + " " + this.verdicts);
		assertThat(this.verdicts).containsKey("works");
	}

	private static boolean failsAtANewPlace(Runnable work, Pattern where, Set<String> tried) {
		AtomicBoolean hasFailed = new AtomicBoolean();
		Allocations.failIf(() -> {
			synchronized (hasFailed) {
				return !hasFailed.get() && isIn(where) && tried.add(places().get(0).toString())
						&& hasFailed.compareAndSet(false, true) && notePlace();
			}
		});
		for (int runs = 0; runs < 50 && !hasFailed.get(); runs++) {
			work.run();
		}
		Allocations.heal();
		return hasFailed.get();
	}

	@ParameterizedTest
	@OpenEnded
	@ValueSource(strings = { "redis", "postgresql" })
	void heapThatRunsFullHoldsNobodyUp(String store) throws InterruptedException {
		try (ConfigurableApplicationContext other = other(store);
				ChildJvm jvm = ChildJvm.of(TroubledShop.class)
					.options("-Xmx48m", "-XX:+UseG1GC")
					.errorsAsOutput()
					.start("shop", FullHeapTests::isLog)) {
			UnaryOperator<String> shop = (line) -> jvm.ask(line).replace("= ", "");
			start(shop, store);
			for (int episode = 0; episode < Cases.count(3, 15); episode++) {
				assertThat(shop.apply("fill")).isEqualTo("done");
				if (check(shop, other).equals("broken")) {
					shop.apply("close");
					start(shop, store);
				}
			}
		}
		System.out.println("FULL HEAP " + store + " " + this.verdicts);
	}

	@Test
	void errorThatEndsASeriesOfTimersIsReported() throws InterruptedException {
		UnaryOperator<String> shop = new TroubledShop();
		try (ConfigurableApplicationContext other = other("redis")) {
			start(shop, "redis");
			shop.apply("timer");
			assertThat(check(shop, other)).isEqualTo("broken");
		}
		finally {
			shop.apply("close");
		}
	}

	private static boolean isLog(String line) {
		System.out.println(line);
		return !line.startsWith("= ");
	}

	private static boolean isIn(Pattern where) {
		return where.matcher(places().get(0).getClassName()).matches();
	}

	private static boolean notePlace() {
		System.out.println("FULL HEAP at " + places());
		return true;
	}

	private static List<StackWalker.StackFrame> places() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.dropWhile((frame) -> !frame.getClassName().equals(Allocations.class.getName()))
				.skip(1)
				.limit(3)
				.toList());
	}

	private ConfigurableApplicationContext other(String store) {
		return new SpringApplicationBuilder(Other.class).web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "lock.namespace=shop", "lock.restart-guard=0")
			.initializers(new Unhurried())
			.run(nodes(store).split(" "));
	}

	private String nodes(String store) {
		return store.equals("redis") ? "--lock.nodes=" + this.quorum.nodes()
				: "--lock.nodes=datasource --shop.database=" + this.database.url();
	}

	private void start(UnaryOperator<String> shop, String store) {
		shop.apply("start --lock.namespace=shop " + nodes(store));
		assertThat(shop.apply("verdict")).isEqualTo("works");
	}

	/**
	 * The application stays open meanwhile, so a lease that it still renews blocks this.
	 */
	private String check(UnaryOperator<String> shop, ConfigurableApplicationContext other) throws InterruptedException {
		for (LeaseRequest lock : TroubledShop.LOCKS) {
			other.getBean(LockManager.class).acquire(lock.withWaitTime(TestTimeouts.LIMIT)).close();
		}
		String verdict = shop.apply("verdict");
		assertThat(verdict).isIn("works", "broken");
		this.verdicts.merge(verdict, 1, Integer::sum);
		return verdict;
	}

	@Configuration(proxyBeanMethods = false)
	@Import(TroubledShop.Database.class)
	@ImportAutoConfiguration({ LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
			JdbcLockAutoConfiguration.class })
	static class Other {

	}

}
