/**
 * Annotations that say what a test needs, and the JUnit extensions that all tests get.
 * Begin with {@link RealTime}.
 */
@NullMarked
package io.quorumlock.testkit.junit;

import org.jspecify.annotations.NullMarked;
