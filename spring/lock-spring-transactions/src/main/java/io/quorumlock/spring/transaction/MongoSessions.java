package io.quorumlock.spring.transaction;

import java.io.Serial;

import com.mongodb.client.ClientSession;
import org.jspecify.annotations.Nullable;

import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Finds the driver's session of a transaction. The class is never instantiated. It
 * extends the transaction manager because only subclasses may see its transactions.
 */
final class MongoSessions extends MongoTransactionManager {

	@Serial
	private static final long serialVersionUID = 1L;

	private MongoSessions() {
	}

	/** Returns the session, or {@code null} for a transaction of another manager. */
	static @Nullable ClientSession of(TransactionExecution execution) {
		return (execution instanceof DefaultTransactionStatus status
				&& status.getTransaction() instanceof MongoTransactionObject transaction) ? transaction.getSession()
						: null;
	}

}
