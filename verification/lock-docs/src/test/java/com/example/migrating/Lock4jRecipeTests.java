package com.example.migrating;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import com.baomidou.lock.LockTemplate;
import com.baomidou.lock.annotation.Lock4j;
import com.baomidou.lock.aop.LockAnnotationAdvisor;
import com.baomidou.lock.aop.LockInterceptor;
import com.baomidou.lock.executor.LockExecutor;
import com.baomidou.lock.executor.RedissonLockExecutor;
import com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration;
import com.example.shop.Order;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockScope;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionOverrideException;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the annotation of Lock4j, on its executor for Redisson, with its translation.
 */
@RealTime
class Lock4jRecipeTests extends RecipeSupport {

	private static final String FAILURE = "LockFailureException";

	@Test
	void twoServicesShareTheLock() throws Exception {
		Orders api = start("api", Orders.class).getBean(Orders.class);
		Orders worker = start("worker", Orders.class).getBean(Orders.class);
		assertThat(api.payBefore(1, () -> outcome(() -> worker.payBefore(1, () -> DONE)))).isEqualTo(FAILURE);
		assertThat(api.payAfter(1, () -> outcome(() -> worker.payAfter(1, () -> DONE)))).isEqualTo(NOT_ACQUIRED);
	}

	@Test
	void guardAcceptsOnlyTheFirstSubmission() {
		Orders orders = start("shop", Orders.class).getBean(Orders.class);
		assertThat(List.of(outcome(orders::submitBefore), outcome(orders::submitBefore))).containsExactly(DONE,
				FAILURE);
		assertThat(List.of(outcome(orders::submitAfter), outcome(orders::submitAfter))).containsExactly(DONE,
				NOT_ACQUIRED);
	}

	@Test
	void callThatOutlastsItsExpiryReturnsItsResult() {
		Orders orders = start("shop", Orders.class).getBean(Orders.class);
		assertThat(outcome(orders::slowAfter)).isEqualTo(outcome(orders::slowBefore)).isEqualTo(DONE);
	}

	@Test
	void annotationsTakeTheLocksInTheSameOrderAsCode() throws Exception {
		ApplicationContext shop = start("shop", Orders.class, FirstDeployment.class);
		Orders orders = shop.getBean(Orders.class);
		CompletableFuture<Object> annotated = locks(shop).execute(LeaseRequest.of("orders", "1"), (lease) -> {
			CompletableFuture<Object> waiting = beginAndLetWait(() -> orders.payWithBoth(1, () -> DONE));
			assertThat(orders.payBefore(1, () -> DONE)).isEqualTo(DONE);
			return waiting;
		});
		assertThat(annotated.join()).isEqualTo(DONE);
		Orders old = start("shop", Orders.class).getBean(Orders.class);
		assertThat(orders.payWithBoth(1, () -> outcome(() -> old.payBefore(1, () -> DONE)))).isEqualTo(FAILURE);
	}

	@Test
	void templateWaitsAndThenSaysThatTheLockIsTaken() {
		ApplicationContext shop = start("shop");
		Order order = new Order("1", 10);
		FromLock4j.InCode idle = inCode(shop, (paid) -> {
		});
		List<Object> outcomes = new ArrayList<>();
		outcomes.add(inCode(shop, (paid) -> outcomes.add(afterWaiting(3, () -> idle.before(order)))).before(order));
		outcomes.add(inCode(shop, (paid) -> outcomes.add(afterWaiting(3, () -> idle.after(order)))).after(order));
		assertThat(outcomes).containsExactly(false, true, false, true);
	}

	@Test
	void globalTimeoutBecomesTheWaitTime() throws Exception {
		Orders orders = start("shop", List.of("lock4j.acquire-timeout=6000", "lock.wait-time=6s"), Orders.class)
			.getBean(Orders.class);
		assertThat(orders.unnamedBefore(() -> afterWaiting(6, () -> orders.unnamedBefore(() -> DONE))))
			.isEqualTo(FAILURE);
		assertThat(orders.unnamedAfter(() -> afterWaiting(6, () -> orders.unnamedAfter(() -> DONE))))
			.isEqualTo(NOT_ACQUIRED);
	}

