package io.quorumlock.spring.lock.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.RecordedSpans;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.observation.call.CallObservations;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the observation of publishers with a lock, which travels with their context.
 */
class PublisherObservationTests {

	private final FakeLockManager locks = new FakeLockManager();

	private final RecordedSpans spans = new RecordedSpans();

	private final Jobs target = new Jobs();

	private final Jobs jobs = LockedProxies.observed(this.locks, this.target, AmbientTransaction.NONE,
			new CallObservations(this.spans.registry, null, Ticker.system()));

	@Test
	void spanIsThatOfTheSubscriberAndTheBodysWithinIt() {
		this.target.inner = () -> {
			this.spans.within("made", () -> {
			});
			return Mono.just("done").publishOn(Schedulers.single()).flatMap(this::traced);
		};
		Observation caller = Observation.start("caller", this.spans.registry);
		Mono<String> mono = this.jobs.mono()
			.contextWrite((context) -> context.put(ObservationThreadLocalAccessor.KEY, caller));
		assertThat(this.spans.started()).isOne();
		assertThat(mono.block()).isEqualTo("done");
		caller.stop();
		assertThat(this.spans.ended()).containsExactly("caller", "lock job", "made", "body");
		assertThat(this.spans.parent("lock job")).isEqualTo("caller");
		assertThat(this.spans.parent("made")).isEqualTo("lock job");
		assertThat(this.spans.parent("body")).isEqualTo("lock job");
		assertThat(this.spans.registry.getCurrentObservation()).isNull();
	}

	@Test
	void withoutAContextTheThreadThatSubscribesHasTheParent() {
		this.spans.within("caller", () -> this.jobs.mono().block());
		assertThat(this.spans.parent("lock job")).isEqualTo("caller");
	}

	@Test
	void lastsUntilTheFluxIsComplete() {
		List<String> seen = new ArrayList<>();
		this.jobs.flux().subscribe(seen::add);
		this.target.sink.tryEmitNext("a");
		assertThat(this.spans.ended()).isEmpty();
		this.target.sink.tryEmitComplete();
		assertThat(seen).containsExactly("a");
		assertThat(this.spans.ended()).containsExactly("lock job");
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "acquired");
	}

	@Test
	void cancellationEndsIt() {
		this.jobs.flux().subscribe().dispose();
		assertThat(this.spans.ended()).containsExactly("lock job");
		assertThat(this.spans.span("lock job").getError()).isNull();
	}

	@Test
	void cancelledWaitIsAbandoned() {
		this.locks.heldElsewhere(LockName.of("job"));
		this.locks.waitForEver();
		this.jobs.mono().subscribe().dispose();
		assertThat(this.spans.ended()).containsExactly("lock job");
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "abandoned");
	}

	@Test
	void failureIsThatOfTheObservation() {
		IllegalStateException failure = new IllegalStateException("body");
		this.target.inner = () -> Mono.error(failure);
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.mono().block());
		assertThat(this.spans.span("lock job").getError()).isSameAs(failure);
		assertThat(this.spans.ended()).containsExactly("lock job");
	}

	@Test
	void refusalIsTheOutcome() {
		this.locks.heldElsewhere(LockName.of("job"));
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> this.jobs.mono().block());
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "contended");
		assertThat(this.spans.ended()).containsExactly("lock job");
	}

	@Test
	void missingQuorumIsAnError() {
		this.locks.loseQuorum();
		assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> this.jobs.mono().block());
		assertThat(this.spans.span("lock job").getError()).isInstanceOf(QuorumUnavailableException.class);
		assertThat(this.spans.ended()).containsExactly("lock job");
	}

	@Test
	void lossIsTheOutcome() {
		this.target.inner = () -> Mono.fromSupplier(() -> {
			this.locks.lastLease().lose();
			return "done";
		});
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> this.jobs.mono().block());
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "lost");
		assertThat(this.spans.span("lock job").getEvents()).hasSize(2);
		assertThat(this.spans.span("lock job").getError()).isInstanceOf(LeaseLostException.class);
	}

	private Mono<String> traced(String value) {
		return Mono.deferContextual((context) -> {
			Observation.createNotStarted("body", this.spans.registry)
				.parentObservation(context.get(ObservationThreadLocalAccessor.KEY))
				.observe(() -> {
				});
			return Mono.just(value);
		});
	}

	static class Jobs {

		Supplier<Mono<String>> inner = () -> Mono.just("done");

		final Sinks.Many<String> sink = Sinks.many().unicast().onBackpressureBuffer();

		@DistributedLock("job")
		public Mono<String> mono() {
			return this.inner.get();
		}

		@DistributedLock("job")
		public Flux<String> flux() {
			return this.sink.asFlux();
		}

	}

}
