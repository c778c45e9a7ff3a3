package io.quorumlock.spring.method.call;

import java.util.concurrent.CancellationException;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.quorumlock.Lease;
import io.quorumlock.LeaseScope;
import io.quorumlock.SharedLease;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.job.RunScope;
import io.quorumlock.spring.observation.CallObservation;
import io.quorumlock.spring.observation.CallObservations;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * A call of a method that returns a publisher: the lease is taken, and the method called,
 * once for each subscriber. Blocks no thread.
 */
final class PublisherCall {

	private final CallObservations observations;

	private final LeaseSource source;

	private final CallStyle style;

	private final MethodCall call;

	private final ProxyMethodInvocation template;

	private final @Nullable ReactiveAdapter adapter;

	PublisherCall(CallObservations observations, LeaseSource source, MethodCall call) {
		this.observations = observations;
		this.source = source;
		this.style = source.style();
		this.call = call;
		// An invocation can proceed only once
		this.template = (ProxyMethodInvocation) ((ProxyMethodInvocation) call.invocation()).invocableClone();
		this.adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(this.style.returnType());
	}

	/** The publisher that the caller subscribes to. */
	Object run() {
		Flux<Object> leased = Flux.deferContextual(this::subscribed);
		if (this.adapter == null) {
			return leased.singleOrEmpty();
		}
		return this.adapter.fromPublisher(this.adapter.isMultiValue() ? leased : leased.singleOrEmpty());
	}

	private Publisher<Object> subscribed(ContextView context) {
		SharedLease outer = ReactiveLease.find(context, this.source.origin(), this.source.lock());
		if (outer == null) {
			outer = LeaseScope.find(this.source.origin(), this.source.lock());
		}
		if (outer != null && outer.join()) {
			return leased(new LeaseUse(outer, null, CallObservation.NONE));
		}
		Observation parent = context.getOrDefault(ObservationThreadLocalAccessor.KEY, null);
		CallObservation observation = this.observations.start(this.source::observation, parent);
		return Mono.fromFuture(() -> this.source.acquireAsync().toCompletableFuture())
			.doOnError(observation::refused)
			.doOnCancel(() -> observation.refused(new CancellationException()))
			.<Publisher<Object>>map((lease) -> acquired(lease, observation))
			.onErrorResume(this.source.refusalType(), (refusal) -> Mono.just(withoutLease(refusal)))
			.switchIfEmpty(Mono.fromSupplier(() -> skipped(observation)))
			.doOnDiscard(Lease.class, Lease::release)
			.flatMapMany((publisher) -> publisher);
	}

	private Publisher<Object> acquired(Lease lease, CallObservation observation) {
		observation.acquired(lease);
		return leased(new LeaseUse(this.source.share(lease), null, observation));
	}

	private Publisher<Object> skipped(CallObservation observation) {
		observation.refused(null);
		return publisher(this.style.skipped());
	}

	private Publisher<Object> leased(LeaseUse use) {
		return Flux.usingWhen(Mono.just(use), this::proceed, PublisherCall::release, PublisherCall::releaseAfter,
				PublisherCall::releaseCancelled);
	}

	private static Mono<Void> release(LeaseUse use) {
		return Mono.fromCompletionStage(use.endAsync());
	}

	private static Mono<Void> releaseAfter(LeaseUse use, Throwable failure) {
		use.failed(failure);
		return release(use);
	}

	private static Mono<Void> releaseCancelled(LeaseUse use) {
		use.cancelled();
		return release(use);
	}

	private Publisher<Object> proceed(LeaseUse use) {
		Lease lease = use.lease();
		lease.ensureHeld();
		Flux<Object> work = Flux.from(withRun(call(LeaseScope.open(use.shared()), use.observation()), lease));
		if (this.style.onLeaseLost() == OnLeaseLost.CANCEL) {
			work = work.takeUntilOther(lost(use.shared()));
		}
		return work.doOnComplete(lease::ensureHeld)
			.contextWrite((context) -> ReactiveLease.with(context, use.shared())
				.putAllMap(use.observation().reactorContext()));
	}

	/** A suspending function only begins when it is subscribed to. */
	private static Publisher<Object> withRun(Publisher<Object> work, Lease lease) {
		if (!(lease instanceof RunScope.Carrier carrier)) {
			return work;
		}
		return (subscriber) -> {
			RunScope scope = new RunScope(carrier.run());
			try (scope) {
				work.subscribe(subscriber);
			}
		};
	}

	private static Mono<Object> lost(SharedLease shared) {
		return Mono.create((sink) -> sink.onDispose(shared.onLost(sink::success)::end));
	}

	private Publisher<Object> call(LeaseScope scope, CallObservation observation) {
		try (scope) {
			CallObservation.Scope observed = observation.openScope();
			try (observed) {
				return publisher(this.template.invocableClone().proceed());
			}
		}
		catch (Throwable ex) {
			return Mono.error(ex);
		}
	}

	private Publisher<Object> withoutLease(RuntimeException refusal) {
		if (this.source.runsWithoutLease(refusal)) {
			return leased(LeaseUse.withoutLease());
		}
		try {
			return publisher(this.source.withoutLease(this.call, refusal));
		}
		catch (Throwable ex) {
			return Mono.error(ex);
		}
	}

	private Publisher<Object> publisher(@Nullable Object result) {
		if (result == null) {
			return Mono.empty();
		}
		if (this.adapter != null) {
			return this.adapter.toPublisher(result);
		}
		return (result instanceof Publisher<?> publisher) ? Flux.from(publisher) : Mono.just(result);
	}

}
