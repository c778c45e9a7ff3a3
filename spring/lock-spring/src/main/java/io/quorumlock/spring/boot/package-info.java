/**
 * This package is internal and may change in any version.
 * <p>
 * Hides the differences between Spring Boot 3.5 and 4, so that one jar runs on both.
 * Begin with {@code BootVersion}. {@code ForeignField} lists the private fields that are
 * read from other libraries.
 */
@NullMarked
package io.quorumlock.spring.boot;

import org.jspecify.annotations.NullMarked;
