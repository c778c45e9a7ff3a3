package io.quorumlock.jdbc.node;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.jdbc.store.MailboxRows;
import io.quorumlock.jdbc.store.PollingMark;
import io.quorumlock.node.Mailbox;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.set.RegisteredLockManager;
import org.slf4j.event.Level;

/**
 * The mailbox of a database. Its statements share the connection of the locks, so a
 * statement that the database refuses does not cost that connection.
 */
final class JdbcMailbox implements Mailbox {

	private static final String ACTIVITY = "exchanging commands with other instances";

	private final JdbcLeaseNode node;

	private final RegisteredLockManager self;

	private final FailureLog failures;

	private volatile String mark;

	private volatile boolean polled;

	JdbcMailbox(JdbcLeaseNode node, RegisteredLockManager self, FailureLog failures) {
		this.node = node;
		this.self = self;
		this.failures = failures;
		this.mark = PollingMark.of(self.namespace(), Set.of());
	}

	/** Prepares a new connection, before it opens a session. Runs on the worker. */
	void opened(JdbcConnection connection) {
		this.polled = !connection.canListen();
		if (this.polled) {
			connection.tables().markSessions(() -> this.mark);
		}
	}

	@Override
	public boolean isPolled() {
		return this.polled;
	}

	@Override
	public void advertise(Set<String> kinds) {
		this.mark = PollingMark.of(this.self.namespace(), kinds);
	}

	@Override
	public CompletionStage<Addressee> find(String instance, String channel) {
		return ask((rows) -> rows.find(instance, channel));
	}

	@Override
	public CompletionStage<?> saveCommand(String instance, String id, String text) {
		return ask((rows) -> rows.saveCommand(instance, id, text));
	}

	@Override
	public CompletionStage<?> saveNotice(String text) {
		return ask((rows) -> rows.saveNotice(text));
	}

	@Override
	public CompletionStage<Mail> read(boolean withNotices) {
		return ask((rows) -> rows.read(withNotices));
	}

	private <T> CompletionStage<T> ask(Request<T> request) {
		if (!this.node.connected()) {
			return CompletableFuture.failedStage(new IOException("Not connected"));
		}
		return this.node.ask(ACTIVITY, (connection) -> run(request, (JdbcConnection) connection))
			.thenApply(Optional::orElseThrow);
	}

	/**
	 * Returns nothing if the database has refused the request.
	 * @throws SQLException if the connection is lost
	 */
	private <T> Optional<T> run(Request<T> request, JdbcConnection connection) throws SQLException {
		try {
			T result = request.run(new MailboxRows(connection.tables(), this.self));
			connection.noteUse();
			return Optional.of(result);
		}
		catch (SQLException ex) {
			if (DatabaseFailure.hasEndedConnection(ex)) {
				throw ex;
			}
			// The lock operations report a database that is unfit, and say what to do
			boolean concernsLocksToo = DatabaseFailure.isReadOnly(ex) || DatabaseFailure.isForbidden(ex);
			this.failures.failed((concernsLocksToo || DatabaseFailure.mayPass(ex)) ? Level.DEBUG : Level.WARN, ACTIVITY,
					ex);
			return Optional.empty();
		}
	}

	private interface Request<T> {

		T run(MailboxRows rows) throws SQLException;

	}

}
