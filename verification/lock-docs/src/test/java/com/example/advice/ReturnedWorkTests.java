package com.example.advice;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.test.TestLocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncTask;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the warnings of methods that return their work, and follows their remedies. */
class ReturnedWorkTests {

	private static final String MOVE = "Move the annotation to a method of another bean that does the work";

	private static final String UNWRAP = "Let the method return one CompletableFuture, Mono or Flux";

	@RegisterExtension
	private final LibraryWarnings warnings = new LibraryWarnings();

	private final ApplicationContextRunner runner = RetryOrder.application();

	@Test
	void eachMethodGetsOneWarningEvenWithTwoBeans() {
		this.runner.withBean("one", Careless.class).withBean("two", Careless.class).run((context) -> {
			assertThat(context).hasNotFailed();
			assertWarning("callable() returns a Callable", MOVE);
			assertWarning("runnable() returns a Runnable", MOVE);
			assertWarning("supplier() returns a Supplier", MOVE);
			assertWarning("task() returns a WebAsyncTask", MOVE);
			assertWarning("deferred() returns a DeferredResult", MOVE);
			assertWarning("emitter() returns a SseEmitter", MOVE);
			assertWarning("body() returns a StreamingResponseBody", MOVE);
			assertWarning("entityOfBody() returns a StreamingResponseBody inside its ResponseEntity", MOVE);
			assertWarning("entityOfMono() returns a Mono inside its ResponseEntity", UNWRAP);
			assertWarning("entityOfFuture() returns a CompletableFuture inside its ResponseEntity", UNWRAP);
			assertWarning("monoOfEntityOfFlux() returns a Flux inside its Mono", UNWRAP);
			assertWarning("futures() returns a CompletableFuture inside its List", UNWRAP);
			assertWarning("monos() returns a Mono inside its Map", UNWRAP);
			assertWarning("inherited() returns a Mono as a type variable", UNWRAP);
			assertWarning("stream() returns a Stream", "return a List");
			assertWarning("futureOfStream() returns a Stream inside its CompletableFuture", "return a List");
			assertWarning("led() returns a Callable", "the call on the leader has ended");
			assertThat(this.warnings.about(Careless.class)).hasSize(17);
		});
	}

	@Test
	void returnedWorkStillRunsWithoutTheLock() {
		this.runner.withBean(Generic.class).run((context) -> {
			TestLocks locks = context.getBean(TestLocks.class);
			Callable<Boolean> work = () -> locks.isHeld("export");
			assertThat(context.getBean(Generic.class).locked(() -> work).call()).isFalse();
		});
	}

	@Test
	void workBehindAnOpenTypeIsFoundAtItsFirstCall() {
		this.runner.withBean(Generic.class).run((context) -> {
			Generic generic = context.getBean(Generic.class);
			generic.locked(() -> "text");
			generic.locked(() -> null);
			generic.locked(() -> CompletableFuture.completedFuture("text")).join();
			generic.entity("text");
			assertThat(this.warnings.about(Generic.class)).isEmpty();
			generic.locked(Mono::empty).block();
			generic.locked(Mono::empty).block();
			generic.entity(Flux.empty());
			assertThat(this.warnings.about(Generic.class)).satisfiesExactly(
					(first) -> assertThat(first).contains("locked(Supplier) has returned a Mono", UNWRAP),
					(second) -> assertThat(second).contains("entity(Object) has returned a Flux", UNWRAP));
		});
	}

