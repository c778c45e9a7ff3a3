/**
 * Keeps an application that was processed ahead of time from ignoring its properties.
 * Begin with {@code FixedSettings}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.aot;

import org.jspecify.annotations.NullMarked;
