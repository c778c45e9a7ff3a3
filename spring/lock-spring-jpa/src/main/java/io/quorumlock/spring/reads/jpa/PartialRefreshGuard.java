package io.quorumlock.spring.reads.jpa;

import java.util.function.BooleanSupplier;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps a session from saving anything if a {@link LinkageError} has ended a refresh that
 * had begun to change it. Some of its entities are then newer than others, and may
 * disagree with Hibernate's record of their rows. The running transaction cannot commit,
 * and the session can never flush again, because it may outlive that transaction.
 */
@SuppressWarnings("serial") // Hibernate does not serialize the listeners of a session
final class PartialRefreshGuard implements SessionEventListener, TransactionSynchronization {

	private final SessionImplementor session;

	private boolean listens;

	/** Whether the present refresh has changed anything. */
	private boolean changed;

	private @Nullable RuntimeException refusal;

	PartialRefreshGuard(SessionImplementor session) {
		this.session = session;
	}

	void beginRefresh() {
		this.changed = false;
	}

	/** Announces a change to the session or to one of its entities. */
	void beforeChange() {
		if (!this.listens) {
			this.session.addEventListeners(this);
			this.listens = true;
		}
		this.changed = true;
	}

	/** Tests a condition that a refresh has left for later. */
	boolean holds(BooleanSupplier condition) {
		try {
			return condition.getAsBoolean();
		}
		catch (LinkageError ex) {
			fail(ex);
			return false;
		}
	}

	/** Ends the refresh, and throws if it has changed anything. */
	void fail(LinkageError cause) {
		HibernateLinkage.recordFailure(cause);
		if (!this.changed) {
			return;
		}
		this.refusal = new IllegalStateException(
				"The persistence context cannot be saved, because the refresh of its entities for a lock has failed "
						+ "halfway with this version of Hibernate: " + cause
						+ ". Repeat the work with a new persistence context. " + IncompatibleLibraryWarning.REMEDY,
				cause);
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(this);
		}
		throw this.refusal;
	}

	@Override
	public void flushStart() {
		if (this.refusal != null) {
			throw this.refusal;
		}
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		flushStart();
	}

}
