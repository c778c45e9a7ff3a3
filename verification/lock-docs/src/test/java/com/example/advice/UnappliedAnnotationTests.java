package com.example.advice;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import com.example.advice.base.Importer;
import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.test.TestLocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the warnings of annotations that are declared but not applied, and follows their
 * remedies.
 */
class UnappliedAnnotationTests {

	private static final LockName ORDERS = LockName.of("orders");

	private static final LockName STOCK = LockName.of("stock");

	@RegisterExtension
	private final LibraryWarnings warnings = new LibraryWarnings();

	private final ApplicationContextRunner runner = RetryOrder.application();

	@Test
	void secondLockOnAMethodIsReportedOnceAndNotTaken() {
		this.runner.withBean("one", TwoLocks.class).withBean("two", TwoLocks.class).run((context) -> {
			TwoLocks bean = context.getBean("one", TwoLocks.class);
			assertThat(bean.composed(held(context))).containsExactly(ORDERS);
			assertThat(bean.mixed(held(context))).containsExactly(STOCK);
			assertThat(this.warnings.about(TwoLocks.class)).satisfiesExactlyInAnyOrder(
					(first) -> assertThat(first).contains("composed(Supplier)", "@OrdersLock applies",
							"@StockLock has no effect", "another bean"),
					(second) -> assertThat(second).contains("mixed(Supplier)", "@DistributedLock applies",
							"@OrdersLock has no effect"));
		});
	}

	@Test
	void differentLocksOfTwoInterfacesAreReported() {
		this.runner.withBean(TwoInterfaces.class).run((context) -> {
			assertThat(context.getBean(TwoInterfaces.class).work(held(context))).containsExactly(ORDERS);
			assertWarning(TwoInterfaces.class, "@OrdersLock of Ordering applies",
					"@StockLock of Stocking has no effect");
		});
	}

	@Test
	void secondRoleIsReportedOnceForAMethodAndOnceForAClass() {
		this.runner.withBean(TwoRoles.class).withBean(ClassWithTwoRoles.class).run((context) -> {
			assertWarning(TwoRoles.class, "work()", "@LeaderOnly applies", "@Reporter has no effect");
			assertWarning(ClassWithTwoRoles.class, "@LeaderOnly applies", "@Reporter has no effect");
		});
	}

	@Test
	void oneAnnotationOnEachMethodAppliesInFull() {
		this.runner.withBean(Outer.class).withBean(Inner.class).run((context) -> {
			Outer outer = context.getBean(Outer.class);
			Inner inner = context.getBean(Inner.class);
			assertThat(outer.work(() -> inner.work(held(context)))).containsExactlyInAnyOrder(ORDERS, STOCK);
			TestLocks locks = context.getBean(TestLocks.class);
			assertThat(outer.both("1", "2", () -> locks.isHeld("orders", "1") && locks.isHeld("orders", "2"))).isTrue();
			locks.follow("reports");
			assertThat(inner.lead()).isNull();
			locks.lead("reports");
			assertThat(inner.lead()).isEqualTo("done");
			assertNoWarning();
		});
	}

	@Test
	void overridingAndRepeatingAnAnnotationCauseNoWarning() {
		this.runner.withBean(Overriding.class).run((context) -> {
			assertThat(context.getBean(Overriding.class).work(held(context))).containsExactly(STOCK);
			assertNoWarning();
		});
	}

	@Test
	void lockOnAClassIsReportedAndNotTaken() {
		this.runner.withBean(LockedClass.class).run((context) -> {
			assertThat(context.getBean(LockedClass.class).work(held(context))).isEmpty();
			assertWarning(LockedClass.class, "@OrdersLock", "takes no lock", "Move the annotation to each method");
		});
	}

	@Test
	void packagePrivateMethodOfAnotherPackageIsReportedAndNotLocked() {
		this.runner.withBean(Foreign.class).run((context) -> {
			assertThat(isLocked(context, Foreign.class)).isFalse();
			assertWarning(Foreign.class, "load(BooleanSupplier)", "package-private", "protected or public");
		});
	}

	@Test
	void inheritedMethodLocksIfItIsProtectedOrInTheSamePackage() {
		this.runner.withBean(OpenedForeign.class).withBean(Importer.Neighbor.class).run((context) -> {
			assertThat(isLocked(context, OpenedForeign.class)).isTrue();
			assertThat(isLocked(context, Importer.Neighbor.class)).isTrue();
			assertThat(this.warnings.about(Importer.class)).isEmpty();
			assertNoWarning();
		});
	}

	@Test
	void scheduledMethodThatTheRoleOfItsClassLeavesOutIsReported() {
		this.runner.withBean(Jobs.class).run((context) -> {
			context.getBean(TestLocks.class).follow("reports");
			assertThat(context.getBean(Jobs.class).hidden()).isEqualTo("done");
			assertThat(context.getBean(Jobs.class).visible()).isNull();
			assertWarning(Jobs.class, "hidden()", "every instance", "Make it public");
		});
	}

	@Test
	void initMethodIsReportedAndLocksIfAnotherBeanCallsIt() {
		this.runner.withUserConfiguration(InitMethod.class).run((context) -> {
			Cache cache = context.getBean(Cache.class);
			assertThat(cache.wasLocked()).isFalse();
			assertWarning(Cache.class, "fill()", "init method", "from another bean");
			cache.fill();
			assertThat(cache.wasLocked()).isTrue();
		});
	}

