package io.quorumlock.spring.lock.advice;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.boot.RedisCacheWriters;
import io.quorumlock.spring.method.AnnotatedMethodPointcut;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.call.MethodCall;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.Advisor;
import org.springframework.aop.MethodMatcher;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.util.StringUtils;

/**
 * Warns once if holders of a lock pass data to each other through a Redis cache that
 * writes asynchronously. Such a write can arrive after the release, so that the next
 * holder reads the former value.
 * <p>
 * An update can be lost only if both of these happen to the same cache:
 * <ul>
 * <li>A holder calls a {@code @Cacheable} method. That method's own lock does not count,
 * because it is released before anybody can use the value.
 * <li>A holder calls a method with {@code @CachePut} or {@code @CacheEvict}, or such a
 * method takes a lock itself.
 * </ul>
 * <p>
 * This advice applies only to methods with cache annotations, and runs just inside the
 * advice of the lock. It inspects a method at its first call under a lock, and never
 * changes a call or a cache. Thread-safe.
 */
public final class AsyncCacheWriteWarning implements MethodInterceptor {

	private static final Logger logger = Loggers.get(AsyncCacheWriteWarning.class);

	private static final MethodMatcher LOCKED = new AnnotatedMethodPointcut(DistributedLock.class, false);

	private final BeanFactory beans;

	/** Finds the same methods as Spring's own source, which may not exist yet. */
	private final CacheOperationSource operations = new AnnotationCacheOperationSource(false);

	private final Set<Seen> seen = ConcurrentHashMap.newKeySet();

	/** The first method that has read each cache under a lock, by the cache's name. */
	private final Map<String, String> readers = new ConcurrentHashMap<>();

	/** The first method that has changed each cache under a lock, by the cache's name. */
	private final Map<String, String> writers = new ConcurrentHashMap<>();

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private AsyncCacheWriteWarning(BeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Returns an advisor that applies this advice to the methods with cache annotations.
	 */
	public static Advisor advisor(BeanFactory beans, int order) {
		AsyncCacheWriteWarning advice = new AsyncCacheWriteWarning(beans);
		BeanFactoryCacheOperationSourceAdvisor cached = new BeanFactoryCacheOperationSourceAdvisor();
		cached.setCacheOperationSource(advice.operations);
		DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(cached.getPointcut(), advice);
		advisor.setOrder(order);
		return advisor;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		int depth = LeaseScope.depth();
		if (depth > 0 && !this.warnOnce.hasWarned()
				&& LeaseScope.all().stream().anyMatch(AsyncCacheWriteWarning::isSoleHolder)) {
			MethodCall call = MethodCall.of(invocation);
			if (this.seen.add(new Seen(call.method(), call.targetClass(), depth > 1))) {
				inspect(call, depth > 1 || !LOCKED.matches(call.method(), call.targetClass()));
			}
		}
		return invocation.proceed();
	}

	/** Calls under any other kind of lease run side by side anyway. */
	private static boolean isSoleHolder(Lease lease) {
		return lease != LeaseScope.unlocked() && !lease.lock().isRole() && lease.permits() == 1
				&& lease.access() != LockAccess.SHARED;
	}

	private void inspect(MethodCall call, boolean callerHoldsLock) {
		try {
			CacheInterceptor caching = this.beans.getBean(CacheInterceptor.class);
			for (CacheOperation operation : Objects
				.requireNonNull(this.operations.getCacheOperations(call.method(), call.targetClass()))) {
				boolean reads = operation instanceof CacheableOperation;
				if (reads ? callerHoldsLock : !isImmediate(operation)) {
					resolver(caching, operation).resolveCaches(new Use(operation, call))
						.stream()
						.filter((cache) -> RedisCacheWriters.isAsynchronous(cache.getNativeCache()))
						.forEach((cache) -> note(cache.getName(), reads ? this.readers : this.writers, call));
				}
			}
		}
		catch (RuntimeException ex) {
			// If the call itself has the same problem, Spring reports it
			logger.debug("Could not find the caches of {}", call.method(), ex);
		}
	}

	/** Spring waits for an eviction that precedes the method. */
	private static boolean isImmediate(CacheOperation operation) {
		return operation instanceof CacheEvictOperation eviction && eviction.isBeforeInvocation();
	}

	private CacheResolver resolver(CacheInterceptor caching, CacheOperation operation) {
		if (StringUtils.hasText(operation.getCacheResolver())) {
			return this.beans.getBean(operation.getCacheResolver(), CacheResolver.class);
		}
		if (StringUtils.hasText(operation.getCacheManager())) {
			return new SimpleCacheResolver(this.beans.getBean(operation.getCacheManager(), CacheManager.class));
		}
		return Objects.requireNonNull(caching.getCacheResolver());
	}

	private void note(String cache, Map<String, String> methods, MethodCall call) {
		methods.putIfAbsent(cache, InvalidAnnotation.describe(call.targetClass(), call.method()));
		if (this.readers.containsKey(cache) && this.writers.containsKey(cache)) {
			this.warnOnce.atWarn()
				.log("Updates under a lock can be lost, because the Redis cache '{}' is written asynchronously. {} "
						+ "changes that cache under a lock, but the change can arrive after the release, so that {} "
						+ "gives the next holder an outdated value. Give the RedisCacheManager a writer that waits: "
						+ "builder.cacheWriter(RedisCacheWriter.create(connectionFactory, (writer) -> "
						+ "writer.immediateWrites())), for example in a RedisCacheManagerBuilderCustomizer bean", cache,
						this.writers.get(cache), this.readers.get(cache));
		}
	}

	private record Seen(Method method, Class<?> targetClass, boolean isNested) {
	}

	/** What a {@link CacheResolver} needs to know about a call. */
	private record Use(CacheOperation operation,
			MethodCall call) implements CacheOperationInvocationContext<CacheOperation> {

		@Override
		public CacheOperation getOperation() {
			return this.operation;
		}

		@Override
		public Object getTarget() {
			return Objects.requireNonNull(this.call.target());
		}

		@Override
		public Method getMethod() {
			return this.call.method();
		}

		@Override
		public @Nullable Object[] getArgs() {
			return this.call.arguments();
		}

	}

}
