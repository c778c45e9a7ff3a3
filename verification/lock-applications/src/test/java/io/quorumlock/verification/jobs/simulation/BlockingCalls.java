package io.quorumlock.verification.jobs.simulation;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;

import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import net.bytebuddy.implementation.Implementation;
import net.bytebuddy.matcher.ElementMatchers;

/**
 * Makes {@link CompletableFuture} and {@link CountDownLatch} wait in virtual time when a
 * {@link SimulatedThread} calls them. Other threads are not affected.
 * <p>
 * Watching for parked threads would not do: a thread that a future has woken runs beside
 * the one that completed the future, and a seed would no longer reproduce a history. So
 * the two classes are instrumented, with the agent that Mockito uses too, and neither the
 * library nor Spring needs a hook.
 */
final class BlockingCalls {

	private static boolean installed;

	private BlockingCalls() {
	}

	static synchronized void install() {
		if (!installed) {
			ByteBuddyAgent.install();
			instrument(CompletableFuture.class, "get");
			instrument(CountDownLatch.class, "await");
			installed = true;
		}
	}

	private static void instrument(Class<?> type, String method) {
		new ByteBuddy().with(Implementation.Context.Disabled.Factory.INSTANCE)
			.redefine(type)
			.visit(Advice.to(Uninterruptible.class).on(ElementMatchers.named("join")))
			.visit(Advice.to(Untimed.class).on(ElementMatchers.named(method).and(ElementMatchers.takesArguments(0))))
			.visit(Advice.to(Timed.class).on(ElementMatchers.named(method).and(ElementMatchers.takesArguments(2))))
			.make()
			.load(type.getClassLoader(), ClassReloadingStrategy.fromInstalledAgent());
	}

	/**
	 * The code of an advice is copied into the JDK's class, where it can only use the
	 * JDK's types. That is why it knows a simulated thread by a functional interface.
	 */
	static final class Uninterruptible {

		@Advice.OnMethodEnter
		@SuppressWarnings("unchecked")
		static void enter(@Advice.This Object awaited) {
			if (Thread.currentThread() instanceof ObjLongConsumer<?>) {
				((ObjLongConsumer<Object>) Thread.currentThread()).accept(awaited, SimulatedThread.UNINTERRUPTIBLY);
			}
		}

	}

	static final class Untimed {

		@Advice.OnMethodEnter
		@SuppressWarnings("unchecked")
		static void enter(@Advice.This Object awaited) {
			if (Thread.currentThread() instanceof ObjLongConsumer<?>) {
				((ObjLongConsumer<Object>) Thread.currentThread()).accept(awaited, Turns.FOREVER);
			}
		}

	}

	static final class Timed {

		@Advice.OnMethodEnter
		@SuppressWarnings({ "unchecked", "UnusedVariable" })
		static void enter(@Advice.This Object awaited, @Advice.Argument(value = 0, readOnly = false) long timeout,
				@Advice.Argument(1) TimeUnit unit) {
			if (Thread.currentThread() instanceof ObjLongConsumer<?>) {
				((ObjLongConsumer<Object>) Thread.currentThread()).accept(awaited, Math.max(0, unit.toNanos(timeout)));
				timeout = 0;
			}
		}

	}

}
