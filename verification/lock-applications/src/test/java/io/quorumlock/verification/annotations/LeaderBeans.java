package io.quorumlock.verification.annotations;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.quorumlock.LockException;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.NotLeaderException;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.OnLoss;
import jakarta.annotation.PostConstruct;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;

/** Right and wrong uses of {@link LeaderOnly}, for {@link InvalidAnnotationTests}. */
final class LeaderBeans {

	private LeaderBeans() {
	}

	static class Wrong {

		@LeaderOnly("my role")
		public void illegalRole() {
		}

		@LeaderOnly("${absent}")
		public void unknownPlaceholder() {
		}

		@LeaderOnly
		public boolean skipPrimitive() {
			return true;
		}

		@LeaderOnly
		public Future<String> future() {
			return null;
		}

		@LeaderOnly(onLeaseLost = OnLeaseLost.INTERRUPT)
		public Mono<String> interruptPublisher() {
			return null;
		}

		@SuppressWarnings("deprecation")
		@LeaderOnly(onLeaseLost = OnLeaseLost.CONTINUE, onLoss = OnLoss.CANCEL)
		public void contradiction() {
		}

		@LeaderOnly(fallbackMethod = "instead")
		public void skippedFallback() {
		}

		void instead() {
		}

		@LeaderOnly(onFollower = OnFollower.THROW, fallbackMethod = "absent")
		public void noFallback() {
		}

		@LeaderOnly(onFollower = OnFollower.THROW, fallbackMethod = "refused")
		public void fallbackOfOtherException() {
		}

		void refused(LockException ex) {
		}

		@LeaderOnly(runOnGrant = true)
		public void runOnGrantWithParameter(String text) {
		}

		@EventListener(ApplicationReadyEvent.class)
		@LeaderOnly
		public void whenReady() {
		}

		@EventListener
		@LeaderOnly
		public void whenStarted(ApplicationStartedEvent event) {
		}

		@PostConstruct
		@LeaderOnly
		public void afterConstruction() {
		}

		@SuppressWarnings("UnusedMethod")
		@LeaderOnly
		private void isPrivate() {
		}

		@LeaderOnly
		public static void isStatic() {
		}

		@LeaderOnly
		public final void isFinal() {
		}

	}

	static class Right {

		@LeaderOnly(onFollower = OnFollower.THROW)
		public int primitive() {
			return 0;
		}

		@LeaderOnly(runOnGrant = true, onLeaseLost = OnLeaseLost.INTERRUPT)
		void packagePrivateVoid() {
		}

		@LeaderOnly
		public Flux<String> publisher() {
			return null;
		}

		@LeaderOnly(onLeaseLost = OnLeaseLost.CONTINUE)
		public CompletableFuture<String> future() {
			return null;
		}

		@LeaderOnly(onFollower = OnFollower.THROW, fallbackMethod = "instead")
		public Number withFallback(String argument) {
			return 0;
		}

		// Found by its name and its parameters
		@SuppressWarnings({ "UnusedMethod", "UnusedVariable" })
		private Integer instead(String argument, NotLeaderException ex) {
			return 0;
		}

		@EventListener(ApplicationReadyEvent.class)
		@LeaderOnly(runOnGrant = true)
		public void alsoRunsOnGrant() {
		}

		@EventListener
		@LeaderOnly
		public void whenSomethingHappens(String event) {
		}

		@EventListener({ ApplicationReadyEvent.class, String.class })
		@LeaderOnly
		public void alsoWhenSomethingHappens() {
		}

	}

	static class Runner implements ApplicationRunner {

		@Override
		@LeaderOnly
		public void run(ApplicationArguments args) {
		}

	}

	static class ReadyListener implements ApplicationListener<ApplicationReadyEvent> {

		@Override
		@LeaderOnly
		public void onApplicationEvent(ApplicationReadyEvent event) {
		}

	}

	static class PayloadListener implements ApplicationListener<PayloadApplicationEvent<String>> {

		@Override
		@LeaderOnly
		public void onApplicationEvent(PayloadApplicationEvent<String> event) {
		}

	}

	static class Started implements SmartLifecycle {

		@Override
		@LeaderOnly
		public void start() {
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	@LeaderOnly
	static class RightType {

		public void run() {
		}

		public static int helper() {
			return 0;
		}

		@SuppressWarnings("UnusedMethod")
		private int hidden() {
			return 0;
		}

		@Override
		public int hashCode() {
			return 0;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof RightType;
		}

	}

	@LeaderOnly
	static class WrongType {

		public int count() {
			return 0;
		}

		public final void fixed() {
		}

		public Future<String> later() {
			return null;
		}

	}

	@LeaderOnly
	static final class FinalType {

		public void run() {
		}

	}

	@LeaderOnly
	static class HiddenType implements Task {

		public void hidden() {
		}

		@Override
		public void task() {
		}

		protected void inner() {
		}

	}

	interface Task {

		void task();

	}

}
