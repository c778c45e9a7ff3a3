/**
 * This package is internal and may change in any version.
 * <p>
 * The campaigns of this instance: when it tries to acquire a role, who it believes leads,
 * and what the instances tell each other about their roles. Begin with {@code Campaign}
 * and its design note.
 */
@NullMarked
package io.quorumlock.election.campaign;

import org.jspecify.annotations.NullMarked;
