package io.quorumlock.simulation;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.WitnessNode;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.SyncableNode;
import io.quorumlock.simulation.NamedQuorum.Server;

/**
 * An instance's connection to whichever server a name leads to, as on Redis. It looks the
 * name up for each attempt to connect, and an open connection stays with its server.
 */
final class NamedConnection implements SyncableNode, WitnessNode, Weather {

	private static final long MILLI = ChangingQuorum.MILLI;

	private static final long LOOK_UP_PAUSE = 3000 * MILLI;

	private final String name;

	private final World world;

	private final SimulatedProcess client;

	private final Participation participation;

	/** Does not depend on the messages, so that two engines can be compared. */
	private final SplittableRandom pauses;

	/** Where the name leads for this instance. */
	Server address;

	/** The server of the open connection, and its process. */
	Server server;

	private RedisProcess process;

	/** The process of the latest connection, and when it last answered by its clock. */
	private RedisProcess latest;

	private long servedAtMicros;

	private SimulatedConnection open;

	private SimulatedConnection answeredOn;

	long connectedAt;

	/** When each session was opened, and when the connection last changed its process. */
	private final Map<SessionId, Long> openedAt = new HashMap<>();

	private final NavigableSet<Long> moves = new TreeSet<>();

	private long lookedUpAt;

	private long connections;

	private boolean isCut;

	boolean isDeaf;

	long latency;

	long declarations;

	long regrants;

	/** An additional delay of the next message, and how many requests are lost. */
	long nextDelay;

	int lostRequests;

	/** Runs once, right after the next connection has been announced. */
	Runnable afterConnecting = () -> {
	};

	private Departure departure;

	private boolean isLeftBehind;

	/** The instance's connections to the other nodes. */
	List<NamedConnection> others = List.of();

	private Runnable onConnected = () -> {
	};

	private final Map<String, Consumer<String>> channels = new LinkedHashMap<>();

	private final Set<Consumer<BatchResult>> pending = new LinkedHashSet<>();

	private final Map<SessionId, RedisProcess> sessions = new HashMap<>();

	NamedConnection(String name, Server address, World world, SimulatedProcess client, Participation participation) {
		this.name = name;
		this.address = address;
		this.world = world;
		this.client = client;
		this.participation = participation;
		this.pauses = new SplittableRandom((client + name).hashCode());
	}

	void connect() {
		Server found = this.address;
		if (this.isCut || found.host.isDown()) {
			connectLater();
			return;
		}
		this.server = found;
		this.process = new RedisProcess(this.name, found.run());
		this.world.note(() -> "%s connects to %s".formatted(this.client, this.process));
		if (this.latest != null && !this.latest.equals(this.process)
				&& found.node.incarnation().startedAt() < this.servedAtMicros) {
			// The rule of arrival-rules.lua for servers that have run side by side
			found.node.restart();
		}
		if (!this.process.equals(this.latest)) {
			this.moves.add(this.world.now());
		}
		this.latest = this.process;
		this.isLeftBehind = false;
		this.connectedAt = this.world.now();
		this.lookedUpAt = this.world.now();
		this.open = new SimulatedConnection(found.run(), this.world, this.client, found.host, this);
		this.open.numberAs(++this.connections);
		this.open.participate(this.participation);
		this.onConnected.run();
		this.channels.forEach(this::listen);
		Runnable once = this.afterConnecting;
		this.afterConnecting = () -> {
		};
		once.run();
	}

	private void connectLater() {
		this.client.schedule(this.pauses.nextLong(25, 500) * MILLI, this::connect);
	}

	/** Ends the open connection, which the instance notices after a while. */
	void lose(long noticedAfter) {
		SimulatedConnection lost = this.open;
		if (lost != null) {
			lost.close();
			this.world.schedule(noticedAfter, () -> this.client.deliver(() -> noticeLoss(lost)));
		}
	}

	private void noticeLoss(SimulatedConnection lost) {
		if (lost == this.open) {
			this.open = null;
			this.server = null;
			this.process = null;
			List<Consumer<BatchResult>> unanswered = List.copyOf(this.pending);
			this.pending.clear();
			unanswered.forEach((result) -> result.accept(new Answer.Unanswered("connection lost")));
			connectLater();
		}
	}

