/**
 * Measures how fast threads in other JVMs make calls. {@link Turns} decides who runs
 * when, and {@link LoadRunner} runs the threads.
 */
@NullMarked
package io.quorumlock.benchmark.load;

import org.jspecify.annotations.NullMarked;
