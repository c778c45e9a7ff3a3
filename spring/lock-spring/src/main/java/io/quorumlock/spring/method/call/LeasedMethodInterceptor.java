package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

import io.quorumlock.spring.method.AnnotationReader;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.observation.call.CallObservations;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodClassKey;
import org.springframework.util.function.SingletonSupplier;

/**
 * The interceptor behind {@code @DistributedLock} and {@code @LeaderOnly}. It runs the
 * annotated method under a lease, and releases the lease when the method's work has
 * ended. Each annotation has its own interceptor object.
 * <p>
 * The interceptor only connects three parts:
 * <ol>
 * <li>The {@link AnnotationReader} turns the annotation into a definition, once per
 * method and target class.
 * <li>The {@link LeaseSourceResolver} chooses a {@link CallLeaseSource} for each call.
 * The source knows <em>what</em> to acquire.
 * <li>A {@link BlockingCall} or a {@link PublisherCall} knows <em>when</em> to acquire
 * and release it, which depends on the method's {@link ReturnStyle}.
 * </ol>
 * <p>
 * Because of this split, locks, roles and scheduled runs share the code for nested calls,
 * transactions, lost leases and asynchronous results.
 * <p>
 * The interceptor runs on the caller's thread and is thread-safe. Its only changing state
 * is the cache of definitions. Spring creates it before most beans, so it looks up its
 * collaborators only when the first method is called.
 *
 * @param <D> the definition that is read from the annotation
 */
public final class LeasedMethodInterceptor<D> implements MethodInterceptor {

	private final AnnotationReader<D> reader;

	private final LeaseSourceResolver<D> sources;

	private final Supplier<AmbientTransaction> transaction;

	private final Supplier<CallObservations> observations;

	private final ConcurrentMap<MethodClassKey, D> definitions = new ConcurrentHashMap<>();

	/** Creates an interceptor. The reader is not used until a method is first called. */
	public LeasedMethodInterceptor(AnnotationReader<D> reader, LeaseSourceResolver<D> sources,
			Supplier<AmbientTransaction> transaction, Supplier<CallObservations> observations) {
		this.reader = reader;
		this.sources = sources;
		this.transaction = SingletonSupplier.of(transaction);
		this.observations = SingletonSupplier.of(observations);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		MethodCall call = MethodCall.of(invocation);
		CallLeaseSource source = this.sources.source(definition(call), call);
		if (source == null) {
			return invocation.proceed();
		}
		if (source.style().returnStyle() == ReturnStyle.PUBLISHER) {
			return new PublisherCall(this.transaction.get(), this.observations.get(), source, call).run();
		}
		return BlockingCall.run(this.transaction.get(), this.observations.get(), source, call);
	}

	private D definition(MethodCall call) {
		MethodClassKey key = new MethodClassKey(call.method(), call.targetClass());
		D definition = this.definitions.get(key);
		return (definition != null) ? definition
				: this.definitions.computeIfAbsent(key, (unread) -> read(call.targetClass(),
						AopUtils.getMostSpecificMethod(call.method(), call.targetClass())));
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

}
