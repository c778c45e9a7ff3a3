package io.quorumlock.spring.method.call;

import java.util.concurrent.CompletionStage;

import io.quorumlock.LockName;
import io.quorumlock.SharedLease;
import org.jspecify.annotations.Nullable;

/**
 * The transaction, if any, within which an annotated method is called. Used on the
 * calling thread.
 */
public interface AmbientTransaction {

	AmbientTransaction NONE = new AmbientTransaction() {

		@Override
		public void check(LockName lock) {
		}

		@Override
		public @Nullable SharedLease find(Object source, LockName lock) {
			return null;
		}

		@Override
		public @Nullable CompletionStage<Void> keep(SharedLease shared) {
			return null;
		}

	};

	/**
	 * Refuses a lease that may not be taken within a transaction.
	 * @throws IllegalStateException if there is a transaction that may not take locks
	 */
	void check(LockName lock);

	/** A covering lease that an earlier call has left to the same transaction. */
	@Nullable SharedLease find(Object source, LockName lock);

	/**
	 * Asks for a lease to be kept until the transaction is complete, which fails to
	 * commit if the lease is lost by then.
	 * @return completes when the transaction is complete, {@code null} if there is none
	 * to wait for
	 */
	@Nullable CompletionStage<Void> keep(SharedLease shared);

}
