package io.quorumlock.spring.method;

import java.lang.reflect.Method;
import java.util.function.Consumer;

/**
 * Reads the annotation of a method into a definition, and passes each mistake to a
 * consumer instead of throwing.
 *
 * @param <D> the type of the definition
 */
@FunctionalInterface
public interface AnnotationReader<D> {

	D read(Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes);

}
