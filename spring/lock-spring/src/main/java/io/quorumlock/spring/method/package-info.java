/**
 * Finds annotated methods, and reports mistakes in their annotations when the application
 * starts. Begin with {@link AnnotatedMethodScanner}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.method;

import org.jspecify.annotations.NullMarked;
