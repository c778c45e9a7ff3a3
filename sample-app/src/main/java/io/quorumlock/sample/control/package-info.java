/**
 * The control room: a page that shows the store and the instances, and has buttons to
 * cause failures. Begin with {@link ControlRoom}.
 */
@NullMarked
package io.quorumlock.sample.control;

import org.jspecify.annotations.NullMarked;
