package io.quorumlock.redis.connection;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.node.WitnessNode;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.connection.NodeLifecycle;
import io.quorumlock.node.connection.NodeLog;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.SyncableNode;
import io.quorumlock.redis.connection.Opening.Opened;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The {@link LeaseNode} for one Redis server, version 6.2 or later. It keeps a usable
 * {@code NodeConnection} available, and replaces it when it fails. Batches and messages
 * share that connection, except on a server without RESP3, where {@code Subscriptions}
 * opens a second connection.
 * <p>
 * Until it is closed, the node is in one of these states:
 * <ul>
 * <li><em>Connecting.</em> {@code LoginResolver} supplies the address and the
 * credentials, and the new connection is the {@code candidate} during its
 * {@code Handshake}. If the attempt may hang, {@code ConnectionRace} opens further
 * connections beside it.</li>
 * <li><em>Connected.</em> Batches go to {@code connection}.</li>
 * <li><em>Doubting.</em> The connection is slow to answer, so a replacement is opened
 * beside it. If the old connection answers before the replacement is open, the
 * replacement is discarded, unless a Sentinel has announced another primary.</li>
 * <li><em>Disconnected.</em> Batches are reported as not sent, and {@link NodeLifecycle}
 * schedules the next attempt.</li>
 * </ul>
 * <p>
 * A batch that a lost connection leaves unanswered is never sent again, because a
 * repeated acquire could arrive after its release and leave a grant that nobody owns.
 * That is why this class reconnects itself instead of letting Lettuce do it. Each
 * connection has a higher number than the previous connection, so that the script can
 * refuse late requests from a replaced connection.
 * <p>
 * All state changes on the engine's thread, which is also the event loop of the
 * connection. Any thread may start and close the node, and read its status.
 */
public final class LettuceLeaseNode implements SyncableNode, WitnessNode, AutoCloseable {

	private static final Logger logger = Loggers.get(LettuceLeaseNode.class);

	private final String name;

	private final String key;

	private final RedisClient client;

	private final LoginResolver login;

	private final RedisNodeSettings settings;

	private final ServerIdentityTracker servers;

	private final Timers thread;

	private final NodeLifecycle lifecycle;

	private final FailureLog failures;

	private final BatchCodec codec;

	private final Subscriptions subscriptions;

	private final SentinelFailoverListener sentinels;

	private final AddressCheck addressCheck;

	/** The other nodes of the quorum, by their names. */
	private final Map<String, LettuceLeaseNode> others = new HashMap<>();

	/** The connection that carries the batches, or {@code null} if there is none. */
	private @Nullable NodeConnection connection;

	/** The last connection that was ready, even if it has ended. */
	private @Nullable NodeConnection latest;

	/** A new connection whose handshake is in progress, if any. */
	private @Nullable NodeConnection candidate;

	/** Whether an attempt to connect is in progress, including its handshake. */
	private boolean connecting;

	/** The latest attempt to connect, even if it is over. */
	private @Nullable ConnectionRace race;

	/** The number of the latest connection. */
	private long connections;

	/**
	 * Creates a node, which does not connect until it is started.
	 * @param name the name of the node, without credentials
	 * @param uris the URI of the server, including its credentials, or the URIs of
	 * several members of a Redis Cluster
	 */
	public LettuceLeaseNode(String name, List<RedisURI> uris, String key, RedisClient client,
			RedisNodeSettings settings, ServerIdentityTracker servers, Timers timers) {
		this.name = name;
		this.key = key;
		this.client = client;
		this.settings = settings;
		this.servers = servers;
		this.thread = timers;
		this.login = new LoginResolver(uris, settings, this.thread);
		this.failures = new FailureLog(this.name, logger);
		this.codec = new BatchCodec(settings, servers.membersKey());
		this.lifecycle = new NodeLifecycle(name, logger, timers, settings.reconnectPauses(), this::connect);
		this.subscriptions = new Subscriptions(this.name, key, client, this.login, settings, this.thread,
				this.failures);
		this.sentinels = new SentinelFailoverListener(uris.get(0), client, settings, timers, new Failovers());
		this.addressCheck = new AddressCheck(settings, this.login, client, timers,
				() -> this.others.values().stream().map((other) -> other.addressCheck).toList(), this::move);
	}

	/** Tells this node about all nodes of its quorum, before any of them is started. */
	public void introduce(List<LettuceLeaseNode> quorum) {
		quorum.stream().filter((other) -> other != this).forEach((other) -> this.others.put(other.name, other));
		if (!this.others.isEmpty()) {
			// The engine, which knows more, exists only after the first attempts
			joinQuorum(() -> NodeLog.UNKNOWN_OUTLOOK);
		}
	}