	void cut(boolean isCut) {
		this.isCut = isCut;
		if (isCut) {
			lose(this.latency);
		}
	}

	/** Returns the process on which a session was opened. */
	RedisProcess processOf(SessionId session) {
		return this.sessions.get(session);
	}

	/** Returns whether the server has answered on this connection, and is in reach. */
	boolean isRead() {
		return connected() && !this.isCut && this.answeredOn == this.open;
	}

	/** Returns whether the process has changed between a time and a session's opening. */
	boolean hasMovedBefore(SessionId session, long since) {
		Long move = this.moves.higher(since);
		return move != null && move <= this.openedAt.get(session);
	}

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		SimulatedConnection used = this.open;
		if (used == null) {
			this.client.execute(() -> result.accept(new Answer.NotSent("not connected")));
			return;
		}
		operations.stream().filter(Operation.Open.class::isInstance).forEach((open) -> {
			this.sessions.put(open.session(), this.process);
			this.openedAt.put(open.session(), this.world.now());
		});
		this.declarations += operations.stream().filter(Declaration.class::isInstance).count();
		this.regrants += operations.stream().filter(Operation.Regrant.class::isInstance).count();
		long sentAt = this.server.node.nowMicros();
		this.pending.add(result);
		used.submit(operations, (answers) -> {
			if (used == this.open && this.pending.remove(result)) {
				this.servedAtMicros = sentAt;
				this.answeredOn = used;
				result.accept(answers);
			}
		});
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
		this.channels.put(channel, messages);
		if (this.open != null) {
			listen(channel, messages);
		}
	}

	private void listen(String channel, Consumer<String> messages) {
		SimulatedConnection used = this.open;
		if (!this.isDeaf) {
			used.subscribe(channel, (text) -> {
				if (used == this.open) {
					messages.accept(text);
				}
			});
		}
	}

	@Override
	public void lookUpAgain() {
		if (this.open != null && this.world.now() - this.lookedUpAt >= LOOK_UP_PAUSE) {
			this.lookedUpAt = this.world.now();
			SimulatedConnection checked = this.open;
			// The second connection takes a few round trips
			this.client.schedule(4 * this.latency, () -> {
				if (checked == this.open) {
					followAddress();
				}
			});
		}
	}

	private void followAddress() {
		this.isLeftBehind = hasMoved()
				&& !this.departure.isAllowed(this.others.stream().anyMatch(NamedConnection::hasMoved));
		if (this.isLeftBehind) {
			this.client.schedule(10_000 * MILLI, this::lookUpAgain);
		}
		else if (hasMoved()) {
			lose(0);
		}
	}

	private boolean hasMoved() {
		return this.open != null && this.address != this.server && !this.address.host.isDown();
	}

	@Override
	public boolean isLeftBehind() {
		return this.isLeftBehind && this.open != null;
	}

	@Override
	public void leaveOnlyIf(Departure condition) {
		this.departure = condition;
	}

	@Override
	public RedisProcess process() {
		return this.process;
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public boolean connected() {
		return this.open != null;
	}

	@Override
	public void onConnected(Runnable listener) {
		this.onConnected = listener;
	}

	@Override
	public boolean usesRollCall() {
		return this.participation == Participation.TAKES_PART;
	}

	@Override
	public boolean mayLoseGrantsUnnoticed() {
		return true;
	}

	@Override
	public void watchNodeSets(BiConsumer<PeerNodeSet, List<PeerNodeSet>> listener) {
		// All instances list the same names
	}

	@Override
	public long delayNanos() {
		long delay = this.nextDelay + this.world.random().nextLong(this.latency / 2, this.latency);
		this.nextDelay = 0;
		return delay;
	}

	@Override
	public boolean loses(boolean request) {
		boolean isLost = request && this.lostRequests > 0;
		this.lostRequests -= isLost ? 1 : 0;
		return isLost;
	}

}
