package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.NestedMultiOutput;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.connection.NodeLog;
import io.quorumlock.redis.registry.ServerConnection;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a Redis server, from its handshake to its end. It sends each batch as
 * one call of the lock script, and turns the reply into answers.
 * <p>
 * A connection is first in its handshake, then ready, and finally ended. It never
 * reconnects, so a request cannot be repeated on a later connection. A batch is sent a
 * second time only if the server lacked the script, which proves that the batch did not
 * run. Any failure that could mix up the replies ends the connection.
 * <p>
 * Normally, batches are pipelined. If replicas have to confirm the writes, only one batch
 * is in flight, and the batches that arrive meanwhile are sent together afterwards.
 * <p>
 * Used on the engine's thread only. The result of a batch is never delivered from within
 * the call that sends it, so the engine is not re-entered.
 */
final class NodeConnection implements ServerConnection {

	/** How long a former primary has to show that it is still running. */
	private static final Duration PING_LIMIT = Duration.ofSeconds(1);

	private final StatefulRedisPubSubConnection<String, String> connection;

	private final String key;

	/**
	 * The number of this connection, by which the script recognizes replaced connections.
	 */
	private final long number;

	private final BatchCodec codec;

	private final Timers thread;

	private final RedisNodeSettings settings;

	private final BiConsumer<NodeConnection, NodeProblem> onLost;

	private final DeadConnectionDetector detector;

	private final ServerChangeDetector changes;

	private final FailureLog failures;

	private final NodeLog log;

	/** The sequence number of the last batch that was sent. */
	private long sequence;

	/** The batches that are held back while replicas confirm an earlier batch. */
	private final List<PendingBatch> waiting = new ArrayList<>();

	/** Whether a batch is waiting for the confirmation of replicas. */
	private boolean confirming;

	/** Whether a batch is being sent, in which case results have to be deferred. */
	private boolean sending;

	/** Whether the script is being loaded again. */
	private boolean loading;

	private boolean ended;

	/** Whether a Sentinel has announced another primary. */
	private boolean superseded;

	private final ConnectionTenure tenure = new ConnectionTenure();

	private String run = "";

	private @Nullable Runnable onEnd;

	private @Nullable AddressCheck addressCheck;

	/**
	 * Wraps a connection that was just opened.
	 * @param onDoubt called if the first answer after an idle period is late, which
	 * suggests that the connection is dead
	 * @param onLost called once with the reason if the connection ends other than by
	 * {@link #close()}
	 */
	NodeConnection(StatefulRedisPubSubConnection<String, String> connection, String key, long number, BatchCodec codec,
			RedisNodeSettings settings, Timers thread, FailureLog failures, NodeLog log,
			Consumer<NodeConnection> onDoubt, BiConsumer<NodeConnection, NodeProblem> onLost) {
		this.connection = connection;
		this.key = key;
		this.number = number;
		this.codec = codec;
		this.thread = thread;
		this.settings = settings;
		this.failures = failures;
		this.log = log;
		this.onLost = onLost;
		this.detector = new DeadConnectionDetector(thread, settings.nodeTimeout(), () -> onDoubt.accept(this),
				settings.silence(), () -> end("no answer for too long"));
		this.changes = new ServerChangeDetector(() -> thread.bring(connection.async().info()), this::end);
	}

	/**
	 * Performs the handshake and the check for conflicts with other instances. Ends the
	 * connection if they take longer than the limit.
	 * @param former the last connection that was ready, if any
	 */
	CompletionStage<Void> start(String node, ServerIdentityTracker servers, Duration limit,
			@Nullable NodeConnection former, boolean hasSentinels) {
		LettuceConnections.onDisconnect(this.connection, () -> this.thread.runOrQueue(() -> end("connection lost")));
		CompletionStage<Void> handshake = this.thread
			.bring(Handshake.perform(this.connection.async(), this.key, node, this.settings, servers))
			.thenCompose((id) -> {
				this.run = id;
				return arrive(former, hasSentinels);
			})
			.thenCompose(
					(done) -> this.ended ? CompletableFuture.completedFuture(null) : servers.use(node, this.run, this));
		if (!this.connection.isOpen()) {
			// The connection was lost before the listener was added
			this.thread.later(() -> end("connection lost"));
		}
		Timers.Timer timeout = this.thread.schedule(limit.toNanos(),
				() -> end(NodeProblem.silent("no answer in time")));
		return handshake.whenComplete((done, failure) -> timeout.cancel());
	}