	@Override
	public void joinQuorum(Supplier<String> withoutIt) {
		this.lifecycle.log().joinQuorum(withoutIt);
	}

	@Override
	public void whileRefusing(Runnable check) {
		this.lifecycle.log().whileRefusing(check);
	}

	@Override
	public boolean refusesRequests() {
		return this.lifecycle.log().isRefusing();
	}

	/**
	 * Starts to connect in the background, and returns immediately. It has no effect if
	 * the node is already started or closed.
	 * @return a stage that completes on the engine's thread when the first attempt has
	 * succeeded or failed. It never completes exceptionally
	 */
	public CompletionStage<Void> start() {
		return this.lifecycle.start(this.sentinels::start);
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public boolean connected() {
		return this.lifecycle.isConnected();
	}

	/**
	 * Returns {@code connected}, or the reason why the node is not connected. The text
	 * contains no secrets.
	 */
	public String status() {
		return this.lifecycle.status();
	}

	@Override
	public Optional<NodeProblem> problem() {
		return this.lifecycle.problem();
	}

	@Override
	public Optional<String> losesValuesIn() {
		return this.servers.isPersistent(this.name) ? Optional.empty() : Optional.of("a restart, as appendonly is off");
	}

	@Override
	public boolean mayLoseGrantsUnnoticed() {
		return true;
	}

	@Override
	public boolean hidesFailovers() {
		return this.servers.hidesFailovers(this.name);
	}

	@Override
	public boolean usesRollCall() {
		return this.settings.callsRoll();
	}

	@Override
	public void onConnected(Runnable listener) {
		this.lifecycle.onConnected(listener);
	}

	@Override
	public void onReconnectFailed(Runnable listener) {
		this.lifecycle.onReconnectFailed(listener);
	}

	@Override
	public void tryNewConnection() {
		if (this.connection != null) {
			this.connection.expectAnswer();
		}
		if (this.race != null && !this.lifecycle.isClosed()) {
			this.race.tryBeside(this.candidate);
		}
	}

	@Override
	public void watchNodeSets(BiConsumer<PeerNodeSet, List<PeerNodeSet>> listener) {
		this.servers.watchNodeSets(listener);
	}

	@Override
	public @Nullable RedisProcess process() {
		return (this.connection != null && this.login.isSingleServer())
				? this.servers.process(this.name, this.connection.run()) : null;
	}

	@Override
	public void lookUpAgain() {
		this.addressCheck.run();
	}

	@Override
	public void leaveOnlyIf(Departure condition) {
		this.addressCheck.leaveOnlyIf(condition);
	}

	@Override
	public boolean isLeftBehind() {
		return this.addressCheck.isLeftBehind();
	}

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		NodeConnection current = this.connection;
		if (current != null) {
			current.send(operations, result);
		}
		else {
			this.lifecycle.reject(operations, result);
		}
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
		this.subscriptions.add(channel, messages);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void connect() {
		// A doubt can begin an attempt during the pause before a scheduled one
		if (this.connecting) {
			return;
		}
		this.connecting = true;
		this.race = new ConnectionRace(this.login, this.client, this.thread, this::replaceCandidate);
		Opening first = this.race.first();
		first.outcome().whenComplete((opened, failure) -> whileConnecting(() -> attempted(first, opened, failure)));
	}

	private boolean isAnswering() {
		return this.connection != null && this.connection.isAnswering();
	}

	private boolean replaceCandidate(NodeConnection hanging, Opened opened) {
		if (hanging != this.candidate || isAnswering()) {
			return false;
		}
		this.candidate = null;
		hanging.close();
		whileConnecting(() -> shakeHands(opened));
		return true;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void attempted(Opening attempt, @Nullable Opened opened, @Nullable Throwable failure) {
		if (opened == null) {
			// A server that has worked before is merely down if the connection ends at
			// once, as it does behind a proxy
			NodeProblem problem = (this.latest != null && failure != null)
					? ConnectionFailure.problemOfKnownServer(failure)
					: ConnectionFailure.problem(failure, this.login.isEncrypted());
			failed(this.login.locate(problem, attempt.address()), failure);
		}
		else if (this.lifecycle.isClosed() || isAnswering()) {
			this.connecting = false;
			LettuceConnections.close(opened.connection());
		}
		else {
			shakeHands(opened);
		}
	}

	private void shakeHands(Opened opened) {
		NodeConnection next = new NodeConnection(opened.connection(), this.key, ++this.connections, this.codec,
				this.settings, this.thread, this.failures, this.lifecycle.log(), this::doubt,
				(former, reason) -> lost(former, reason, null));
		this.candidate = next;
		next.start(this.name, this.servers, this.login.limit(), this.latest, this.login.hasSentinels())
			.whenComplete((done, failure) -> whileConnecting(() -> {
				if (failure != null) {
					lost(next, ConnectionFailure.problem(failure), failure);
				}
				else if (this.candidate == next) {
					this.sentinels.connectedTo(opened.address());
					ready(next);
					this.login.renewOn(opened.connection());
				}
			}));
	}

	/**
	 * Runs the callback of a future on the engine's thread, and logs any exception that
	 * it throws.
	 */
	private void whileConnecting(Runnable callback) {
		this.thread.runOrQueue(() -> this.failures.run("connecting", callback));
	}

	private void ready(NodeConnection next) {
		NodeConnection former = this.connection;
		this.candidate = null;
		this.connecting = false;
		this.connection = next;
		if (process() != null && !this.others.isEmpty()) {
			this.addressCheck.watch(next, this.latest != null && !this.latest.run().equals(next.run()));
		}
		this.latest = next;
		this.lifecycle.connected();
		this.login.succeeded();
		this.lifecycle.attemptEnded();
		if (former != null && this.login.hasSentinels()) {
			former.leaveFor(next);
		}
		else if (former != null) {
			former.close();
		}
		this.lifecycle.announceConnection();
		this.subscriptions.serverFound(next.run(), next.forMessages());
	}

	private void doubt(NodeConnection doubtful) {
		// Trying a second connection is harmless if the server is merely busy, because it
		// then answers on the existing connection before it accepts a new one
		if (doubtful == this.connection) {
			connect();
		}
	}

	private void lost(NodeConnection former, NodeProblem reason, @Nullable Throwable failure) {
		former.close();
		if (former == this.candidate) {
			this.candidate = null;
			failed(reason, failure);
		}
		else if (former == this.connection) {
			dropConnection();
			disconnected(reason);
		}
	}

	private void move(NodeConnection former) {
		if (!this.connecting) {
			former.close();
			dropConnection();
			this.servers.release(this.name);
			this.lifecycle.moving();
			connect();
		}
	}

	private void dropConnection() {
		this.connection = null;
		this.addressCheck.stop();
		this.subscriptions.serverLost();
	}

	private void failed(NodeProblem reason, @Nullable Throwable failure) {
		ConnectionFailure.logIfUnexpected(this.failures, "connecting", failure);
		this.connecting = false;
		LettuceLeaseNode twin = this.others.get(this.servers.takeDuplicate(this.name));
		if (!isAnswering()
				&& ((twin != null && this.login.tryAddressOf(twin.login)) || this.login.tryNextTarget(failure))) {
			if (this.connection == null) {
				this.servers.release(this.name);
			}
			this.lifecycle.reconnect().now();
			return;
		}
		if (this.connection == null) {
			disconnected(reason);
		}
		else if (!isAnswering()) {
			this.lifecycle.reconnect().later();
		}
		this.lifecycle.attemptEnded();
	}

	private void disconnected(NodeProblem reason) {
		this.lifecycle.disconnected(reason);
		if (!this.connecting) {
			this.servers.release(this.name);
			this.lifecycle.reconnect().later(reason);
		}
	}

	/**
	 * Closes the connection, and waits for at most one second until it is closed. Pending
	 * batches are reported as unanswered. The Lettuce client is not shut down.
	 */
	@Override
	public void close() {
		this.lifecycle.close(this::shut);
	}

	private void shut() {
		this.subscriptions.close();
		this.sentinels.close();
		this.addressCheck.stop();
		this.servers.leave(this.name);
		for (NodeConnection each : new NodeConnection[] { this.candidate, this.connection }) {
			if (each != null) {
				each.close();
			}
		}
		this.candidate = null;
		this.connection = null;
	}

	@Override
	public String toString() {
		return "LettuceLeaseNode[" + this.name + ", " + this.lifecycle.status() + "]";
	}

	/** Moves this node to the primary that the Sentinels name. */
	private final class Failovers implements SentinelFailoverListener.Follower {

		@Override
		public boolean isConnected() {
			return connected();
		}

		@Override
		public void trust(int sentinel) {
			LettuceLeaseNode.this.login.askFirst(sentinel);
		}

		@Override
		@SuppressWarnings("FutureReturnValueIgnored")
		public void follow(NamedPrimary primary) {
			NodeConnection current = LettuceLeaseNode.this.connection;
			if (current == null) {
				return;
			}
			// Earlier versions stay on the former primary until the switch. If this
			// instance left before them, both servers could grant the same lock
			CompletionStage<Boolean> mustStay = primary.isSwitch() ? CompletableFuture.completedFuture(false)
					: LettuceLeaseNode.this.servers.hasEarlierVersions(current.run(), current);
			mustStay.thenAccept((stays) -> whileConnecting(() -> {
				if (!stays && current == LettuceLeaseNode.this.connection) {
					current.supersede(() -> doubt(current));
				}
			}));
		}

	}

}
