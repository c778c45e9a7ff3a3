package io.quorumlock.spring.method.call;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.coroutine.CarriedLeases;
import io.quorumlock.spring.coroutine.LeaseElement;
import io.quorumlock.spring.coroutine.ReactorLeases;
import io.quorumlock.spring.coroutine.ThreadBinding;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.reactor.ReactorFlowKt;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;

/**
 * The {@link PublisherWork} for a Kotlin function that suspends or returns a
 * {@link Flow}. The function runs in a coroutine whose context has a
 * {@link LeaseElement}, which binds the leases to each thread that the coroutine runs on.
 */
final class CoroutineWork extends PublisherWork {

	/** The calling coroutine, or {@code null} if the function does not suspend. */
	private final @Nullable Continuation<Object> caller;

	/** The leases that the caller already holds. */
	private final CarriedLeases outer;

	/** The context element of the running function, or {@code null} before it starts. */
	private volatile @Nullable LeaseElement element;

	@SuppressWarnings("unchecked")
	private CoroutineWork(ProxyMethodInvocation template, @Nullable ReactiveAdapter adapter, ContextView context) {
		super(template, adapter, context);
		@Nullable Object[] arguments = template.getArguments();
		this.caller = KotlinDetector.isSuspendingFunction(template.getMethod())
				? (Continuation<Object>) arguments[arguments.length - 1] : null;
		// The lease may be granted on another thread, so the outer ones are read now
		this.outer = ReactorLeases.read((this.caller != null) ? LeaseElement.leasesOf(this.caller.getContext())
				: CarriedLeases.ofBlockingCalls(), context);
	}

	/**
	 * Creates the work. The return type is the supertype, so that the JVM can load the
	 * calling class without Kotlin on the class path.
	 */
	static PublisherWork of(ProxyMethodInvocation template, @Nullable ReactiveAdapter adapter, ContextView context) {
		return new CoroutineWork(template, adapter, context);
	}

	@Override
	List<SharedLease> held() {
		return this.outer.outermostFirst();
	}

	@Override
	@SuppressWarnings("unchecked")
	Publisher<Object> invoke(ProxyMethodInvocation template, SharedLease shared) throws Throwable {
		CoroutineContext context = (this.caller != null) ? this.caller.getContext() : EmptyCoroutineContext.INSTANCE;
		LeaseElement leases = new LeaseElement(this.outer.with(shared), context);
		this.element = leases;
		if (this.caller == null) {
			Object flow = proceed(template.invocableClone());
			return (flow != null) ? ReactorFlowKt.asFlux((Flow<Object>) flow, leases) : Mono.empty();
		}
		// Spring starts the function in the context of its last argument
		@Nullable Object[] arguments = template.getArguments().clone();
		arguments[arguments.length - 1] = new InContext(this.caller, context.plus(leases));
		return publisher(proceed(template.invocableClone(arguments)));
	}

	@Override
	Context with(Context subscriber, SharedLease shared) {
		return ReactorLeases.write(this.outer.with(shared), subscriber);
	}

	@Override
	CompletableFuture<?> ended() {
		LeaseElement leases = this.element;
		return (leases != null) ? leases.holdUntilEnd() : super.ended();
	}

	/**
	 * Runs the fallback with the caller's leases bound, on whichever thread reports the
	 * refusal.
	 */
	@Override
	Publisher<Object> refused(CallLeaseSource source, MethodCall call, RuntimeException refusal) throws Throwable {
		ThreadBinding binding = ThreadBinding.open(this.outer);
		try (binding) {
			return super.refused(source, call, refusal);
		}
	}

	@Override
	Flux<Object> deliver(Flux<Object> signals) {
		return signals.hide().transform(Operators.<Object, Object>lift((source, actual) -> new WithoutLeases(actual)));
	}

	/** The caller's continuation with another context. */
	private record InContext(Continuation<Object> caller, CoroutineContext context) implements Continuation<Object> {

		@Override
		public CoroutineContext getContext() {
			return this.context;
		}

		@Override
		public void resumeWith(Object result) {
			this.caller.resumeWith(result);
		}

	}

	/**
	 * Hides the leases from the subscriber. The coroutine emits its signals while the
	 * leases are still bound to its thread. A caller without a dispatcher continues on
	 * that thread, and would otherwise see leases that it does not hold.
	 */
	private record WithoutLeases(CoreSubscriber<? super Object> actual) implements CoreSubscriber<Object> {

		@Override
		public Context currentContext() {
			return this.actual.currentContext();
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			this.actual.onSubscribe(subscription);
		}

		@Override
		public void onNext(Object value) {
			signal(() -> this.actual.onNext(value));
		}

		@Override
		public void onError(Throwable failure) {
			signal(() -> this.actual.onError(failure));
		}

		@Override
		public void onComplete() {
			signal(this.actual::onComplete);
		}

		private static void signal(Runnable signal) {
			ThreadBinding binding = ThreadBinding.open(CarriedLeases.NONE);
			try (binding) {
				signal.run();
			}
		}

	}

}
