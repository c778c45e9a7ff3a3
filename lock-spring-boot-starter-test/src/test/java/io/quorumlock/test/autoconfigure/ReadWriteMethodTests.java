package io.quorumlock.test.autoconfigure;

import java.time.Duration;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.IllegalLockKeyException;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.lock.BlockReason;
import io.quorumlock.spring.lock.LockWouldHaveBlocked;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** Tests for an application whose methods take a read-write lock. */
class ReadWriteMethodTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, TestLocksAutoConfiguration.class,
				LockAutoConfiguration.class))
		.withBean(Tenants.class);

	static Stream<Arguments> mistakes() {
		return Stream.of(arguments(Mixed.class, "and a plain holder would not wait for readers"),
				arguments(WithPermits.class, "a read-write lock cannot have permits"),
				arguments(WithList.class, "its key gives several keys"),
				arguments(WithCollection.class, "its key gives several keys"),
				arguments(WithMinHold.class, "a SHARED call cannot have a minimum hold time"),
				arguments(Job.class, "a job needs a plain lock"));
	}

	@ParameterizedTest
	@MethodSource("mistakes")
	void applicationFailsToStart(Class<?> bean, String problem) {
		this.runner.withBean(bean).run((context) -> assertThat(context).getFailure().hasMessageContaining(problem));
	}

	@Test
	void lockManagerKnowsTheKindOfEachAnnotatedNameFromTheStart() {
		this.runner.run((context) -> {
			LockManager manager = context.getBean(LockManager.class);
			assertThatIllegalStateException().isThrownBy(() -> manager.tryAcquire(LeaseRequest.of("tenant", "7")))
				.withMessageContaining("also uses it as a read-write lock");
			assertThatIllegalStateException()
				.isThrownBy(() -> manager.tryAcquire(LeaseRequest.of("orders").withAccess(LockAccess.SHARED)))
				.withMessageContaining("also uses it as a plain lock");
		});
	}

	@Test
	void nestedCallsJoinUnlessTheyUpgrade() {
		this.runner.run((context) -> {
			Tenants tenants = context.getBean(Tenants.class);
			assertThat(tenants.write(7, () -> tenants.read(7, () -> tenants.write(7, Lease::current))).access())
				.isEqualTo(LockAccess.EXCLUSIVE);
			assertThat(tenants.read(7, () -> tenants.read(7, Lease::current) == Lease.current())).isTrue();
			assertThat(tenants.read(7, () -> tenants.write(8, Lease::current)).lock()).hasToString("tenant/8");
			assertThatIllegalStateException().isThrownBy(() -> tenants.read(7, () -> tenants.write(7, () -> "")))
				.withMessageContaining("cannot be upgraded");
			assertThat(context.getBean(TestLocks.class).held()).isEmpty();
		});
	}

	@Test
	void futuresAndPublishersReadUntilTheyComplete() {
		this.runner.run((context) -> {
			Tenants tenants = context.getBean(Tenants.class);
			CompletableFuture<String> first = new CompletableFuture<>();
			CompletableFuture<String> second = new CompletableFuture<>();
			tenants.readLater(7, first);
			tenants.readReactively(7, Mono.fromFuture(second)).subscribe();
			Await.until("the subscription", () -> second.getNumberOfDependents() > 0);
			CompletableFuture<String> written = tenants.writeReactively(7, Mono.just("written")).toFuture();
			first.complete("");
			context.getBean(TestLocks.class).advance(Duration.ofSeconds(1));
			assertThat(written).isNotDone();
			second.complete("");
			assertThat(written.get()).isEqualTo("written");
		});
	}

	@Test
	void publisherCannotUpgrade() {
		this.runner.run((context) -> {
			Tenants tenants = context.getBean(Tenants.class);
			assertThatIllegalStateException()
				.isThrownBy(() -> tenants.readReactively(7, tenants.writeReactively(7, Mono.just(""))).block())
				.withMessageContaining("cannot be upgraded");
			assertThat(tenants.writeReactively(7, tenants.readReactively(7, Mono.just("read"))).block())
				.isEqualTo("read");
		});
	}

	@Test
	void keyIsASingleValueThatIsEqualOnAllInstances() {
		this.runner.run((context) -> {
			Tenants tenants = context.getBean(Tenants.class);
			byte[] bytes = { 1, 2 };
			assertThat(tenants.read(bytes, Lease::current).lock().keys()).containsExactly(LockName.keyOf(bytes));
			assertThat(tenants.read(new Date(0), Lease::current).lock().keys()).singleElement()
				.asString()
				.contains("00:00:00 UTC 1970");
			assertThat(tenants.read(new Pair(new LinkedHashSet<>(List.of("b", "a"))), Lease::current).lock())
				.isEqualTo(tenants.read(new Pair(new LinkedHashSet<>(List.of("a", "b"))), Lease::current).lock());
			assertThatExceptionOfType(IllegalLockKeyException.class)
				.isThrownBy(() -> tenants.read(List.of(7), Lease::current))
				.withMessageContaining("a read-write lock has only one");
		});
	}

	@Test
	void writerElsewhereRefusesBothSides() {
		this.runner.run((context) -> {
			context.getBean(TestLocks.class).holdElsewhere("tenant/7");
			Tenants tenants = context.getBean(Tenants.class);
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> tenants.read(7, () -> ""))
				.withMessageStartingWith("Lock 'tenant/7' is held by another caller")
				.withMessageNotContaining("@");
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> tenants.write(7, () -> ""))
				.withMessageNotContaining("@");
		});
	}

	@Test
	void observeModeReportsConflictsAndUpgradesButRunsEveryCall() {
		this.runner.withPropertyValues("lock.mode=observe").withBean(Blocks.class).run((context) -> {
			context.getBean(TestLocks.class).shareElsewhere("tenant/7");
			Tenants tenants = context.getBean(Tenants.class);
			assertThat(tenants.read(7, () -> Lease.current().isHeld())).isTrue();
			assertThat(tenants.write(7, () -> "written")).isEqualTo("written");
			assertThat(tenants.read(8, () -> tenants.write(8, () -> "upgraded"))).isEqualTo("upgraded");
			List<LockWouldHaveBlocked> seen = context.getBean(Blocks.class).seen;
			Await.until("both reports", () -> seen.size() == 2);
			assertThat(seen).extracting((block) -> block.lock().toString(), LockWouldHaveBlocked::reason)
				.containsExactlyInAnyOrder(tuple("tenant/7", BlockReason.CONTENDED),
						tuple("tenant/8", BlockReason.REFUSED));
		});
	}

	static class Tenants {

		@DistributedLock(name = "tenant", key = "#id", access = LockAccess.SHARED)
		public <T> T read(Object id, Supplier<T> work) {
			return work.get();
		}

		@DistributedLock(name = "tenant", key = "#id", access = LockAccess.EXCLUSIVE)
		public <T> T write(Object id, Supplier<T> work) {
			return work.get();
		}

		@DistributedLock(name = "tenant", key = "#id", access = LockAccess.SHARED)
		public CompletableFuture<String> readLater(long id, CompletableFuture<String> work) {
			return work;
		}

		@DistributedLock(name = "tenant", key = "#id", access = LockAccess.SHARED)
		public Mono<String> readReactively(long id, Mono<String> work) {
			return work;
		}

		@DistributedLock(name = "tenant", key = "#id", access = LockAccess.EXCLUSIVE)
		public Mono<String> writeReactively(long id, Mono<String> work) {
			return work;
		}

		@DistributedLock("orders")
		public void order() {
		}

	}

	record Pair(Set<String> names) {
	}

	static class Blocks {

		final List<LockWouldHaveBlocked> seen = new CopyOnWriteArrayList<>();

		@EventListener
		void on(LockWouldHaveBlocked block) {
			this.seen.add(block);
		}

	}

	static class Mixed {

		@DistributedLock("tenant")
		public void run() {
		}

	}

	static class WithPermits {

		@DistributedLock(name = "other", access = LockAccess.EXCLUSIVE, permits = 2)
		public void run() {
		}

	}

	static class WithList {

		@DistributedLock(name = "other", key = "{#from, #to}", access = LockAccess.EXCLUSIVE)
		public void run(long from, long to) {
		}

	}

	static class WithCollection {

		@DistributedLock(name = "other", key = "#ids", access = LockAccess.SHARED)
		public void run(List<Long> ids) {
		}

	}

	static class WithMinHold {

		@DistributedLock(name = "other", access = LockAccess.SHARED, minHold = "1s")
		public void run() {
		}

	}

	static class Job {

		@Scheduled(fixedRate = 1000)
		@DistributedLock(name = "other", access = LockAccess.EXCLUSIVE)
		public void run() {
		}

	}

}
