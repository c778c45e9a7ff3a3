package io.quorumlock.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Mailbox;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.link.LinkSettings;

/**
 * The connection of one client to one node. Messages are delayed in both directions, and
 * may be lost, but keep their order.
 */
public class SimulatedConnection implements LeaseNode {

	private static final long RESUBSCRIBE_NANOS = 100_000_000;

	private final String name;

	private final World world;

	private final SimulatedProcess client;

	private final SimulatedHost host;

	private final Weather weather;

	private final Map<String, Consumer<String>> channels = new HashMap<>();

	private long connection = 1;

	/** Batches that the node runs one after the other. */
	private Queue<Runnable> arrived = new ArrayDeque<>();

	private Runnable onConnected = () -> {
	};

	private int capacity = LeaseNode.super.capacity();

	private int maxBatch = Integer.MAX_VALUE;

	private Participation participation = Participation.SWITCHED_OFF;

	private boolean isChecked;

	boolean hidesFailovers;

	private boolean subscribed;

	private long subscription;

	private boolean cut;

	private boolean refused;

	private boolean hangs;

	private int newConnectionsTried;

	private boolean isClosed;

	private Runnable onReconnectFailed = () -> {
	};

	private boolean deaf;

	private Mailbox mailbox;

	private boolean channelsRefused;

	private boolean hasAnsweredADuplicateDifferently;

	private long lastArrival;

	private long lastReply;

	private long lastMessage;

	/**
	 * A connection.
	 * @param name the name of the node
	 * @param world the world it is in
	 * @param client the process on this side
	 * @param host the node on the other
	 * @param weather what happens to messages
	 */
	public SimulatedConnection(String name, World world, SimulatedProcess client, SimulatedHost host, Weather weather) {
		this.name = name;
		this.world = world;
		this.client = client;
		this.host = host;
		this.weather = weather;
	}

	/** Returns the kind of connection that suits the host's node. */
	static SimulatedConnection of(String name, World world, SimulatedProcess client, SimulatedHost host,
			Weather weather) {
		return (host.node() instanceof SimulatedRedisNode)
				? new SimulatedRedisConnection(name, world, client, host, weather)
				: new SimulatedConnection(name, world, client, host, weather);
	}

	/**
	 * Cuts the connection, or restores it.
	 * @param cut whether all messages are lost
	 */
	public void cut(boolean cut) {
		this.cut = cut;
	}

	/** Limits how many operations the engine keeps under way. */
	public void limit(int operations) {
		this.capacity = operations;
	}

	@Override
	public int capacity() {
		return this.capacity;
	}

	/** Limits how many operations the engine sends in one batch. */
	void limitBatches(int operations) {
		this.maxBatch = operations;
	}

	/** Returns the settings of the link to this connection, with its limit on batches. */
	public LinkSettings settings(LinkSettings usual) {
		return new LinkSettings(usual.minTimeout(), usual.timeout(), usual.storeTimeout(),
				Math.min(usual.maxBatch(), this.maxBatch), usual.breakerCalls(), usual.breakerWait());
	}

	/** Sets what this connection knows about the roll call, before it is used. */
	public void participate(Participation how) {
		this.participation = how;
	}

	/**
	 * Lets the engine check its votes here, as on Redis. Call this before the first use.
	 */
	final void checkVotes() {
		this.isChecked = true;
	}

	@Override
	public boolean mayLoseGrantsUnnoticed() {
		return this.isChecked;
	}

	@Override
	public boolean hidesFailovers() {
		return this.hidesFailovers;
	}

	@Override
	public boolean usesRollCall() {
		return this.participation == Participation.TAKES_PART;
	}

	/** From now on, all published messages are lost on this connection. */
	public void deafen() {
		this.deaf = true;
	}

	/** From now on, the node refuses subscriptions, and so knows that nobody listens. */
	void refuseChannels() {
		this.deaf = true;
		this.channelsRefused = true;
	}

	/** Gives this connection a mailbox, before it is used. */
	void use(Mailbox given) {
		this.mailbox = given;
	}

	@Override
	public Optional<Mailbox> mailbox() {
		return Optional.ofNullable(this.mailbox);
	}

	public void hearAgain() {
		this.deaf = false;
	}

	@Override
	public String name() {
		return this.name;
	}

	/**
	 * Starts again, as after a reset: earlier messages may still arrive, after later
	 * ones.
	 */
	public void reconnect() {
		this.refused = false;
		this.hangs = false;
		this.connection++;
		this.arrived = new ArrayDeque<>();
		this.lastArrival = 0;
		this.lastReply = 0;
		this.client.run(this.onConnected);
		subscribeAgain();
	}

	/** Sets the number of this connection, before it is used. */
	final void numberAs(long number) {
		this.connection = number;
	}

	/** Ends the connection for good. Requests that are under way still arrive. */
	final void close() {
		this.isClosed = true;
		this.cut = true;
		this.connection++;
		this.subscription++;
		this.channels.clear();
		this.host.detach(this);
	}

	/** Loses the connection, and fails to restore it until {@link #reconnect()}. */
	public void refuse() {
		this.refused = true;
		this.client.run(this.onReconnectFailed);
	}

	/**
	 * Makes the node reachable after {@link #refuse()}, while the attempt to connect that
	 * is under way hangs.
	 */
	void hang() {
		this.hangs = true;
	}

	@Override
	public void tryNewConnection() {
		this.newConnectionsTried++;
		if (this.hangs) {
			this.world.schedule(this.weather.delayNanos(), this::reconnect);
		}
	}

	int newConnectionsTried() {
		return this.newConnectionsTried;
	}

