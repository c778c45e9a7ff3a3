package io.quorumlock.benchmark.library;

/**
 * One instance of a service that takes locks, connected and ready. Thread-safe.
 */
public interface LockClient extends AutoCloseable {

	/**
	 * Waits until the lock is held.
	 * @param name the name of the lock
	 * @return releases the lock; to be run once, on the same thread
	 * @throws InterruptedException if interrupted
	 */
	Runnable acquire(String name) throws InterruptedException;

	/** Waits for one of several permits, if the library has such a thing. */
	default Runnable acquire(String name, int permits) throws InterruptedException {
		throw new UnsupportedOperationException("No permits");
	}

	/** Waits for a read-write lock as a reader, if the library has such a lock. */
	default Runnable acquireToRead(String name) throws InterruptedException {
		throw new UnsupportedOperationException("No read-write locks");
	}

	/** Waits for a read-write lock as a writer, if the library has such a lock. */
	default Runnable acquireToWrite(String name) throws InterruptedException {
		throw new UnsupportedOperationException("No read-write locks");
	}

	@Override
	void close();

}