	@Test
	void finishedResultsCauseNoWarning() {
		this.runner.withBean(Careful.class).withBean(LedClass.class).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(this.warnings.about(ReturnedWorkTests.class)).isEmpty();
		});
	}

	@Test
	void beanMethodKeepsItsOwnWarningAndGetsNoSecond() {
		this.runner.withUserConfiguration(Factory.class)
			.run((context) -> assertThat(this.warnings.about(Factory.class)).singleElement()
				.asString()
				.contains("is a @Bean method"));
	}

	@Test
	void eachRemedyPutsTheWorkUnderTheLockAndEndsTheWarning() {
		this.runner.withBean(Exporter.class).withBean(Corrected.class).run((context) -> {
			Corrected corrected = context.getBean(Corrected.class);
			assertThat(corrected.callable().call()).isTrue();
			assertThat(corrected.task().getCallable().call()).isEqualTo(true);
			CompletableFuture<Object> deferred = new CompletableFuture<>();
			corrected.deferred().setResultHandler(deferred::complete);
			assertThat(deferred.get()).isEqualTo(true);
			ByteArrayOutputStream written = new ByteArrayOutputStream();
			corrected.body().writeTo(written);
			assertThat(written.toByteArray()).containsExactly(1);
			assertThat(corrected.monoOfEntity().block().getBody()).isTrue();
			assertThat(corrected.list()).containsExactly(true);
			assertThat(corrected.prepared().call()).isTrue();
			assertThat(this.warnings.about(ReturnedWorkTests.class)).isEmpty();
		});
	}

	private void assertWarning(String problem, String remedy) {
		assertThat(this.warnings.about(Careless.class)).filteredOn((warning) -> warning.contains("." + problem))
			.singleElement()
			.asString()
			.contains(remedy);
	}

	static class Base<T> {

		@DistributedLock("export")
		public T inherited() {
			return null;
		}

	}

	static class Careless extends Base<Mono<String>> {

		@DistributedLock("export")
		public Callable<String> callable() {
			return null;
		}

		@LeaderOnly
		@DistributedLock("export")
		public Runnable runnable() {
			return null;
		}

		@DistributedLock("export")
		public Supplier<String> supplier() {
			return null;
		}

		@DistributedLock("export")
		public WebAsyncTask<String> task() {
			return null;
		}

		@DistributedLock("export")
		public DeferredResult<String> deferred() {
			return null;
		}

		@DistributedLock("export")
		public SseEmitter emitter() {
			return null;
		}

		@DistributedLock("export")
		public StreamingResponseBody body() {
			return null;
		}

		@DistributedLock("export")
		public ResponseEntity<StreamingResponseBody> entityOfBody() {
			return null;
		}

		@DistributedLock("export")
		public ResponseEntity<Mono<String>> entityOfMono() {
			return null;
		}

		@DistributedLock("export")
		public ResponseEntity<CompletableFuture<String>> entityOfFuture() {
			return null;
		}

		@DistributedLock("export")
		public Mono<ResponseEntity<Flux<String>>> monoOfEntityOfFlux() {
			return null;
		}

		@DistributedLock("export")
		public List<CompletableFuture<String>> futures() {
			return List.of();
		}

		@DistributedLock("export")
		public Map<String, Mono<String>> monos() {
			return Map.of();
		}

		@DistributedLock("export")
		public Stream<String> stream() {
			return Stream.empty();
		}

		@DistributedLock("export")
		public CompletableFuture<Stream<String>> futureOfStream() {
			return null;
		}

		@LeaderOnly
		public Callable<String> led() {
			return null;
		}

	}

	static class Careful {

		@DistributedLock("export")
		public ResponseEntity<List<String>> entity() {
			return null;
		}

		@DistributedLock("export")
		public Mono<ResponseEntity<String>> mono() {
			return null;
		}

		@DistributedLock("export")
		public Flux<Flux<String>> windows() {
			return null;
		}

		@DistributedLock("export")
		public CompletableFuture<ResponseEntity<String>> future() {
			return null;
		}

		@DistributedLock("export")
		public Optional<Runnable> claimNext() {
			return Optional.empty();
		}

		@DistributedLock("export")
		public List<Callable<String>> claimAll() {
			return List.of();
		}

		@DistributedLock("export")
		public Function<String, String> mapping() {
			return null;
		}

		@DistributedLock("export")
		public Task task() {
			return null;
		}

		@DistributedLock("export")
		public Tree tree() {
			return null;
		}

	}

	@LeaderOnly
	static class LedClass {

		public Supplier<String> getSource() {
			return null;
		}

		public Optional<Future<?>> getCurrentTask() {
			return Optional.empty();
		}

	}

	/** A value of the application that can also be run. */
	interface Task extends Runnable {

	}

	interface Tree extends List<Tree> {

	}

	static class Factory {

		@Bean
		@DistributedLock("export")
		Callable<String> export() {
			return () -> "done";
		}

	}

	static class Generic {

		@DistributedLock("export")
		public <T> T locked(Supplier<T> work) {
			return work.get();
		}

		@DistributedLock("export")
		public ResponseEntity<?> entity(Object body) {
			return ResponseEntity.ok(body);
		}

	}

	static class Exporter {

		private final TestLocks locks;

		Exporter(TestLocks locks) {
			this.locks = locks;
		}

		@DistributedLock("export")
		public boolean export() {
			return this.locks.isHeld("export");
		}

	}

	/** Each result says whether the work ran under the lock. */
	static class Corrected {

		private final Exporter exporter;

		private final TestLocks locks;

		private final LockTemplate template;

		Corrected(Exporter exporter, TestLocks locks, LockTemplate template) {
			this.exporter = exporter;
			this.locks = locks;
			this.template = template;
		}

		public Callable<Boolean> callable() {
			return this.exporter::export;
		}

		public WebAsyncTask<Boolean> task() {
			return new WebAsyncTask<>(this.exporter::export);
		}

		public DeferredResult<Boolean> deferred() {
			DeferredResult<Boolean> result = new DeferredResult<>();
			new Thread(() -> result.setResult(this.exporter.export())).start();
			return result;
		}

		public StreamingResponseBody body() {
			return (out) -> out.write(this.exporter.export() ? 1 : 0);
		}

		@DistributedLock("export")
		public Mono<ResponseEntity<Boolean>> monoOfEntity() {
			return Mono.fromCallable(() -> this.locks.isHeld("export")).map(ResponseEntity::ok);
		}

		@DistributedLock("export")
		public List<Boolean> list() {
			return Stream.of("export").map(this.locks::isHeld).toList();
		}

		public Callable<Boolean> prepared() {
			boolean wasHeld = this.template.tryExecute(LeaseRequest.of("export"), (lease) -> lease.isHeld())
				.orElseThrow();
			return () -> wasHeld;
		}

	}

}
