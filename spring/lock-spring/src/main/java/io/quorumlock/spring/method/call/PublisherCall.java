package io.quorumlock.spring.method.call;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.quorumlock.Lease;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.internal.ReentrantJoin;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.observation.call.CallObservation;
import io.quorumlock.spring.observation.call.CallObservations;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * One call of an annotated method that returns a {@code Mono}, a {@code Flux} or another
 * reactive type. It also handles Kotlin's suspending functions, which Spring turns into
 * publishers.
 * <p>
 * The call itself acquires nothing and does not run the method. It returns a publisher
 * that takes these steps for each subscriber:
 * <ol>
 * <li>It joins the leases with which the subscriber already holds any of the keys. For
 * the missing keys, it calls {@link CallLeaseSource#acquireAsync()}.
 * <li>It checks the lease, calls the method, and subscribes to the method's publisher
 * with the lease in the Reactor context.
 * <li>When that publisher completes, it checks the lease again, so that a loss becomes an
 * error signal.
 * <li>On completion, error or cancellation, it ends the {@link LeaseUse}. For a
 * coroutine, it first waits until the coroutine has really ended.
 * </ol>
 * <p>
 * Acquiring per subscription means that a publisher without a subscriber holds no lock,
 * and that {@code retry()} acquires the lock again. Every acquired lease must be
 * released, including one that is granted just as the subscriber cancels. Reactor
 * discards such a lease, and the discard hook releases it.
 * <p>
 * No step blocks. The first step runs on the subscriber's thread, and the method runs on
 * the thread that delivers the lease. This object is immutable, and the state of one
 * subscription lives in its {@link PublisherWork}. Unlike {@link BlockingCall}, this
 * class never lets the caller's transaction keep the lease.
 */
final class PublisherCall {

	private final AmbientTransaction transaction;

	private final CallObservations observations;

	private final CallLeaseSource source;

	private final CallStyle style;

	private final MethodCall call;

	private final ProxyMethodInvocation template;

	/**
	 * Converts from and to the return type, or {@code null} for a suspending function.
	 */
	private final @Nullable ReactiveAdapter adapter;

	PublisherCall(AmbientTransaction transaction, CallObservations observations, CallLeaseSource source,
			MethodCall call) {
		this.transaction = transaction;
		this.observations = observations;
		this.source = source;
		this.style = source.style();
		this.call = call;
		// An invocation can proceed only once, so each subscription clones this template
		this.template = (ProxyMethodInvocation) ((ProxyMethodInvocation) call.invocation()).invocableClone();
		this.adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(this.style.returnType());
	}

	/** Returns the publisher for the caller, adapted to the method's return type. */
	Object run() {
		Flux<Object> leased = Flux.deferContextual(this::subscribed);
		if (this.adapter == null) {
			return KotlinNullability.isFlow(this.call.method()) ? leased : leased.singleOrEmpty();
		}
		return this.adapter.fromPublisher(this.adapter.isMultiValue() ? leased : leased.singleOrEmpty());
	}

	private Publisher<Object> subscribed(ContextView context) {
		boolean isCoroutine = KotlinDetector.isSuspendingFunction(this.call.method())
				|| KotlinNullability.isFlow(this.call.method());
		PublisherWork work = isCoroutine ? CoroutineWork.of(this.template, this.adapter, context)
				: new PublisherWork(this.template, this.adapter, context);
		ReentrantJoin reentry = this.source.reenter(work.held());
		if (reentry.isComplete()) {
			LeaseUse use = LeaseUse.ofJoined(reentry.lease());
			try {
				return work.deliver(leased(work, use));
			}
			catch (Error ex) {
				use.endAsync();
				throw ex;
			}
		}
		try {
			return work.deliver(acquire(work, reentry, context));
		}
		catch (RuntimeException | Error ex) {
			reentry.abandon();
			throw ex;
		}
	}

	private Flux<Object> acquire(PublisherWork work, ReentrantJoin reentry, ContextView context) {
		Observation parent = context.getOrDefault(ObservationThreadLocalAccessor.KEY, null);
		CallObservation observation = this.observations.start(this.source::observation, parent);
		return Mono.fromFuture(() -> this.source.remainder(reentry).acquireAsync().toCompletableFuture())

			.doOnError((refusal) -> {
				reentry.abandon();
				observation.refused(refusal);
			})
			.doOnCancel(() -> {
				reentry.abandon();
				observation.refused(new CancellationException());
			})
			.<Publisher<Object>>map((lease) -> acquired(work, reentry, lease, observation, context))
			.onErrorResume(this.source.refusalType(), (refusal) -> Mono.just(withoutLease(work, refusal)))
			.switchIfEmpty(Mono.fromSupplier(() -> skipped(work, observation)))
			.doOnDiscard(Lease.class, Lease::release)
			.flatMapMany((publisher) -> publisher);
	}

	private Publisher<Object> acquired(PublisherWork work, ReentrantJoin reentry, Lease lease,
			CallObservation observation, ContextView context) {
		SharedLease shared = null;
		try {
			this.transaction.acquiredReactively(this.call, lease, (key) -> context.getOrDefault(key, null));
			observation.acquired(lease);
			shared = this.source.share(lease);
			shared = reentry.with(shared);
			return leased(work, new LeaseUse(shared, observation));
		}
		catch (RuntimeException | Error ex) {
			// Reactor does not turn an OutOfMemoryError into a signal, so no operator
			// would clean up
			reentry.abandon();
			LeaseUse.abort(lease, shared, observation, ex);
			throw ex;
		}
	}

	private Publisher<Object> skipped(PublisherWork work, CallObservation observation) {
		observation.refused(null);
		return work.publisher(this.style.skipped());
	}

	private Flux<Object> leased(PublisherWork work, LeaseUse use) {
		return Flux.usingWhen(Mono.just(use), (same) -> proceed(work, use), (same) -> release(work, use),
				(same, failure) -> {
					use.failed(failure);
					return release(work, use);
				}, (same) -> {
					use.cancelled();
					return release(work, use);
				});
	}

	private static Mono<Void> release(PublisherWork work, LeaseUse use) {
		CompletableFuture<?> ended = work.ended();
		return Mono.fromCompletionStage(ended.isDone() ? use.endAsync() : ended.thenCompose((done) -> use.endAsync()));
	}

	private Publisher<Object> proceed(PublisherWork work, LeaseUse use) {
		Lease lease = use.lease();
		lease.ensureHeld();
		Flux<Object> signals = Flux.from(work.start(use));
		if (this.style.onLeaseLost() == OnLeaseLost.CANCEL) {
			signals = signals.takeUntilOther(lost(use.shared()));
		}
		return signals.doOnComplete(lease::ensureHeld)
			.contextWrite((context) -> work.with(context, use.shared()).putAllMap(use.observation().reactorContext()));
	}

	private static Mono<Object> lost(SharedLease shared) {
		return Mono.create((sink) -> sink.onDispose(shared.onLost(sink::success)::end));
	}

	private Publisher<Object> withoutLease(PublisherWork work, RuntimeException refusal) {
		if (this.source.runsWithoutLease(refusal)) {
			return leased(work, LeaseUse.withoutLease());
		}
		try {
			return work.refused(this.source, this.call, refusal);
		}
		catch (Throwable ex) {
			return Mono.error(ex);
		}
	}

}
