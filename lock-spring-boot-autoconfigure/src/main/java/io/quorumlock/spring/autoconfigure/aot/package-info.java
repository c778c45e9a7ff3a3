/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps an application that was processed ahead of time from ignoring its properties.
 * Begin with {@code FixedSettings}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.aot;

import org.jspecify.annotations.NullMarked;
