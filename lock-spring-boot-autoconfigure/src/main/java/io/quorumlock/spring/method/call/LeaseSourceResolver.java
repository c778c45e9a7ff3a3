package io.quorumlock.spring.method.call;

import org.jspecify.annotations.Nullable;

/**
 * Decides for each call of an annotated method where its lease comes from. Thread-safe.
 *
 * @param <D> the annotation as it was read
 */
@FunctionalInterface
public interface LeaseSourceResolver<D> {

	/** The source for one call; {@code null} runs it as if it had no annotation. */
	@Nullable LeaseSource source(D definition, MethodCall call);

}
