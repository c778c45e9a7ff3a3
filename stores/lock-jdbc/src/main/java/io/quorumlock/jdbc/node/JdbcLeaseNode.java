package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.RollCallParticipant;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.TableLocation;
import io.quorumlock.jdbc.store.UnstableMarkerException;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Mailbox;
import io.quorumlock.node.NodeMessage;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.worker.WorkerNode;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * A voting node that keeps its state in a database. {@link WorkerNode} runs its
 * statements and reconnects it; this class adds the notifications of PostgreSQL, the
 * mailbox and the roll call.
 */
public final class JdbcLeaseNode extends WorkerNode<JdbcConnection> {

	private final DataSource dataSource;

	private final JdbcNodeSettings settings;

	private final Ticker ticker;

	private final PostgresNotifications notifications;

	private final RollCallParticipant participant;

	private final ReconnectState reconnectState;

	private final JdbcMailbox mailbox;

	private volatile @Nullable TableLocation location;

	private volatile @Nullable String url;

	private volatile String product = "The database";

	private volatile Function<Throwable, @Nullable NodeProblem> explanation = (failure) -> null;

	private long connections;

	/**
	 * Creates a node, which does not connect until {@link #start()} is called.
	 * @param name the name of the node, without credentials
	 */
	public JdbcLeaseNode(String name, DataSource dataSource, JdbcNodeSettings settings, NodeSetGuard guard,
			Ticker ticker, Timers timers) {
		super(name, InstanceRows.NODE, "lock-database", guard, ticker, timers);
		this.dataSource = dataSource;
		this.settings = settings;
		this.ticker = ticker;
		this.notifications = new PostgresNotifications(dataSource, settings.silence(), timers, failures(),
				this::testConnection);
		this.participant = new RollCallParticipant(guard.member(), settings.rollCall());
		this.reconnectState = new ReconnectState(name, settings.tablePrefix(), ticker);
		this.mailbox = new JdbcMailbox(this, guard.member(), failures());
		failures().leaveToStatus((failure) -> failure instanceof SQLException sql && DatabaseFailure.isOutage(sql));
	}

	/** Returns where the latest connection has found the tables, if there was one. */
	public Optional<TableLocation> tableLocation() {
		return Optional.ofNullable(this.location);
	}

	/** Returns the URL of the latest connection, if any. It may contain secrets. */
	public Optional<String> connectedUrl() {
		return Optional.ofNullable(this.url);
	}

	/**
	 * Lets the provider of the {@code DataSource} explain failures first. Call this
	 * method before {@link #start()}.
	 * @param explanation returns {@code null} for a failure that it does not know
	 */
	public void explainFailuresWith(Function<Throwable, @Nullable NodeProblem> explanation) {
		this.explanation = explanation;
	}

	@Override
	public Optional<String> product() {
		return Optional.of(this.product);
	}

	@Override
	public Optional<String> losesValuesIn() {
		return Optional.ofNullable(connection()).map((current) -> switch (current.dialect()) {
			case POSTGRESQL ->
				current.hasLoggedValues() ? null : "a crash or a failover, until you run " + Schema.VALUES_FILE;
			case H2 -> "a restart, if it is in memory";
			default -> null;
		});
	}

	/**
	 * A connection that cannot take part changes the result while it is being opened, and
	 * so before it runs an operation.
	 */
	@Override
	public boolean usesRollCall() {
		return this.participant.usesRollCall();
	}

	@Override
	public Optional<Mailbox> mailbox() {
		return Optional.of(this.mailbox);
	}

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		if (connected() && (operations.size() != 1 || !(operations.get(0) instanceof Operation.Heartbeat))) {
			this.notifications.nodeUsed();
		}
		super.submit(operations, result);
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
		this.notifications.add(channel, (text) -> {
			JdbcConnection current = connection();
			if (current != null && NodeMessage.read(text) instanceof NodeMessage.Wanted wanted) {
				current.expectWaiter(wanted.name());
			}
			messages.accept(text);
		});
		wakeListener();
	}

	/** Wakes the thread that receives messages, which then listens on all channels. */
	private void wakeListener() {
		submit(List.of(new Operation.Announce(PostgresNotifications.WAKE_UP, "")), (ignored) -> {
		});
	}

	@Override
	protected JdbcConnection open() throws SQLException {
		JdbcConnection opened = JdbcConnection.open(this.dataSource, this.connections + 1, this.settings,
				this.participant, this.ticker, failures(), this.reconnectState);
		if (problem().map(NodeProblem::reason).filter(UnstableMarkerException.REASON::equals).isPresent()) {
			requireIncarnation(opened);
		}
		this.connections++;
		this.mailbox.opened(opened);
		this.location = opened.location();
		this.url = opened.url();
		this.product = opened.dialect().product();
		return opened;
	}

	/** Keeps a connection on which each operation would fail from counting as usable. */
	private static void requireIncarnation(JdbcConnection opened) throws SQLException {
		try {
			opened.requireIncarnation();
		}
		catch (SQLException | RuntimeException ex) {
			opened.close();
			throw ex;
		}
	}

	@Override
	protected void ready(JdbcConnection opened) {
		if (opened.canListen()) {
			this.notifications.databaseFound(usesRollCall(), this::wakeListener);
		}
	}

	/**
	 * Tests the connection because the one for messages was lost. An idle instance would
	 * otherwise notice a restart only with its next heartbeat, and hold up the roll call.
	 */
	private void testConnection() {
		execute(() -> {
			JdbcConnection current = connection();
			try {
				if (current != null && usesRollCall()) {
					current.doubt();
					alive(current);
				}
			}
			catch (Exception | LinkageError ex) {
				lost("connecting", ex);
			}
		});
	}

	@Override
	protected @Nullable NodeProblem problemOf(Throwable failure) {
		NodeProblem explained = this.explanation.apply(failure);
		if (explained != null) {
			return explained;
		}
		return (failure instanceof SQLException sql) ? DatabaseFailure.problem(sql, this.url != null) : null;
	}

	@Override
	protected boolean mayPass(Throwable failure) {
		return failure instanceof SQLException sql && DatabaseFailure.mayPass(sql);
	}

	/** The status explains failures of the database, but not of the DataSource. */
	@Override
	protected Level levelOf(Throwable failure) {
		return (failure instanceof SQLException sql && DatabaseFailure.needsStackTrace(sql)
				&& this.explanation.apply(failure) == null) ? Level.WARN : Level.DEBUG;
	}

	/** Closes the connections. A statement that is under way fails. */
	@Override
	public void close() {
		this.notifications.close();
		super.close();
	}

}