	/**
	 * Tells the server where this instance comes from, if that bears on its quarantine.
	 */
	private CompletionStage<Void> arrive(@Nullable NodeConnection former, boolean hasSentinels) {
		ConnectionTenure left = (former != null && !former.run.equals(this.run)) ? former.tenure : null;
		if (this.ended || (left == null && !hasSentinels)) {
			return CompletableFuture.completedFuture(null);
		}
		List<String> arguments = new ArrayList<>((left != null) ? left.arguments() : ConnectionTenure.NONE);
		arguments.add(hasSentinels ? "1" : "0");
		return tell("w", arguments).thenAccept((answers) -> {
			if (!answers.equals(List.of("O"))) {
				throw new UnfitServerException(NodeProblem.Kind.OTHER,
						"it has refused to record a change of the server " + answers);
			}
		});
	}

	/** Runs an operation of {@code arrival-rules.lua}. */
	private CompletionStage<List<Object>> tell(String operation, List<String> values) {
		List<String> arguments = new ArrayList<>(List.of(this.codec.encode(this.number, this.run, List.of())));
		arguments.add(operation);
		arguments.addAll(values);
		return this.thread.bring(this.connection.async()
			.evalsha(LeaseScript.DIGEST, ScriptOutputType.MULTI, new String[] { this.key },
					arguments.toArray(new String[0])));
	}

