package io.quorumlock.internal;

import io.quorumlock.Checkpoint;

/**
 * A checkpoint that can be stored with any key of its lease, and not only with the first
 * key. This interface is internal.
 */
public interface KeyedCheckpoint extends Checkpoint {

	/**
	 * Returns the checkpoint of the same name that is stored with another key.
	 * @param index the position of that key in the lock of the lease
	 */
	Checkpoint ofKey(int index);

}
