package io.quorumlock.spring.lock.key;

import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.spring.legacy.LegacyArrayKeys;

/**
 * The result of a key expression for one call.
 *
 * @param lock the lock that the call needs
 * @param legacyKeys if the key is a {@code byte[]} or {@code char[]}, the keys that
 * versions up to 0.3 lock for it (see {@link LegacyArrayKeys}); otherwise empty
 */
public record CallKeys(LockName lock, List<String> legacyKeys) {

}
