package io.quorumlock.spring.lock.advice;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.method.call.ReturnStyle;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.MethodClassKey;

/**
 * Wraps the lock's interceptor, so that a {@code @Cacheable} method returns a cached
 * value without taking the lock.
 * <p>
 * The lock's advice runs outside of Spring's cache advice. This class therefore asks the
 * cache first, with an invocation that throws instead of running the method. On a cache
 * miss, the call takes the lock and passes through the cache advice as usual. That second
 * lookup finds a value that the previous holder has computed in the meantime. A skipped
 * call never reaches the cache advice, so its result is not cached.
 */
public final class CachedValueInterceptor implements MethodInterceptor {

	private final MethodInterceptor locked;

	/** The cache advice of each method, or empty if the method does not qualify. */
	private final Map<MethodClassKey, Optional<CacheInterceptor>> caches = new ConcurrentHashMap<>();

	public CachedValueInterceptor(MethodInterceptor locked) {
		this.locked = locked;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		MethodCall call = MethodCall.of(invocation);
		MethodClassKey key = new MethodClassKey(call.method(), call.targetClass());
		Optional<CacheInterceptor> cache = this.caches.get(key);
		if (cache == null) {
			cache = this.caches.computeIfAbsent(key, (unknown) -> find(call));
		}
		if (cache.isPresent()) {
			try {
				return cache.get().invoke(new Lookup(invocation));
			}
			catch (NotCachedException ex) {
				// A cache miss: the method has to run, so the call needs the lock
			}
		}
		return this.locked.invoke(invocation);
	}

	/**
	 * Finds the cache advice of a method that has a plain result and no cache operations
	 * other than {@code @Cacheable}. Other operations must not run twice.
	 */
	private static Optional<CacheInterceptor> find(MethodCall call) {
		if (ReturnStyle.of(call.method()) != ReturnStyle.DIRECT
				|| !(call.invocation() instanceof ProxyMethodInvocation invocation)
				|| !(invocation.getProxy() instanceof Advised proxy)) {
			return Optional.empty();
		}
		return Stream.of(proxy.getAdvisors())
			.map(Advisor::getAdvice)
			.filter(CacheInterceptor.class::isInstance)
			.map(CacheInterceptor.class::cast)
			.filter((cache) -> onlyReads(cache.getCacheOperationSource(), call))
			.findFirst();
	}

	private static boolean onlyReads(@Nullable CacheOperationSource source, MethodCall call) {
		Collection<CacheOperation> operations = (source != null)
				? source.getCacheOperations(call.method(), call.targetClass()) : null;
		return operations != null && !operations.isEmpty()
				&& operations.stream().allMatch(CacheableOperation.class::isInstance);
	}

	/**
	 * An invocation that only looks into the cache. The cache advice proceeds on a miss,
	 * and then gets an exception instead of a result.
	 */
	private record Lookup(MethodInvocation invocation) implements MethodInvocation {

		@Override
		public Object proceed() throws NotCachedException {
			throw new NotCachedException();
		}

		@Override
		public Method getMethod() {
			return this.invocation.getMethod();
		}

		@Override
		public @Nullable Object[] getArguments() {
			return this.invocation.getArguments();
		}

		@Override
		public @Nullable Object getThis() {
			return this.invocation.getThis();
		}

		@Override
		public AccessibleObject getStaticPart() {
			return this.invocation.getStaticPart();
		}

	}

	private static final class NotCachedException extends Exception {

		private static final long serialVersionUID = 1L;

		NotCachedException() {
			super(null, null, false, false);
		}

	}

}
