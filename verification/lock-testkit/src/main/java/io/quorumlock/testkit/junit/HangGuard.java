package io.quorumlock.testkit.junit;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.quorumlock.testkit.TestTimeouts;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Fails a test that takes longer than {@link TestTimeouts#LIMIT}, so that tests can
 * simply block. It interrupts the test and reports the stacks of all threads. If the test
 * does not end within the same time again, it ends the JVM. So it does if the time passes
 * between two methods of a test class, for instance while a Spring context starts.
 * <p>
 * JUnit's own timeout does not cover dynamic tests. It also cannot end a wait that
 * ignores interrupts, such as {@code join()}, unless each method runs on a thread of its
 * own, and a lock belongs to the thread that acquired it.
 */
public final class HangGuard extends AroundTestCode implements BeforeAllCallback, AfterAllCallback {

	private static final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, (task) -> {
		Thread thread = new Thread(task, "hang-guard");
		thread.setDaemon(true);
		return thread;
	});

	static {
		timer.setRemoveOnCancelPolicy(true);
	}

	private final Duration limit;

	private final Consumer<String> log;

	private final Runnable endJvm;

	private @Nullable Future<?> betweenMethods;

	/** Creates the extension for JUnit, which finds it as a service. */
	public HangGuard() {
		this(TestTimeouts.LIMIT, BuildLog::print, () -> Runtime.getRuntime().halt(1));
	}

	HangGuard(Duration limit, Consumer<String> log, Runnable endJvm) {
		this.limit = limit;
		this.log = log;
		this.endJvm = endJvm;
	}

	@Override
	<T extends @Nullable Object> T around(Invocation<T> invocation, ExtensionContext context) throws Throwable {
		unwatchBetweenMethods();
		try {
			return isOpenEnded(context) ? invocation.proceed() : guard(context.getDisplayName(), invocation);
		}
		finally {
			watchBetweenMethods(context.getDisplayName());
		}
	}

	@Override
	public void beforeAll(ExtensionContext context) {
		watchBetweenMethods(context.getDisplayName());
	}

	@Override
	public void afterAll(ExtensionContext context) {
		unwatchBetweenMethods();
	}

	synchronized void watchBetweenMethods(String test) {
		unwatchBetweenMethods();
		this.betweenMethods = timer.schedule(() -> {
			this.log.accept("The tests hang at " + test + ". The threads were here:" + stacks());
			this.endJvm.run();
		}, this.limit.toMillis(), TimeUnit.MILLISECONDS);
	}

	private synchronized void unwatchBetweenMethods() {
		if (this.betweenMethods != null) {
			this.betweenMethods.cancel(false);
		}
	}

	private static boolean isOpenEnded(ExtensionContext context) {
		Optional<ExtensionContext> parent = context.getParent();
		return AnnotationSupport.isAnnotated(context.getElement(), OpenEnded.class)
				|| (parent.isPresent() && isOpenEnded(parent.get()));
	}

	<T extends @Nullable Object> T guard(String test, Invocation<T> invocation) throws Throwable {
		Watch watch = new Watch(test);
		long millis = this.limit.toMillis();
		Future<?> checks = timer.scheduleWithFixedDelay(watch::expire, millis, millis, TimeUnit.MILLISECONDS);
		T result;
		try {
			result = invocation.proceed();
		}
		catch (Throwable ex) {
			watch.end(ex);
			throw ex;
		}
		finally {
			checks.cancel(false);
		}
		watch.end(null);
		return result;
	}

	/** The newest threads come last, so that the end of a log shows those of the test. */
	private static String stacks() {
		return Thread.getAllStackTraces()
			.entrySet()
			.stream()
			.sorted(Comparator.comparingLong((each) -> each.getKey().threadId()))
			.map((each) -> "\n" + each.getKey().getName()
					+ Arrays.stream(each.getValue())
						.limit(25)
						.map((frame) -> "\n    " + frame)
						.collect(Collectors.joining()))
			.collect(Collectors.joining());
	}

	/** Watches one invocation on the thread that creates it. */
	private final class Watch {

		private final Thread thread = Thread.currentThread();

		private final String test;

		private @Nullable String report;

		private boolean ended;

		Watch(String test) {
			this.test = test;
		}

		synchronized void expire() {
			if (this.ended) {
				return;
			}
			if (this.report == null) {
				this.report = this.test + " did not end within " + HangGuard.this.limit.toSeconds() + " s";
				HangGuard.this.log.accept(this.report + ". The threads were here:" + stacks());
				this.thread.interrupt();
			}
			else {
				HangGuard.this.endJvm.run();
			}
		}

		synchronized void end(@Nullable Throwable failure) {
			this.ended = true;
			if (this.report != null) {
				// The interrupt was meant for this test, and not for the next one
				Thread.interrupted();
				throw new AssertionError(this.report, failure);
			}
		}

	}

}