	@Override
	public boolean connected() {
		return !this.refused;
	}

	@Override
	public void onReconnectFailed(Runnable listener) {
		this.onReconnectFailed = listener;
	}

	@Override
	public void onConnected(Runnable listener) {
		this.onConnected = listener;
		this.host.attach(this);
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
		if (this.isClosed) {
			return;
		}
		this.channels.put(channel, messages);
		if (this.channels.size() == 1) {
			this.host.attach(this);
			this.host.node().subscribe(this::listens, this::announced);
			subscribeAgain();
		}
	}

	/**
	 * Subscribes again, as the node has lost its subscriptions. Without subscriptions,
	 * this must not use random numbers either.
	 */
	void subscribeAgain() {
		if (this.channels.isEmpty()) {
			return;
		}
		this.subscribed = false;
		this.lastMessage = 0;
		long number = ++this.subscription;
		if (this.cut || this.weather.loses(true)) {
			note("lost on the way to %s from %s: %s", "subscribe");
			this.world.schedule(RESUBSCRIBE_NANOS, () -> retry(number));
			return;
		}
		this.world.schedule(this.weather.delayNanos(), () -> this.host.receive(() -> {
			this.subscribed |= number == this.subscription;
		}));
	}

	private void retry(long number) {
		if (number == this.subscription && !this.client.isDead()) {
			subscribeAgain();
		}
	}

	/**
	 * Whether the node has a connection to a listening process; a dead one has none.
	 */
	private boolean listens(String channel) {
		return this.subscribed && !this.channelsRefused && this.channels.containsKey(channel) && !this.client.isDead();
	}

	private void announced(String channel, String text) {
		if (this.cut || this.deaf || this.weather.loses(false)) {
			note("lost from %s to %s: %s", text);
			return;
		}
		note("%s tells %s: %s", text);
		Consumer<String> messages = this.channels.get(channel);
		long number = this.subscription;
		this.lastMessage = Math.max(this.lastMessage, this.world.now() + this.weather.delayNanos());
		this.world.schedule(this.lastMessage - this.world.now(), () -> {
			if (number == this.subscription) {
				this.client.deliver(() -> messages.accept(text));
			}
		});
	}

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		if (this.refused) {
			this.client.execute(() -> result.accept(new Answer.NotSent("not connected")));
			return;
		}
		List<Operation> sent = List.copyOf(operations);
		long number = this.connection;
		if (this.cut || this.weather.loses(true)) {
			note("lost on the way to %s from %s: %s", operations);
			return;
		}
		this.lastArrival = Math.max(this.lastArrival, this.world.now() + this.weather.delayNanos());
		int copies = this.weather.duplicates() ? 2 : 1;
		List<Answer> firstAnswers = new ArrayList<>();
		for (int copy = 0; copy < copies; copy++) {
			this.world.schedule(this.lastArrival - this.world.now(),
					() -> this.host.receive(() -> arrive(sent, number, firstAnswers, result)));
		}
	}

	/** Returns whether a request and its duplicate have had different kinds of answer. */
	boolean hasAnsweredADuplicateDifferently() {
		return this.hasAnsweredADuplicateDifferently;
	}

	private void compare(List<Answer> firstAnswers, List<Answer> answers) {
		for (int i = 0; i < firstAnswers.size(); i++) {
			this.hasAnsweredADuplicateDifferently |= answers.get(i).getClass() != firstAnswers.get(i).getClass();
		}
	}

	private void arrive(List<Operation> operations, long number, List<Answer> firstAnswers,
			Consumer<BatchResult> result) {
		// What an earlier connection has sent does not wait for the present one
		Queue<Runnable> batches = (number == this.connection) ? this.arrived : new ArrayDeque<>();
		batches.add(() -> {
			note("%s runs for %s: %s", operations);
			this.host.node().calledBy(this.participation);
			this.host.node().client = this.client;
			this.host.node().run(operations, number, (step) -> roundTrip(step, batches), (answers) -> {
				compare(firstAnswers, answers);
				if (firstAnswers.isEmpty()) {
					firstAnswers.addAll(answers);
				}
				answer(answers, number, result);
				runNext(batches);
			});
		});
		if (batches.size() == 1) {
			batches.element().run();
		}
	}

	private static void runNext(Queue<Runnable> batches) {
		batches.remove();
		if (!batches.isEmpty()) {
			batches.element().run();
		}
	}

	/**
	 * The client sees the outcome of one step before it sends the next one. If that is
	 * lost, so is the rest of the batch.
	 */
	private void roundTrip(Runnable step, Queue<Runnable> batches) {
		if (this.cut || this.weather.loses(true)) {
			this.world.schedule(0, () -> runNext(batches));
			return;
		}
		this.world.schedule(this.weather.delayNanos(), () -> this.client
			.deliver(() -> this.world.schedule(this.weather.delayNanos(), () -> this.host.receive(() -> {
				this.host.node().calledBy(this.participation);
				step.run();
			}))));
	}

	private void answer(List<Answer> answers, long number, Consumer<BatchResult> result) {
		if (number != this.connection || this.weather.loses(false)) {
			note("lost from %s to %s: %s", answers);
			return;
		}
		note("%s answers %s: %s", answers);
		this.lastReply = Math.max(this.lastReply, this.world.now() + this.weather.delayNanos());
		this.world.schedule(this.lastReply - this.world.now(),
				() -> this.client.deliver(() -> result.accept(new BatchResult.Answered(answers))));
	}

	private void note(String format, Object message) {
		if (this.world.isTraced()) {
			this.world.note(() -> String.format(format, this.name, this.client, message));
		}
	}

}
