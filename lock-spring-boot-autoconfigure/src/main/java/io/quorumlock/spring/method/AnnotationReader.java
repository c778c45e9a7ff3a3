package io.quorumlock.spring.method;

import java.lang.reflect.Method;
import java.util.function.Consumer;

/**
 * Reads the annotation of a method.
 *
 * @param <D> the annotation as it was read
 */
@FunctionalInterface
public interface AnnotationReader<D> {

	D read(Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes);

}
