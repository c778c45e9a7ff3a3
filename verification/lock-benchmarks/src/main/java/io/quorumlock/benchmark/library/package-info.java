/**
 * This library and those that it is compared with, behind one interface.
 */
@NullMarked
package io.quorumlock.benchmark.library;

import org.jspecify.annotations.NullMarked;
