package io.quorumlock.spring.method.call;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.job.internal.RunScope;
import io.quorumlock.spring.observation.call.CallObservation;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.core.ReactiveAdapter;

/**
 * The part of a {@link PublisherCall} that belongs to one subscriber. It calls the
 * method, and passes the lease on to the method's publisher. {@link CoroutineWork}
 * overrides the steps that differ for Kotlin.
 */
class PublisherWork {

	private final ProxyMethodInvocation template;

	private final @Nullable ReactiveAdapter adapter;

	private final ContextView context;

	PublisherWork(ProxyMethodInvocation template, @Nullable ReactiveAdapter adapter, ContextView context) {
		this.template = template;
		this.adapter = adapter;
		this.context = context;
	}

	/** Returns the leases that the subscriber already holds, the outermost first. */
	List<SharedLease> held() {
		List<SharedLease> held = new ArrayList<>(LeaseScope.shared(false));
		held.addAll(ReactiveLease.all(this.context));
		return held;
	}

	/**
	 * Calls the method with the lease bound to the thread, and returns the method's
	 * publisher.
	 */
	final Publisher<Object> start(LeaseUse use) {
		LeaseScope scope = LeaseScope.open(use.shared());
		try (scope) {
			CallObservation.Scope observed = use.observation().openScope();
			try (observed) {
				return invoke(this.template, use.shared());
			}
		}
		catch (Throwable ex) {
			return Mono.error(ex);
		}
	}

	Publisher<Object> invoke(ProxyMethodInvocation template, SharedLease shared) throws Throwable {
		Publisher<Object> work = publisher(proceed(template.invocableClone()));
		if (!(shared.lease() instanceof RunScope.Carrier carrier)) {
			return work;
		}
		// Operators such as Mono.fromCallable start their work on subscription, so the
		// scheduled run must be bound to the thread then too
		return (subscriber) -> {
			RunScope scope = new RunScope(carrier.run());
			try (scope) {
				work.subscribe(subscriber);
			}
		};
	}

	/**
	 * Continues an invocation after the proxy has returned. An aspect further in can bind
	 * its arguments only if the invocation is exposed on the thread again.
	 */
	static @Nullable Object proceed(MethodInvocation invocation) throws Throwable {
		return ExposeInvocationInterceptor.INSTANCE.invoke(invocation);
	}

	/**
	 * Returns the Reactor context for the method's publisher, which contains the lease.
	 */
	Context with(Context subscriber, SharedLease shared) {
		return ReactiveLease.with(subscriber, shared);
	}

	/**
	 * Returns a future that completes when the work has really ended, after its last
	 * signal or its cancellation. For an ordinary publisher, the future is already
	 * complete.
	 */
	CompletableFuture<?> ended() {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Returns the result of a call that does not run, which may be that of a fallback.
	 */
	Publisher<Object> refused(CallLeaseSource source, MethodCall call, RuntimeException refusal) throws Throwable {
		return publisher(source.withoutLease(call, refusal));
	}

	/**
	 * Returns the signals for the subscriber. A subclass can change how they are
	 * delivered.
	 */
	Flux<Object> deliver(Flux<Object> signals) {
		return signals;
	}

	final Publisher<Object> publisher(@Nullable Object result) {
		if (result == null) {
			return Mono.empty();
		}
		if (this.adapter != null) {
			return this.adapter.toPublisher(result);
		}
		return (result instanceof Publisher<?> publisher) ? Flux.from(publisher) : Mono.just(result);
	}

}
