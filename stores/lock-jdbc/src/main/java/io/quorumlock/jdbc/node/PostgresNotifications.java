package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.NameColumnCodec;
import io.quorumlock.jdbc.store.PostgresDriver;
import io.quorumlock.jdbc.store.PostgresLeaseTables;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.worker.MessageLoop;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.event.Level;

/**
 * Receives PostgreSQL's notifications. The connection and the thread for them exist only
 * once there is a subscription. Behind a pooler they never exist, and waiting callers
 * poll instead.
 * <p>
 * A roll call is only quick if every instance receives messages. This connection
 * therefore follows the one for lock operations: if either is lost, the other is tested.
 */
final class PostgresNotifications {

	/**
	 * A channel on which every receiver listens. A message on it wakes the receiving
	 * thread, which then subscribes to the channels that were added.
	 */
	static final String WAKE_UP = "wake-up";

	/** How long a wake-up may take before the connection counts as lost. */
	private static final long WAKE_UP_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** How often a silent connection behind a wrapper is asked whether it is closed. */
	private static final int WRAPPER_CHECK_MILLIS = 100;

	private final DataSource dataSource;

	private final Duration readTimeout;

	private final Timers thread;

	private final MessageLoop loop;

	private final FailureLog failures;

	private final Map<String, Consumer<String>> channels = new ConcurrentHashMap<>();

	private final AtomicBoolean used = new AtomicBoolean();

	private final Runnable onLost;

	private boolean available;

	private boolean usesRollCall;

	/** The connection that has to show that it still receives messages, if any. */
	private volatile @Nullable Connection doubted;

	private volatile @Nullable Connection connection;

	/** Opens when the thread has closed the present connection. */
	private volatile CountDownLatch ended = new CountDownLatch(0);

	private volatile boolean closed;

	/**
	 * Creates a receiver that is not connected yet.
	 * @param onLost runs on the engine's thread when a working connection was lost
	 */
	PostgresNotifications(DataSource dataSource, Duration readTimeout, Timers thread, FailureLog failures,
			Runnable onLost) {
		this.onLost = onLost;
		this.failures = failures;
		this.dataSource = dataSource;
		this.readTimeout = readTimeout;
		this.thread = thread;
		this.loop = new MessageLoop(thread, failures, this::shouldListen, this::receive);
	}

	/** Adds a channel. On the engine's thread. */
	void add(String channel, Consumer<String> messages) {
		this.channels.put(channel, messages);
		this.loop.start();
	}

	/**
	 * Notes that the database is connected and can notify. A connection for messages that
	 * is already open may lead to a server that has vanished without closing it. It is
	 * replaced unless it receives a wake-up. Engine thread only.
	 * @param wakeUp sends a wake-up on the new connection for lock operations
	 */
	void databaseFound(boolean usesRollCall, Runnable wakeUp) {
		this.available = true;
		this.usesRollCall = usesRollCall;
		this.loop.succeeded();
		Connection former = this.connection;
		if (usesRollCall && former != null) {
			this.doubted = former;
			wakeUp.run();
			this.thread.schedule(WAKE_UP_NANOS, () -> {
				if (this.doubted == former) {
					ConnectionOpener.abort(former);
				}
			});
		}
		this.loop.start();
	}

	/**
	 * Notes that the instance is active. Only an active instance tests whether a silent
	 * connection is still alive.
	 */
	void nodeUsed() {
		this.used.set(true);
	}

	private boolean shouldListen() {
		return this.available && !this.closed && !this.channels.isEmpty();
	}

	private NodeProblem receive() {
		boolean hasWorked = false;
		this.ended = new CountDownLatch(1);
		try (Connection opened = ConnectionOpener.open(this.dataSource, this.readTimeout)) {
			this.connection = opened;
			Map<String, String> listening = new HashMap<>();
			listen(opened, WAKE_UP);
			hasWorked = true;
			while (!this.closed) {
				int before = listening.size();
				for (String channel : this.channels.keySet()) {
					if (listening.put(NameColumnCodec.channel(channel), channel) == null) {
						listen(opened, channel);
					}
				}
				if (listening.size() > before) {
					this.thread.later(this::catchUp);
				}
				deliver(opened, listening);
			}
		}
		catch (SQLException ex) {
			if (!this.closed) {
				// Messages are only hints, and the node reports a database that is down
				this.failures.failed(Level.INFO, MessageLoop.ACTIVITY, ex);
			}
		}
		finally {
			this.connection = null;
			this.ended.countDown();
			if (hasWorked && !this.closed) {
				this.thread.later(this.onLost);
			}
		}
		return MessageLoop.ENDED;
	}

	/**
	 * Makes the engine send a heartbeat, because it may have missed news of the roll call
	 * while nobody was listening.
	 */
	private void catchUp() {
		this.loop.succeeded();
		Consumer<String> births = this.channels.get(Incarnation.CHANNEL);
		if (this.usesRollCall && births != null) {
			births.accept(Incarnation.BORN);
		}
	}

	private static void listen(Connection opened, String channel) throws SQLException {
		try (Statement statement = opened.createStatement()) {
			statement.execute(PostgresLeaseTables.listen(channel));
		}
	}

	private void deliver(Connection opened, Map<String, String> listening) throws SQLException {
		PGNotification[] notifications = awaitNotifications(opened);
		if (notifications.length == 0 && this.used.getAndSet(false)
				&& !ConnectionOpener.isValid(opened, this.readTimeout)) {
			throw new SQLException("The connection is lost", "08006");
		}
		for (PGNotification each : notifications) {
			this.doubted = null;
			String channel = listening.get(each.getName());
			Consumer<String> messages = (channel != null) ? this.channels.get(channel) : null;
			if (messages != null) {
				this.thread.later(() -> messages.accept(NameColumnCodec.unescape(each.getParameter())));
			}
		}
	}

	/**
	 * Waits for notifications, and returns none after a long silence. A wrapper may
	 * report that it is closed while the socket stays open, so it is asked in between.
	 * That sends nothing to the database.
	 */
	private PGNotification[] awaitNotifications(Connection opened) throws SQLException {
		PGConnection driver = PostgresDriver.of(opened);
		int totalMillis = (int) this.readTimeout.multipliedBy(3).toMillis();
		int stepMillis = (opened instanceof PGConnection) ? totalMillis : WRAPPER_CHECK_MILLIS;
		for (int left = totalMillis; left > 0; left -= stepMillis) {
			if (this.closed || opened.isClosed()) {
				throw new SQLException("The connection is closed", "08003");
			}
			PGNotification[] notifications = driver.getNotifications(stepMillis);
			if (notifications != null && notifications.length > 0) {
				return notifications;
			}
		}
		return new PGNotification[0];
	}

	/**
	 * Closes the connection, which ends the thread. A wrapped connection may belong to a
	 * pool, which would report an abort as a fault, so the thread gets a moment to return
	 * it. From any thread.
	 */
	void close() {
		this.closed = true;
		this.thread.runOrQueue(this.loop::stop);
		Connection current = this.connection;
		if (current != null && (current instanceof PGConnection || !awaitEnd())) {
			ConnectionOpener.abort(current);
		}
	}

	private boolean awaitEnd() {
		try {
			return Waits.call(() -> this.ended.await(5L * WRAPPER_CHECK_MILLIS, TimeUnit.MILLISECONDS));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

}
