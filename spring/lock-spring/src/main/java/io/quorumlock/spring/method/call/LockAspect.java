package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

import io.quorumlock.spring.method.AnnotatedMethodPointcut;
import io.quorumlock.spring.method.AnnotationReader;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.observation.call.CallObservations;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodClassKey;
import org.springframework.util.function.SingletonSupplier;

/**
 * The aspect that intercepts calls of {@code @DistributedLock} and {@code @LeaderOnly}
 * methods. It runs the method under a lease, which is a lock or the leader's right to
 * work, and releases the lease when the method's work has ended.
 * <p>
 * Like the advice behind {@code @Transactional}, this class is a Spring AOP
 * {@link MethodInterceptor} and not an AspectJ {@code @Aspect}. The auto-configuration
 * {@code AnnotatedMethodConfiguration} creates one aspect for each annotation, and
 * declares it in a {@link LeasedMethodAdvisor}: the beans {@code distributedLockAdvisor}
 * and {@code leaderOnlyAdvisor}. The advisor's pointcut, {@link AnnotatedMethodPointcut},
 * matches the methods that have the annotation. Spring's auto-proxy creator wraps each
 * bean with such a method in a proxy, and the proxy calls {@link #invoke}. A call on
 * {@code this} does not pass the proxy, so it is not intercepted.
 * <p>
 * By default, the aspect for {@code @LeaderOnly} runs first, so that followers do not
 * compete for the lock. The aspect for {@code @DistributedLock} follows, and then
 * Spring's advice for caching and transactions. The property {@code lock.advisor-order}
 * moves both aspects.
 * <p>
 * A call takes these steps:
 * <ol>
 * <li>If a {@code @DistributedLock} method returns neither a future nor a publisher, and
 * has no cache operation other than {@code @Cacheable}, the cache is asked first. If it
 * has a value, the call returns that value and takes no lock.
 * <li>The {@link AnnotationReader} turns the annotation into a definition, once per
 * method and target class. If the annotation is invalid, the call fails.
 * <li>The {@link LeaseSourceResolver} decides <em>what</em> the call acquires, and
 * returns that as a {@link CallLeaseSource}. For {@code @DistributedLock}, it evaluates
 * the key, and the source asks the lock manager. For {@code @LeaderOnly}, the source asks
 * the election whether this instance leads. Without a source, as for an illegal key with
 * {@code lock.mode: observe}, the method runs as if it had no annotation.
 * <li>{@link BlockingCall} acquires the lease from the source, runs the method, checks
 * that the lease was not lost, and releases it. If a transaction of the caller keeps the
 * lock, it is released when that transaction completes. If the method returns a
 * {@code Mono} or a {@code Flux}, {@link PublisherCall} does the same for each
 * subscription.
 * </ol>
 * <p>
 * Only the reader and the resolver differ between the annotations. Locks, roles and
 * scheduled runs therefore share the code for nested calls, transactions, lost leases and
 * asynchronous results.
 * <p>
 * The aspect runs on the caller's thread and is thread-safe. Spring creates it before
 * most beans, so it looks up its collaborators only when the first method is called.
 *
 * @param <D> the definition that is read from the annotation
 */
public final class LockAspect<D> implements MethodInterceptor {

	private final AnnotationReader<D> reader;

	private final LeaseSourceResolver<D> sources;

	private final Supplier<AmbientTransaction> transaction;

	private final Supplier<CallObservations> observations;

	private final ConcurrentMap<MethodClassKey, AdvisedMethod<D>> methods = new ConcurrentHashMap<>();

	/** Creates an aspect. The reader is not used until a method is first called. */
	public LockAspect(AnnotationReader<D> reader, LeaseSourceResolver<D> sources,
			Supplier<AmbientTransaction> transaction, Supplier<CallObservations> observations) {
		this.reader = reader;
		this.sources = sources;
		this.transaction = SingletonSupplier.of(transaction);
		this.observations = SingletonSupplier.of(observations);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		MethodCall call = MethodCall.of(invocation);
		AdvisedMethod<D> method = advisedMethod(call);
		CachedValueLookup cache = method.cache();
		Object cached = (cache != null) ? cache.find(invocation) : CachedValueLookup.MISS;
		if (cached != CachedValueLookup.MISS) {
			return cached;
		}
		CallLeaseSource source = this.sources.source(method.definition().get(), call);
		if (source == null) {
			return invocation.proceed();
		}
		if (source.style().returnStyle() == ReturnStyle.PUBLISHER) {
			return new PublisherCall(this.transaction.get(), this.observations.get(), source, call).run();
		}
		Object result = BlockingCall.run(this.transaction.get(), this.observations.get(), source, call);
		ReturnedWorkCheck results = method.results();
		if (results != null) {
			results.check(result);
		}
		return result;
	}

	private AdvisedMethod<D> advisedMethod(MethodCall call) {
		MethodClassKey key = new MethodClassKey(call.method(), call.targetClass());
		AdvisedMethod<D> known = this.methods.get(key);
		return (known != null) ? known : this.methods.computeIfAbsent(key, (unknown) -> inspect(call));
	}

	private AdvisedMethod<D> inspect(MethodCall call) {
		// The supplier outlives the call, so it must not refer to the call's arguments
		Class<?> type = call.targetClass();
		Method method = AopUtils.getMostSpecificMethod(call.method(), type);
		return new AdvisedMethod<>(this.sources.asksCacheFirst() ? CachedValueLookup.of(call) : null,
				SingletonSupplier.of(() -> read(type, method)),
				ReturnedWorkCheck.ofResults(new LeasedMethod(this.sources.annotationType(), type, method)));
	}

	/**
	 * Reads a definition. The scan at startup normally reports mistakes first, but a
	 * method can be called before that scan, or belong to an object that the scan does
	 * not see.
	 */
	private D read(Class<?> type, Method method) {
		List<InvalidAnnotation> mistakes = new ArrayList<>();
		D definition = this.reader.read(type, method, mistakes::add);
		if (!mistakes.isEmpty()) {
			throw new InvalidAnnotationException(mistakes);
		}
		return definition;
	}

	/**
	 * What the aspect remembers about a method of a target class.
	 *
	 * @param cache the cache to ask first, or {@code null} if there is none
	 * @param definition reads the annotation when a call first needs a lease
	 * @param results the check of the results, or {@code null} if they need none
	 */
	private record AdvisedMethod<D>(@Nullable CachedValueLookup cache, Supplier<D> definition,
			@Nullable ReturnedWorkCheck results) {
	}

}
