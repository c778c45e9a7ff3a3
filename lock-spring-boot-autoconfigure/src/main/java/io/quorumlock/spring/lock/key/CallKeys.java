package io.quorumlock.spring.lock.key;

import java.util.List;

import io.quorumlock.LockName;

/**
 * What a key expression yields for one call.
 *
 * @param lock the lock that the call needs
 * @param formerKeys if the key is a {@code byte[]} or {@code char[]}, keys that versions
 * up to 0.3 lock for it, any one of which excludes these versions; otherwise empty
 */
public record CallKeys(LockName lock, List<String> formerKeys) {

}
