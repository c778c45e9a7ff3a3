package io.quorumlock.verification.annotations;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.OnLost;
import io.quorumlock.annotation.OnUnavailable;
import jakarta.annotation.PostConstruct;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * Right and wrong uses of {@link DistributedLock}, for {@link InvalidAnnotationTests}.
 */
final class LockedBeans {

	private LockedBeans() {
	}

	static class Wrong {

		@DistributedLock
		public void noName() {
		}

		@DistributedLock("  ")
		public void blankName() {
		}

		@DistributedLock(name = "a", permits = 0)
		public void noPermits() {
		}

		@Transactional
		@DistributedLock(name = "a", permits = 2)
		public void fencedPermits() {
		}

		@Scheduled(fixedRate = 1000)
		@DistributedLock(name = "a", permits = 2)
		public void scheduledPermits() {
		}

		@DistributedLock("my orders")
		public void illegalName() {
		}

		@DistributedLock("#{order}")
		public void expressionInName() {
		}

		@DistributedLock("${absent}")
		public void unknownPlaceholder() {
		}

		@DistributedLock(name = "a", key = "#ordr.id")
		public void badKey(String order) {
		}

		@DistributedLock(name = "a", key = "#order.nam")
		public void unknownProperty(String order) {
		}

		@DistributedLock(name = "a", key = " ")
		public void blankKey(String order) {
		}

		@DistributedLock(name = "a", key = "#order.")
		public void malformedKey(String order) {
		}

		@DistributedLock(name = "a", key = "order")
		public void bareKey(String order) {
		}

		@DistributedLock(name = "a", key = "{id: #order}")
		public void mapKey(String order) {
		}

		@DistributedLock(name = "a", key = "size()")
		public void keyWithoutTarget(String order) {
		}

		@DistributedLock(name = "a", key = "@orders.next()")
		public void keyWithBean(String order) {
		}

		@DistributedLock(name = "a", key = "#order = 'a'")
		public void assigningKey(String order) {
		}

		@DistributedLock(name = "a", key = "${absent}")
		public void placeholderInKey(String order) {
		}

		@DistributedLock(name = "a", key = "#order")
		public void unstableKey(Upload order) {
		}

		@DistributedLock(name = "a", leaseTime = "soon")
		public void badLeaseTime() {
		}

		@DistributedLock(name = "a", waitTime = "5")
		public void noUnit() {
		}

		@DistributedLock(name = "a", leaseTime = "0s")
		public void zeroLeaseTime() {
		}

		@DistributedLock(name = "a", waitTime = "-1s")
		public void negativeWaitTime() {
		}

		@DistributedLock(name = "a", onContention = OnContention.SKIP)
		public int skipPrimitive() {
			return 0;
		}

		@DistributedLock("a")
		public Future<String> future() {
			return null;
		}

		@DistributedLock(name = "a", onUnavailable = OnUnavailable.SKIP)
		public long skipPrimitiveIfUnavailable() {
			return 0;
		}

		@DistributedLock(name = "a", onLeaseLost = OnLeaseLost.CANCEL)
		public String cancelPlain() {
			return null;
		}

		@DistributedLock(name = "a", onLeaseLost = OnLeaseLost.INTERRUPT)
		public Mono<String> interruptPublisher() {
			return null;
		}

		@SuppressWarnings("deprecation")
		@DistributedLock(name = "a", onLeaseLost = OnLeaseLost.INTERRUPT, onLost = OnLost.SIGNAL)
		public void contradiction() {
		}

		@DistributedLock(name = "a", fallbackMethod = "absent")
		public void noFallback() {
		}

		@DistributedLock(name = "a", fallbackMethod = "number")
		public Integer fallbackOfOtherArguments(int given) {
			return 0;
		}

		@DistributedLock(name = "a", fallbackMethod = "text")
		public Integer fallbackOfOtherResult() {
			return 0;
		}

		@DistributedLock(name = "a", minHold = "60s", maxHold = "10s")
		public void minOverMax() {
		}

		@DistributedLock(name = "a", leaseTime = "1ms")
		public void shortLease() {
		}

		@DistributedLock(name = "a", leaseTime = "99999999999999999d")
		public void overflowingLeaseTime() {
		}

		@DistributedLock("stock")
		public void forbiddenName() {
		}

		@DistributedLock(name = "a", leaseTime = "2h")
		public void longLease() {
		}

		@DistributedLock(name = "a", waitTime = "2m")
		public void longWait() {
		}

		@DistributedLock("a")
		public OwnFuture ownFuture() {
			return null;
		}

		@SuppressWarnings("UnusedMethod")
		@DistributedLock("a")
		private void isPrivate() {
		}

		@DistributedLock("a")
		public static void isStatic() {
		}

		Integer number(String given) {
			return 0;
		}

		String text() {
			return "";
		}

		@PostConstruct
		@DistributedLock("a")
		public void afterConstruction() {
		}

		@DistributedLock("a")
		public final void isFinal() {
		}

	}

	@SuppressWarnings("ArrayRecordComponent")
	record Upload(String name, byte[] data) {
	}

	static class SubWrong extends Wrong {

	}

	static class Right {

		@DistributedLock("a")
		public int primitive() {
			return 0;
		}

		@DistributedLock(name = "a", onContention = OnContention.SKIP)
		void packagePrivateVoid() {
		}

		@DistributedLock(name = "a", onContention = OnContention.SKIP, waitTime = "PT1S", leaseTime = "30s")
		protected Integer wrapper() {
			return 0;
		}

		@DistributedLock("a")
		public CompletableFuture<String> future() {
			return null;
		}

		@DistributedLock(name = "a", onLeaseLost = OnLeaseLost.CANCEL, onUnavailable = OnUnavailable.SKIP)
		public Flux<String> publisher() {
			return null;
		}

		@DistributedLock(name = "a", fallbackMethod = "instead")
		public Number withFallback(String argument) {
			return 0;
		}

		// Found by its name and its parameters
		@SuppressWarnings({ "UnusedMethod", "UnusedVariable" })
		private Integer instead(String argument, LockNotAcquiredException ex) {
			return 0;
		}

		@DistributedLock("${name:orders}")
		public void placeholder() {
		}

		@SuppressWarnings("UnusedMethod")
		private void notAnnotated() {
		}

	}

	static final class FinalClass {

		@DistributedLock("a")
		public void run() {
		}

	}

	interface Task {

		@DistributedLock("a")
		void run();

	}

	interface Misspelt {

		@DistributedLock(name = "a", key = "#ordr")
		void pay(String order);

	}

	static class MisspeltImpl implements Misspelt {

		@Override
		public void pay(String o) {
		}

	}

	static final class FinalTask implements Task {

		@Override
		public void run() {
		}

	}

	static class HiddenTask implements Task {

		@Override
		public void run() {
		}

		@DistributedLock("b")
		public void hidden() {
		}

	}

	static class OwnFuture extends CompletableFuture<String> {

	}

}
