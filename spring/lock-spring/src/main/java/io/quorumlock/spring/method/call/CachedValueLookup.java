package io.quorumlock.spring.method.call;

import java.util.Collection;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;

/**
 * Looks into the cache of a {@code @Cacheable} method, so that {@link LockAspect} can
 * return a cached value without taking the lock.
 * <p>
 * The aspect runs outside of Spring's cache advice. This class therefore calls that
 * advice with an invocation that throws instead of running the method. On a cache miss,
 * the call takes the lock and passes through the cache advice as usual. That second
 * lookup finds a value that the previous holder has computed in the meantime. A skipped
 * call never reaches the cache advice, so its result is not cached.
 */
final class CachedValueLookup {

	/** Stands for a cache miss, because {@code null} can be a cached value. */
	static final Object MISS = new Object();

	private final CacheInterceptor advice;

	private CachedValueLookup(CacheInterceptor advice) {
		this.advice = advice;
	}

	/**
	 * Returns the lookup for a method that has a plain result and no cache operations
	 * other than {@code @Cacheable}. Any other method gets {@code null}, because other
	 * operations must not run twice.
	 */
	static @Nullable CachedValueLookup of(MethodCall call) {
		if (ReturnStyle.of(call.method()) != ReturnStyle.DIRECT
				|| !(call.invocation() instanceof ProxyMethodInvocation invocation)
				|| !(invocation.getProxy() instanceof Advised proxy)) {
			return null;
		}
		return Stream.of(proxy.getAdvisors())
			.map(Advisor::getAdvice)
			.filter(CacheInterceptor.class::isInstance)
			.map(CacheInterceptor.class::cast)
			.filter((cache) -> onlyReads(cache.getCacheOperationSource(), call))
			.findFirst()
			.map(CachedValueLookup::new)
			.orElse(null);
	}

	/** Returns the cached value for a call, or {@link #MISS}. */
	@Nullable Object find(MethodInvocation invocation) throws Throwable {
		try {
			return this.advice.invoke(new DryInvocation(invocation));
		}
		catch (DryInvocation.ProceededException ex) {
			return MISS;
		}
	}

	private static boolean onlyReads(@Nullable CacheOperationSource source, MethodCall call) {
		Collection<CacheOperation> operations = (source != null)
				? source.getCacheOperations(call.method(), call.targetClass()) : null;
		return operations != null && !operations.isEmpty()
				&& operations.stream().allMatch(CacheableOperation.class::isInstance);
	}

}