	@Test
	void lockOfAFallbackIsReportedAndAppliesInAnotherBean() {
		this.runner.withBean(Fallbacks.class).withBean(Inner.class).run((context) -> {
			TestLocks locks = context.getBean(TestLocks.class);
			locks.lead("reports");
			locks.holdElsewhere("orders");
			Fallbacks bean = context.getBean(Fallbacks.class);
			assertThat(bean.careless(() -> locks.isHeld("stock"))).isFalse();
			assertThat(bean.careful(() -> context.getBean(Inner.class).work(() -> locks.isHeld("stock")))).isTrue();
			assertWarning(Fallbacks.class, "locked(Supplier)", "fallback", "another bean");
		});
	}

	@Test
	void classThatNoDefinitionShowsIsCheckedWhenItsFirstObjectIsCreated() {
		this.runner.withUserConfiguration(Hidden.class).run((context) -> {
			assertThat(this.warnings.about(FinalTask.class)).isEmpty();
			context.getBean("task");
			context.getBean("task");
			assertThat(this.warnings.about(FinalTask.class)).satisfiesExactlyInAnyOrder(
					(first) -> assertThat(first).contains("the class is final", "Remove final"),
					(second) -> assertThat(second).contains("returns a Callable"));
			context.getBean("exporting");
			assertWarning(Exporting.class, "returns a Callable");
			assertThat(this.warnings.about(Exports.class)).isEmpty();
		});
	}

	private static Supplier<Set<LockName>> held(AssertableApplicationContext context) {
		return context.getBean(TestLocks.class)::held;
	}

	private static boolean isLocked(AssertableApplicationContext context, Class<? extends Importer> type) {
		return Importer.call(context.getBean(type), () -> context.getBean(TestLocks.class).isHeld("imports"));
	}

	private void assertWarning(Class<?> type, String... words) {
		assertThat(this.warnings.about(type)).singleElement().asString().contains(words);
	}

	private void assertNoWarning() {
		assertThat(this.warnings.about(UnappliedAnnotationTests.class)).isEmpty();
	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock("orders")
	@interface OrdersLock {

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock("stock")
	@interface StockLock {

	}

	@Retention(RetentionPolicy.RUNTIME)
	@LeaderOnly("reports")
	@interface Reporter {

	}

	static class TwoLocks {

		@OrdersLock
		@StockLock
		public <T> T composed(Supplier<T> work) {
			return work.get();
		}

		@OrdersLock
		@DistributedLock("stock")
		public <T> T mixed(Supplier<T> work) {
			return work.get();
		}

	}

	interface Ordering {

		@OrdersLock
		<T> T work(Supplier<T> work);

	}

	interface Stocking {

		@StockLock
		<T> T work(Supplier<T> work);

	}

	static class TwoInterfaces implements Ordering, Stocking {

		@Override
		public <T> T work(Supplier<T> work) {
			return work.get();
		}

	}

	static class TwoRoles {

		@Reporter
		@LeaderOnly("billing")
		public void work() {
		}

	}

	@Reporter
	@LeaderOnly("billing")
	static class ClassWithTwoRoles {

		public void one() {
		}

		public void two() {
		}

	}

	static class Outer {

		@OrdersLock
		public <T> T work(Supplier<T> work) {
			return work.get();
		}

		@DistributedLock(name = "orders", key = "{#a, #b}")
		public boolean both(String a, String b, Supplier<Boolean> work) {
			return work.get();
		}

	}

	static class Inner {

		@StockLock
		public <T> T work(Supplier<T> work) {
			return work.get();
		}

		@Reporter
		public String lead() {
			return "done";
		}

	}

	static class Overriding implements Ordering {

		@Override
		@StockLock
		public <T> T work(Supplier<T> work) {
			return work.get();
		}

		@OrdersLock
		@DistributedLock(name = "orders")
		public void repeated() {
		}

		@OrdersLock
		@Reporter
		public void lockAndRole() {
		}

	}

	@OrdersLock
	static class LockedClass {

		public <T> T work(Supplier<T> work) {
			return work.get();
		}

	}

	static class Foreign extends Importer {

	}

	static class OpenedForeign extends Importer.Opened {

	}

	@Reporter
	static class Jobs {

		@Scheduled(cron = "@yearly")
		String hidden() {
			return "done";
		}

		@Scheduled(cron = "@yearly")
		public String visible() {
			return "done";
		}

		void helper() {
		}

	}

	static class Fallbacks {

		@DistributedLock(name = "orders", waitTime = "0s", fallbackMethod = "locked")
		public Boolean careless(Supplier<Boolean> work) {
			return null;
		}

		@StockLock
		public Boolean locked(Supplier<Boolean> work) {
			return work.get();
		}

		@Reporter
		@DistributedLock(name = "orders", waitTime = "0s", fallbackMethod = "led")
		public Boolean careful(Supplier<Boolean> work) {
			return null;
		}

		@Reporter
		public Boolean led(Supplier<Boolean> work) {
			return work.get();
		}

	}

	static class InitMethod {

		@Bean(initMethod = "fill")
		Cache cache(TestLocks locks) {
			return new Cache(locks);
		}

	}

	static class Cache {

		private final TestLocks locks;

		private boolean wasLocked;

		Cache(TestLocks locks) {
			this.locks = locks;
		}

		@OrdersLock
		public void fill() {
			this.wasLocked = this.locks.isHeld("orders");
		}

		public boolean wasLocked() {
			return this.wasLocked;
		}

	}

	static class Hidden {

		@Bean
		@Scope("prototype")
		Object task() {
			return new FinalTask();
		}

		@Bean
		@Lazy
		Exporting exporting() {
			return new Exports();
		}

	}

	static final class FinalTask {

		@OrdersLock
		public Callable<String> work() {
			return () -> "done";
		}

	}

	interface Exporting {

		@OrdersLock
		Callable<String> export();

	}

	static class Exports implements Exporting {

		@Override
		public Callable<String> export() {
			return () -> "done";
		}

	}

}