	@Test
	void annotationWithoutANameLocksItsMethodAndTheOverloads() throws Exception {
		Orders orders = start("shop", List.of("lock4j.acquire-timeout=0", "lock.wait-time=0s"), Orders.class)
			.getBean(Orders.class);
		assertThat(orders.unnamedBefore(() -> List.of(outcome(orders::unnamedBefore), outcome(orders::otherBefore))))
			.isEqualTo(List.of(FAILURE, DONE));
		assertThat(orders.unnamedAfter(() -> List.of(outcome(orders::unnamedAfter), outcome(orders::otherAfter))))
			.isEqualTo(List.of(NOT_ACQUIRED, DONE));
	}

	@Test
	void autoConfigurationWithTheAdvisorHasToComeFirst() {
		ApplicationContextRunner runner = new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class))
			.withBean(LockExecutor.class, () -> new RedissonLockExecutor(null));
		runner.withConfiguration(AutoConfigurations.of(Unordered.class))
			.run((context) -> assertThat(context).getFailure().isInstanceOf(BeanDefinitionOverrideException.class));
		runner.withConfiguration(AutoConfigurations.of(BeforeLock4j.class))
			.run((context) -> assertThat(context.getBean(LockAnnotationAdvisor.class).getOrder())
				.isEqualTo(Ordered.LOWEST_PRECEDENCE - 1));
	}

	private static FromLock4j.InCode inCode(ApplicationContext shop, Payments payments) {
		FromLock4j.InCode code = new FromLock4j.InCode();
		code.lockTemplate = shop.getBean(LockTemplate.class);
		code.locks = locks(shop);
		code.payments = payments;
		return code;
	}

	/** Returns the outcome of a call that has to wait for about the given time. */
	private static Object afterWaiting(int seconds, Callable<?> call) {
		long start = System.nanoTime();
		Object outcome = outcome(call);
		// Holds at any speed: a slow machine only lengthens the wait
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(seconds * 900L));
		return outcome;
	}

	@AutoConfiguration
	static class Unordered extends FirstDeployment {

	}

	@AutoConfiguration(beforeName = "com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration")
	static class BeforeLock4j extends FirstDeployment {

	}

	static class FirstDeployment {

		// tag::lock4j-between[]
		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static LockAnnotationAdvisor lockAnnotationAdvisor(LockInterceptor interceptor) {
			return new LockAnnotationAdvisor(interceptor, Ordered.LOWEST_PRECEDENCE - 1);
		}
		// end::lock4j-between[]

	}

	static class Orders {

		@Lock4j(name = "orders", keys = "#id", acquireTimeout = 0)
		public Object payBefore(long id, Callable<?> work) throws Exception {
			return work.call();
		}

		@Lock4j(name = "orders", keys = "#id", acquireTimeout = 300_000)
		@DistributedLock(name = "orders", key = "#id")
		public Object payWithBoth(long id, Callable<?> work) throws Exception {
			return work.call();
		}

		@DistributedLock(name = "orders", key = "#id", waitTime = "0s", scope = LockScope.GLOBAL)
		public Object payAfter(long id, Callable<?> work) throws Exception {
			return work.call();
		}

		@Lock4j(name = "submit", acquireTimeout = 0, expire = 600_000, autoRelease = false)
		public String submitBefore() {
			return DONE;
		}

		@DistributedLock(name = "submit", waitTime = "0s", minHold = "10m")
		public String submitAfter() {
			return DONE;
		}

		@Lock4j
		public Object unnamedBefore(Callable<?> work) throws Exception {
			return work.call();
		}

		@Lock4j
		public String unnamedBefore() {
			return DONE;
		}

		@Lock4j
		public String otherBefore() {
			return DONE;
		}

		@DistributedLock("unnamed")
		public Object unnamedAfter(Callable<?> work) throws Exception {
			return work.call();
		}

		@DistributedLock("unnamed")
		public String unnamedAfter() {
			return DONE;
		}

		@DistributedLock("other")
		public String otherAfter() {
			return DONE;
		}

		@Lock4j(name = "slow", expire = 500)
		public String slowBefore() throws InterruptedException {
			Thread.sleep(1000);
			return DONE;
		}

		@DistributedLock(name = "slow")
		public String slowAfter() throws InterruptedException {
			Thread.sleep(1000);
			return DONE;
		}

	}

}