	/**
	 * Ends the connection in favor of one to which a Sentinel has led. If that is another
	 * server, this one is told to grant no more locks, because the leases of this
	 * instance will expire on it.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void leaveFor(NodeConnection next) {
		if (this.ended || this.run.equals(next.run)) {
			close();
			return;
		}
		CompletableFuture<?> told = tell("z", List.of()).toCompletableFuture();
		// Pending batches have no result until the connection is closed
		this.thread.schedule(this.detector.hasAnswered() ? PING_LIMIT.toNanos() : 0, () -> told.cancel(false));
		close(told);
	}

	/**
	 * Finds out whether the server is still running, now that a Sentinel has announced
	 * another primary. Then lets the caller replace this connection.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void supersede(Runnable replace) {
		Runnable once = () -> {
			if (!this.superseded) {
				this.superseded = true;
				replace.run();
			}
		};
		this.thread.schedule(PING_LIMIT.toNanos(), once);
		ping().whenComplete((pong, failure) -> {
			if (!this.ended) {
				this.tenure.outlivedSwitch();
			}
			once.run();
		});
	}

	CompletionStage<String> ping() {
		return this.thread.bring(this.connection.async().ping());
	}

	@Override
	public CompletionStage<List<Object>> evaluate(String script, String[] keys, String... arguments) {
		return awaitAnswer(this.connection.async().eval(script, ScriptOutputType.MULTI, keys, arguments));
	}

	@Override
	public CompletionStage<List<Object>> evaluateCached(String digest, String[] keys, String... arguments) {
		return awaitAnswer(this.connection.async().evalsha(digest, ScriptOutputType.MULTI, keys, arguments));
	}

	private CompletionStage<List<Object>> awaitAnswer(CompletionStage<List<Object>> answer) {
		this.detector.sent();
		return this.thread.bring(answer).whenComplete((ignored, failure) -> {
			this.detector.answered();
			endIfLoggedOut(failure);
		});
	}

	/** A service may leave a connection open after its token has expired. */
	private void endIfLoggedOut(@Nullable Throwable failure) {
		if (LoginResolver.isLoggedOut(failure)) {
			end("the login has expired");
		}
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void remove(String key, String field) {
		try {
			this.connection.async().hdel(key, field);
		}
		catch (RuntimeException ex) {
			ConnectionFailure.logIfUnexpected(this.failures, "removing the entry of this instance", ex);
			throw ex;
		}
	}

	@Override
	public boolean usesRollCall() {
		return this.settings.callsRoll();
	}

	@Override
	public void onEnd(Runnable callback) {
		this.onEnd = callback;
	}

	void checkAddressWith(AddressCheck check) {
		this.addressCheck = check;
	}

	@Override
	public void lookUpAgain() {
		if (this.addressCheck != null) {
			this.addressCheck.run();
		}
	}

	void send(List<Operation> operations, Consumer<BatchResult> result) {
		List<Operation> batch = List.copyOf(operations);
		send(new PendingBatch(batch, this.codec.encode(this.number, this.run, batch), result));
	}

	private void send(PendingBatch batch) {
		if (this.confirming) {
			this.waiting.add(batch);
			return;
		}
		this.confirming = this.settings.replicas() > 0;
		batch.sentAs(++this.sequence);
		batch.sentAt = this.tenure.now();
		this.detector.sent();
		// If Lettuce rejects a command, it completes the future within this call
		this.sending = true;
		try {
			RedisFuture<List<Object>> sent = this.connection.async()
				.dispatch(CommandType.EVALSHA, new NestedMultiOutput<>(StringCodec.UTF8),
						new ScriptArguments(LeaseScript.DIGEST, this.key, batch.arguments));
			if (this.settings.replicas() == 0) {
				sent.whenComplete((reply, failure) -> arrived(batch, reply, failure));
			}
			else {
				confirm(batch, sent);
			}
		}
		catch (RuntimeException ex) {
			arrived(batch, null, ex);
		}
		finally {
			this.sending = false;
		}
	}

	/**
	 * Accepts a reply only after enough replicas have confirmed its writes. Redis reads
	 * nothing more from this connection while it waits for them, so later batches are
	 * held back and sent together.
	 */
	private void confirm(PendingBatch batch, RedisFuture<List<Object>> sent) {
		int needed = this.settings.replicas();
		RedisFuture<Long> confirmed = this.connection.async()
			.waitForReplication(needed, this.settings.nodeTimeout().toMillis());
		sent.whenComplete((reply, failure) -> {
			if (failure != null) {
				arrived(batch, null, failure);
			}
			else {
				confirmed.whenComplete((replicas, problem) -> arrived(batch, reply,
						(problem == null && replicas < needed) ? new UnconfirmedException(replicas, needed) : problem));
			}
		});
	}

	private void arrived(PendingBatch batch, @Nullable Object reply, @Nullable Throwable failure) {
		try {
			concludeOnEngineThread(batch, reply, failure);
		}
		catch (Error ex) {
			// The future of the command would swallow the error
			this.thread.breakdown().report(ex);
		}
	}

	private void concludeOnEngineThread(PendingBatch batch, @Nullable Object reply, @Nullable Throwable failure) {
		ConnectionFailure.logIfUnexpected(this.failures, "running lock operations", failure);
		if (this.thread.inThread() && !this.sending) {
			this.failures.run("handling an answer", () -> conclude(batch, reply, failure));
		}
		else {
			this.thread.later(() -> conclude(batch, reply, failure));
		}
	}

	private void conclude(PendingBatch batch, @Nullable Object reply, @Nullable Throwable failure) {
		this.confirming = false;
		judge(batch, reply, failure);
		if (!this.waiting.isEmpty() && !this.confirming) {
			List<PendingBatch> together = List.copyOf(this.waiting);
			this.waiting.clear();
			if (this.ended) {
				together.forEach((each) -> each.complete(new Answer.NotSent("connection closed")));
			}
			else {
				send(together.stream().flatMap((each) -> each.operations.stream()).toList(),
						(result) -> PendingBatch.divide(together, result));
			}
		}
	}

	private void judge(PendingBatch batch, @Nullable Object reply, @Nullable Throwable failure) {
		if (failure == null || failure instanceof RedisCommandExecutionException
				|| failure instanceof UnconfirmedException) {
			this.detector.answered();
		}
		else {
			// Lettuce may have lost count of which reply belongs to which command
			end(ConnectionFailure.reason(failure));
		}
		if (failure instanceof RedisNoScriptException && !this.ended) {
			scriptMissing(batch);
		}
		else if (failure != null) {
			batch.complete(new Answer.Unanswered(ConnectionFailure.reason(failure)));
			endIfLoggedOut(failure);
			if (LoginResolver.isMoved(failure)) {
				end(ConnectionFailure.problem(failure));
			}
			else if (!this.ended && failure instanceof RedisCommandExecutionException) {
				this.log.refused(ConnectionFailure.reason(failure));
			}
		}
		else if (this.ended) {
			batch.complete(new Answer.Unanswered("connection closed"));
		}
		else {
			BatchResult result = this.codec.decode(batch.operations, reply);
			batch.complete(result);
			if (result instanceof BatchResult.Answered answered) {
				this.changes.inspect(answered.answers(), this.run);
			}
			if (!this.ended) {
				this.tenure.served(batch.sentAt);
				this.log.answered(batch.operations, result);
			}
		}
	}

	/**
	 * Handles a batch that did not run because the server's script cache was flushed. The
	 * batch may be sent again only if no other batch followed it. A later batch may have
	 * run, if another client loaded the script in between, and a release must not
	 * overtake its acquire.
	 */
	private void scriptMissing(PendingBatch batch) {
		loadScript();
		if (batch.maySendAgain(this.sequence)) {
			send(batch);
		}
		else {
			batch.complete(new Answer.Unanswered("the server did not have the script"));
		}
	}

	private void loadScript() {
		if (!this.loading) {
			this.loading = true;
			this.connection.async()
				.scriptLoad(LeaseScript.SOURCE)
				.whenComplete((digest, failure) -> this.thread.runOrQueue(() -> this.loading = false));
		}
	}

	/**
	 * Returns the run id of the server, which changes with each restart. It is known once
	 * the connection is ready.
	 */
	String run() {
		return this.run;
	}

	/**
	 * Returns whether an answer has arrived since the connection was doubted, from a
	 * server that is still the primary.
	 */
	boolean isAnswering() {
		return this.detector.hasAnswered() && !this.superseded;
	}

	/** Doubts this connection unless a missing answer arrives soon. */
	void expectAnswer() {
		this.detector.forgetAnswers();
	}

	/** Ends the connection. Pending batches are reported as unanswered. */
	void close() {
		close(CompletableFuture.completedFuture(null));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void close(CompletableFuture<?> lastRequest) {
		if (!this.ended) {
			this.ended = true;
			this.tenure.ended();
			this.detector.stop();
			if (this.onEnd != null) {
				this.onEnd.run();
			}
			lastRequest.whenComplete((answer, failure) -> LettuceConnections.close(this.connection));
		}
	}

	@Override
	public void end(String reason) {
		end(NodeProblem.unreachable(reason));
	}

	private void end(NodeProblem reason) {
		if (!this.ended) {
			close();
			this.onLost.accept(this, reason);
		}
	}

	/**
	 * Returns this connection if it can also receive messages, which requires RESP3, and
	 * otherwise {@code null}.
	 */
	@Nullable StatefulRedisPubSubConnection<String, String> forMessages() {
		return LettuceConnections.hasPushes(this.connection) ? this.connection : null;
	}

}
