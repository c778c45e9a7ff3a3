package io.quorumlock.compatibility;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Lock;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaMethodReference;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorumlock.testkit.Project;
import io.quorumlock.time.Waits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that all published modules wait through {@link Waits}. A monitor or a plain
 * {@link Lock#lock()} around a short section does not count as a wait.
 */
@Tag("gate")
class WaitRulesTests {

	static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.withImportOption((location) -> !location.contains("/io/quorumlock/testkit/"))
		.importPackages("io.quorumlock");

	/**
	 * The methods that only the threads of a store, the events, the log or callbacks
	 * call.
	 */
	private static final List<String> ON_OWN_THREADS = List.of("EngineLoop.runWhileSpare", "MemoryRetry.run",
			"Timers.runInline", "LockEventPublisher.run", "EtcdCluster.await", "Probes.awaitResult",
			"EtcdWatchStream.follow", "MemberClient.send", "MemberClient.lookUp", "ApplicationFactory.readInfo",
			"LogQueue.next");

	private static final Pattern HIDDEN_FUTURES = Pattern.compile("""
			java.net.http.HttpClient.send | java.util.concurrent.ForkJoin\\w+.(invoke|quietly|help|await).*
			| io.lettuce.*\\.sync\\b.* | io.lettuce.*\\.await.*
			| io.lettuce.*Client.(connect|connectPubSub|connectSentinel|getPartitions|shutdown|close)
			| io.lettuce.*Connection.close | kotlinx.coroutines.*\\.runBlocking.*""", Pattern.COMMENTS);

	private static final Pattern BLOCKING = Pattern.compile("""
			.*\\.wait | java.lang.Process.waitFor | reactor.*\\.(block.*|toIterable|toStream)
			| java.util.concurrent.*\\.(await.*|arriveAndAwait.*|park.*|sleep|timed.*|exchange|invokeA.*|take.*)""",
			Pattern.COMMENTS);

	@Test
	void rulesSeeEachPublishedModule() throws Exception {
		List<String> seen = CLASSES.stream().map(JavaClass::getPackageName).distinct().toList();
		for (String module : Pattern.compile("<module>((?!verification|sample).+)</module>")
			.matcher(Files.readString(Project.ROOT.resolve("pom.xml")))
			.results()
			.map((found) -> found.group(1))
			.toList()) {
			Path sources = Project.ROOT.resolve(module + "/src/main/java");
			if (Files.exists(sources)) {
				assertThat(seen).as(module)
					.anyMatch((name) -> Files.exists(sources.resolve(name.replace('.', '/') + "/package-info.java")));
			}
		}
	}

	@Test
	void allWaitsGoThroughWaits() {
		assertThat(find(CLASSES, WaitRulesTests::isForbiddenWait))
			.as("Wait for a future with Waits.join or Waits.get, and pass other waits to Waits.run or Waits.call")
			.isEmpty();
	}

	@Test
	void nothingRunsOnTheCommonPool() {
		assertThat(find(CLASSES, WaitRulesTests::usesCommonPool)).as("Pass an executor of the library").isEmpty();
	}

	@Test
	void nothingStartsTheThreadOfTheJdkForDelays() {
		assertThat(
				find(CLASSES, (call) -> is(call, CompletionStage.class, "delayedExecutor|orTimeout|completeOnTimeout")))
			.as("Use a timer of the library. That thread never ends, and keeps the class loader of a WAR")
			.isEmpty();
	}

	@Test
	void rulesFindCallsAndMethodReferences() {
		JavaClasses examples = new ClassFileImporter().importClasses(Mistakes.class);
		assertThat(find(examples, WaitRulesTests::isForbiddenWait)).hasSize(6);
		assertThat(find(examples, WaitRulesTests::usesCommonPool)).hasSize(1);
	}

	private static List<String> find(JavaClasses classes, Predicate<JavaCodeUnitAccess<?>> rule) {
		return classes.stream()
			.filter((type) -> !type.isEquivalentTo(Waits.class))
			.flatMap((type) -> type.getCodeUnitAccessesFromSelf().stream())
			.filter(rule)
			.map(JavaCodeUnitAccess::getDescription)
			.toList();
	}

	private static boolean isForbiddenWait(JavaCodeUnitAccess<?> call) {
		return !ON_OWN_THREADS.contains(call.getOriginOwner().getSimpleName() + "." + call.getOrigin().getName())
				&& (mayRunTasks(call) || (blocks(call) && !isPassedToWaits(call)));
	}

	private static boolean mayRunTasks(JavaCodeUnitAccess<?> call) {
		return is(call, Future.class, "get|join|await.*|sync.*") || targets(call, HIDDEN_FUTURES);
	}

	private static boolean blocks(JavaCodeUnitAccess<?> call) {
		boolean timed = parameters(call).anyMatch((type) -> type.getSimpleName().matches("TimeUnit|Duration"));
		return targets(call, BLOCKING) || is(call, Thread.class, "sleep|join")
				|| is(call, Semaphore.class, timed ? "tryAcquire" : "acquire.*")
				|| is(call, BlockingQueue.class, timed ? ".*" : "put.*|transfer")
				|| (is(call, Lock.class, timed ? "tryLock" : "lockInterruptibly")
						&& !CLASSES.contain(call.getTargetOwner().getName()));
	}

	/** The lambda must begin in the line that calls {@link Waits}, or in the next one. */
	private static boolean isPassedToWaits(JavaCodeUnitAccess<?> call) {
		return (call.isDeclaredInLambda() || call instanceof JavaMethodReference) && call.getOrigin()
			.getMethodCallsFromSelf()
			.stream()
			.anyMatch((other) -> is(other, Waits.class, "run|call|uninterruptibly")
					&& List.of(0, 1).contains(call.getLineNumber() - other.getLineNumber()));
	}

	private static boolean usesCommonPool(JavaCodeUnitAccess<?> call) {
		return (call.getTargetOwner().getName().startsWith("java.")
				&& call.getName().matches("commonPool|fork|parallel.*|sendAsync"))
				|| (is(call, CompletionStage.class, ".*Async|delayedExecutor")
						&& parameters(call).noneMatch((type) -> type.isEquivalentTo(Executor.class)));
	}

	private static boolean is(JavaCodeUnitAccess<?> call, Class<?> owner, String names) {
		return call.getTargetOwner().isAssignableTo(owner) && call.getName().matches(names);
	}

	private static boolean targets(JavaCodeUnitAccess<?> call, Pattern methods) {
		return methods.matcher(call.getTargetOwner().getName() + "." + call.getName()).matches();
	}

	private static Stream<JavaClass> parameters(JavaCodeUnitAccess<?> call) {
		return call.getTarget().getRawParameterTypes().stream();
	}

	static final class Mistakes {

		Object make(CompletableFuture<String> future, CountDownLatch latch, Semaphore permits) throws Exception {
			future.get();
			List.of(future).forEach(CompletableFuture::join);
			latch.await();
			List.of(permits).forEach(Semaphore::acquireUninterruptibly);
			Thread.currentThread().join();
			Waits.run(future::join);
			return future.thenApplyAsync(String::strip);
		}

	}

}
