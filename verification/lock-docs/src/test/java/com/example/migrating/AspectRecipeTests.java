package com.example.migrating;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import com.example.migrating.FromAspect.RedisLockAspect;
import com.example.migrating.FromAspect.RedissonAspect;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockScope;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.redisson.api.RLock;

import org.springframework.context.ApplicationContext;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Compares an application's own aspect on Redisson with its translation, and with both
 * aspects together.
 */
@RealTime
class AspectRecipeTests extends RecipeSupport {

	private static final String BUSY = "BusyException";

	private static final List<Class<?>> OLD = List.of(RedissonAspect.class);

	private static final List<Class<?>> BOTH = List.of(RedissonAspect.class, RedisLockAspect.class);

	private static final List<Class<?>> NEW = List.of(RedisLockAspect.class);

	private static final LeaseRequest ORDER = LeaseRequest.of(LockName.of("orders", "1").in(LockScope.GLOBAL));

	static List<List<Class<?>>> stages() {
		return List.of(OLD, BOTH, NEW);
	}

	@ParameterizedTest
	@MethodSource("stages")
	void callersGetTheSameInEachStage(List<Class<?>> aspects) throws Exception {
		Orders orders = orders("shop", aspects);
		assertThat(orders.pay(1, () -> DONE)).isEqualTo(DONE);
		assertThat(orders.<Object>pay(1, () -> null)).isNull();
		for (Exception failure : List.of(new IOException(), new IllegalStateException())) {
			assertThat(catchThrowable(() -> orders.pay(1, () -> {
				throw failure;
			}))).isSameAs(failure);
		}
		assertThat(catchThrowable(() -> orders.pay(1, () -> {
			throw new LinkageError();
		}))).isInstanceOf(LinkageError.class);
		List<Object> nested = orders.pay(1,
				() -> List.of(orders.pay(1, () -> DONE), tryPay(orders, 1), tryPay(orders, 2)));
		assertThat(nested).containsExactly(DONE, BUSY, DONE);
		assertThat(tryPay(orders, 1)).isEqualTo(DONE);
	}

	@ParameterizedTest
	@MethodSource("stages")
	void lockIsHeldUntilTheCommit(List<Class<?>> aspects) throws Exception {
		Orders orders = orders("shop", aspects);
		List<Object> outcomes = new ArrayList<>();
		orders.pay(1, () -> {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void afterCommit() {
					outcomes.add(tryPay(orders, 1));
				}
			});
			return DONE;
		});
		assertThat(outcomes).containsExactly(BUSY);
	}

	@Test
	void twoServicesExcludeEachOtherThroughoutTheDeployments() throws Exception {
		List<Orders> services = new ArrayList<>();
		for (List<Class<?>> aspects : List.of(OLD, OLD, BOTH, NEW, NEW)) {
			services.add(orders("service-" + services.size(), aspects));
		}
		for (int i = 1; i < services.size(); i++) {
			Orders one = services.get(i - 1);
			Orders other = services.get(i);
			assertThat(one.pay(1, () -> tryPay(other, 1))).isEqualTo(BUSY);
			assertThat(other.pay(1, () -> tryPay(one, 1))).isEqualTo(BUSY);
		}
	}

	@Test
	void callMayWaitForAnOldInstanceLongerThanItsLeaseTime() throws Exception {
		Orders old = orders("shop", OLD);
		for (Orders orders : List.of(old, orders("shop", BOTH))) {
			assertThat(old.pay(1, () -> beginAndLetWait(() -> orders.payWithLeaseTime(1))).join()).isEqualTo(DONE);
		}
	}

	@Test
	void secondAspectTakesTheLocksInTheSameOrderAsCode() throws Exception {
		ApplicationContext shop = start("shop", Orders.class, RedissonAspect.class, RedisLockAspect.class);
		assertThat(codeBeside(shop, () -> shop.getBean(Orders.class).payPatiently(1))).containsExactly(true, DONE);
	}

	@Test
	void addedAnnotationTakesTheLocksInTheSameOrderAsCode() throws Exception {
		ApplicationContext shop = start("shop", List.of("lock.advisor-order=0"), Orders.class, RedissonAspect.class);
		assertThat(codeBeside(shop, () -> shop.getBean(Orders.class).payWithBoth(1))).containsExactly(true, DONE);
	}

	/**
	 * Lets a call arrive while code is between its two locks, and returns what the code
	 * and the call get.
	 */
	private static List<Object> codeBeside(ApplicationContext shop, Callable<?> call) throws Exception {
		List<Object> outcomes = new ArrayList<>();
		CompletableFuture<Object> other = locks(shop).execute(ORDER, (lease) -> {
			CompletableFuture<Object> waiting = beginAndLetWait(call);
			RLock former = redisson(shop).getLock("orders:1");
			outcomes.add(former.tryLock());
			if (former.isHeldByCurrentThread()) {
				former.unlock();
			}
			return waiting;
		});
		outcomes.add(other.join());
		return outcomes;
	}

	private Orders orders(String name, List<Class<?>> aspects) {
		List<Class<?>> beans = new ArrayList<>(aspects);
		beans.add(Orders.class);
		return start(name, beans.toArray(Class<?>[]::new)).getBean(Orders.class);
	}

	private static Object tryPay(Orders orders, long id) {
		return outcome(() -> orders.pay(id, () -> DONE));
	}

	static class Orders {

		@Transactional
		@RedisLock(name = "orders")
		public <T> T pay(long id, Callable<T> work) throws Exception {
			return work.call();
		}

		@RedisLock(name = "orders", waitSeconds = 300)
		public String payPatiently(long id) {
			return DONE;
		}

		@RedisLock(name = "orders", waitSeconds = 300, leaseSeconds = 1)
		public String payWithLeaseTime(long id) {
			return DONE;
		}

		@RedisLock(name = "orders", waitSeconds = 300)
		@DistributedLock(name = "orders", key = "#id", scope = LockScope.GLOBAL)
		public String payWithBoth(long id) {
			return DONE;
		}

	}

}
