/**
 * Histories on real processes. Instances in JVMs of their own use the public API while
 * faults hit them and their store. The recorded events show whether the locks were safe,
 * and whether the instances were served as well as by a released version.
 */
@NullMarked
package io.quorumlock.verification.histories;

import org.jspecify.annotations.NullMarked;
