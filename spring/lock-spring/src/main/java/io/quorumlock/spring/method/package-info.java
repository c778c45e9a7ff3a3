/**
 * This package is internal and may change in any version.
 * <p>
 * Finds annotated methods, and reports mistakes in their annotations when the application
 * starts. Begin with {@link AnnotatedMethodScanner}.
 */
@NullMarked
package io.quorumlock.spring.method;

import org.jspecify.annotations.NullMarked;
