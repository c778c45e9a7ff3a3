package io.quorumlock.spring.method.call;

import java.lang.annotation.Annotation;

import io.quorumlock.annotation.DistributedLock;
import org.jspecify.annotations.Nullable;

/**
 * Decides for each call of an annotated method where its lease comes from.
 * Implementations must be thread-safe.
 *
 * @param <D> the definition that is read from the annotation
 */
@FunctionalInterface
public interface LeaseSourceResolver<D> {

	/**
	 * Returns the source for one call, or {@code null} to run the method as if it had no
	 * annotation.
	 */
	@Nullable CallLeaseSource source(D definition, MethodCall call);

	/** Returns the annotation whose calls this resolver serves. */
	default Class<? extends Annotation> annotationType() {
		return DistributedLock.class;
	}

	/**
	 * Returns whether a {@code @Cacheable} method returns a cached value without a lease.
	 */
	default boolean asksCacheFirst() {
		return false;
	}

}
