package com.example.advice;

import java.io.IOException;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.Enumeration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.test.TestLocks;
import org.aspectj.weaver.loadtime.Aj;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.AdviceMode;
import org.springframework.core.OverridingClassLoader;
import org.springframework.scheduling.annotation.AsyncConfigurer;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests locked methods into which AspectJ has woven {@code @Async}. */
public class WovenAsyncTests {

	/** The executor's tasks. The aspect is a singleton, and keeps its first executor. */
	private static final Queue<Runnable> tasks = new ArrayDeque<>();

	@RegisterExtension
	private final LibraryWarnings warnings = new LibraryWarnings();

	private final AtomicReference<Boolean> wasLocked = new AtomicReference<>();

	@Test
	void onlyTheMethodWhoseWorkLeavesTheLockIsReported() throws ClassNotFoundException {
		woven().run((context) -> {
			Mailer mailer = context.getBean(Mailer.class);
			mailer.send(work(context));
			tasks.remove().run();
			assertThat(this.wasLocked).hasValue(false);
			CompletableFuture<Void> sent = mailer.sendAndReport(work(context));
			tasks.remove().run();
			sent.get();
			assertThat(this.wasLocked).hasValue(true);
			assertThat(this.warnings.about(WovenMailer.class)).singleElement()
				.asString()
				.contains("send(Runnable)", "AspectJ", "Move @Async to a method of another bean");
		});
	}

	@Test
	void asyncOnAMethodOfAnotherBeanKeepsTheWorkUnderTheLock() throws ClassNotFoundException {
		woven().withBean(Sender.class).run((context) -> {
			context.getBean(Mailer.class).later(() -> context.getBean(Sender.class).send(work(context)));
			tasks.remove().run();
			assertThat(this.wasLocked).hasValue(true);
			assertThat(this.warnings.about(Sender.class)).isEmpty();
		});
	}

	@Test
	void classThatIsNotWovenKeepsItsLockAndIsNotReported() {
		RetryOrder.application().withUserConfiguration(ByAspectJ.class).withBean(WovenMailer.class).run((context) -> {
			context.getBean(Mailer.class).send(work(context));
			assertThat(this.wasLocked).hasValue(true);
			assertThat(this.warnings.about(WovenMailer.class)).isEmpty();
		});
	}

	private Runnable work(AssertableApplicationContext context) {
		return () -> this.wasLocked.set(context.getBean(TestLocks.class).isHeld("mail"));
	}

	private static ApplicationContextRunner woven() throws ClassNotFoundException {
		ClassLoader loader = new WeavingLoader();
		return RetryOrder.application()
			.withClassLoader(loader)
			.withUserConfiguration(ByAspectJ.class)
			.withBean(loader.loadClass(WovenMailer.class.getName()));
	}

	/** What the tests can call, although the woven class has a loader of its own. */
	public interface Mailer {

		void send(Runnable work);

		CompletableFuture<Void> sendAndReport(Runnable work);

		void later(Runnable work);

	}

	public static class Sender {

		@DistributedLock("mail")
		public void send(Runnable work) {
			work.run();
		}

	}

	@EnableAsync(mode = AdviceMode.ASPECTJ)
	static class ByAspectJ implements AsyncConfigurer {

		@Override
		public Executor getAsyncExecutor() {
			return tasks::add;
		}

	}

	/** Weaves one class as the agent of AspectJ would. */
	private static final class WeavingLoader extends OverridingClassLoader {

		WeavingLoader() {
			super(WovenAsyncTests.class.getClassLoader());
		}

		@Override
		protected boolean isEligibleForOverriding(String name) {
			return name.equals(WovenMailer.class.getName());
		}

		@Override
		protected byte[] transformIfNecessary(String name, byte[] bytes) {
			return new Aj().preProcess(name, bytes, this, null);
		}

		// The file of spring-aspects also names aspects whose libraries are missing
		@Override
		public Enumeration<URL> getResources(String name) throws IOException {
			return super.getResources(name.equals("META-INF/aop.xml") ? "com/example/advice/async-aop.xml" : name);
		}

	}

}
