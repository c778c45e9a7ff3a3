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
import io.quorumlock.spring.observation.CallObservations;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodClassKey;
import org.springframework.util.function.SingletonSupplier;

/**
 * Takes a lease, runs the annotated method, and releases the lease when the work of the
 * method has ended. Created before most beans, so it asks for its collaborators only when
 * the first method is called.
 *
 * @param <D> the annotation as it was read
 */
public final class LeasedMethodInterceptor<D> implements MethodInterceptor {

	private final AnnotationReader<D> reader;

	private final LeaseSourceResolver<D> sources;

	private final Supplier<AmbientTransaction> transaction;

	private final Supplier<CallObservations> observations;

	private final ConcurrentMap<MethodClassKey, D> definitions = new ConcurrentHashMap<>();

	/** The reader is asked at the first call of each method. */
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
		LeaseSource source = this.sources.source(definition(call), call);
		if (source == null) {
			return invocation.proceed();
		}
		if (source.style().returnStyle() == ReturnStyle.PUBLISHER) {
			return new PublisherCall(this.observations.get(), source, call).run();
		}
		return new BlockingCall(this.transaction.get(), this.observations.get(), source, call).run();
	}

	private D definition(MethodCall call) {
		MethodClassKey key = new MethodClassKey(call.method(), call.targetClass());
		D definition = this.definitions.get(key);
		return (definition != null) ? definition
				: this.definitions.computeIfAbsent(key, (unread) -> read(call.targetClass(),
						AopUtils.getMostSpecificMethod(call.method(), call.targetClass())));
	}

	private D read(Class<?> type, Method method) {
		List<InvalidAnnotation> mistakes = new ArrayList<>();
		D definition = this.reader.read(type, method, mistakes::add);
		if (!mistakes.isEmpty()) {
			throw new InvalidAnnotationException(mistakes);
		}
		return definition;
	}

}
