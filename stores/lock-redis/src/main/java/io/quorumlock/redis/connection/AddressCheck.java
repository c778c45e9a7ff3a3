package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.lettuce.core.RedisClient;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.node.WitnessNode.Departure;
import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Lets a node follow its address to another server, if the engine allows that. An open
 * connection stays with its server, so this class asks through a second connection which
 * server is behind the address now. That also works behind a proxy. Used on the engine's
 * thread only.
 */
final class AddressCheck {

	/** The shortest time between two checks, and between connecting and a check. */
	private static final Duration PAUSE = Duration.ofSeconds(3);

	/**
	 * The checks after a change of the server. The address may have come from an outdated
	 * cache, and if it did on all instances, they have no rival to tell them.
	 */
	private static final int FOLLOW_UPS = 12;

	private static final Duration FOLLOW_UP_PAUSE = Duration.ofSeconds(10);

	private final RedisNodeSettings settings;

	private final LoginResolver login;

	private final RedisClient client;

	private final Timers thread;

	private final Supplier<List<AddressCheck>> listed;

	private final Consumer<NodeConnection> leave;

	private volatile Departure departure = (haveOthersMoved) -> false;

	private @Nullable NodeConnection connection;

	private boolean isPaused;

	private boolean isChecking;

	private boolean isLeftBehind;

	private Timers.@Nullable Timer followUp;

	/**
	 * Creates the check of one node.
	 * @param listed supplies the checks of the other nodes of the quorum
	 * @param leave replaces a connection whose address has moved
	 */
	AddressCheck(RedisNodeSettings settings, LoginResolver login, RedisClient client, Timers thread,
			Supplier<List<AddressCheck>> listed, Consumer<NodeConnection> leave) {
		this.settings = settings;
		this.leave = leave;
		this.login = login;
		this.client = client;
		this.thread = thread;
		this.listed = listed;
	}

	/** Begins to watch a connection to an independent server. */
	void watch(NodeConnection next, boolean isAnotherServer) {
		stop();
		this.connection = next;
		next.checkAddressWith(this);
		pause();
		if (isAnotherServer) {
			followUp(FOLLOW_UPS);
		}
	}

	/** Stops watching the connection. */
	void stop() {
		this.connection = null;
		this.isLeftBehind = false;
		if (this.followUp != null) {
			this.followUp.cancel();
			this.followUp = null;
		}
	}

	private void followUp(int left) {
		this.followUp = (left == 0) ? null : this.thread.schedule(FOLLOW_UP_PAUSE.toNanos(), () -> {
			followUp(left - 1);
			run();
		});
	}

	private void pause() {
		if (!this.isPaused) {
			this.isPaused = true;
			this.thread.schedule(PAUSE.toNanos(), () -> this.isPaused = false);
		}
	}

	void leaveOnlyIf(Departure condition) {
		this.departure = condition;
	}

	/** Checks the address, unless that has just been done. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void run() {
		NodeConnection current = this.connection;
		if (current == null || this.isPaused || this.isChecking) {
			return;
		}
		this.isChecking = true;
		findServer().thenCompose((own) -> own.isAnother() ? findOthers().thenApply((others) -> decide(own, others))
				: CompletableFuture.completedFuture(Decision.UNMOVED))
			.whenComplete((decision, failure) -> {
				this.isChecking = false;
				pause();
				if (current == this.connection) {
					apply(decision, current);
				}
			});
	}

	private Decision decide(Finding own, List<Finding> others) {
		// If two nodes have exchanged their servers, neither has moved
		List<String> listed = Stream.concat(Stream.of(own), others.stream()).map(Finding::run).toList();
		Predicate<Finding> hasMoved = (each) -> each.isAnother() && !listed.contains(each.connectedTo());
		if (!hasMoved.test(own)) {
			return Decision.UNMOVED;
		}
		return (isFit(own.server()) && this.departure.isAllowed(others.stream().anyMatch(hasMoved))) ? Decision.FOLLOW
				: Decision.STAY;
	}

	private boolean isFit(ServerInfo server) {
		try {
			server.requireFit(this.settings);
			return true;
		}
		catch (UnfitServerException ex) {
			return false;
		}
	}

	private void apply(Decision decision, NodeConnection current) {
		this.isLeftBehind = decision == Decision.STAY;
		if (decision == Decision.FOLLOW) {
			this.leave.accept(current);
		}
		else if (this.isLeftBehind && this.followUp == null) {
			// The address may be corrected, or the obstacle may pass
			followUp(FOLLOW_UPS);
		}
	}

	boolean isLeftBehind() {
		return this.isLeftBehind;
	}

	private CompletionStage<List<Finding>> findOthers() {
		CompletionStage<List<Finding>> all = CompletableFuture.completedFuture(List.of());
		for (AddressCheck other : this.listed.get()) {
			all = all.thenCombine(other.findServer(),
					(before, found) -> Stream.concat(before.stream(), Stream.of(found)).toList());
		}
		return all;
	}

	private CompletionStage<Finding> findServer() {
		String connectedTo = (this.connection != null) ? this.connection.run() : "";
		return CompletableFuture.completedFuture(this.login)
			.thenCompose((resolver) -> resolver.prepareListed(this.client))
			.thenCompose((uri) -> this.thread.bring(this.client.connectPubSubAsync(StringCodec.UTF8, uri)))
			.thenCompose(this::askForInfo)
			.exceptionally((failure) -> "")
			.thenApply((info) -> new Finding(connectedTo, ServerInfo.parse(info)));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private CompletionStage<String> askForInfo(StatefulRedisPubSubConnection<String, String> opened) {
		Timers.Timer timeout = this.thread.schedule(this.login.limit().toNanos(),
				() -> LettuceConnections.close(opened));
		return this.thread.bring(opened.async().info()).whenComplete((info, failure) -> {
			timeout.cancel();
			LettuceConnections.close(opened);
		});
	}

	private enum Decision {

		UNMOVED, STAY, FOLLOW

	}

	/**
	 * What is behind the address of a node.
	 *
	 * @param connectedTo the run id of the node's server, or an empty string
	 * @param server has no values if nothing has answered
	 */
	private record Finding(String connectedTo, ServerInfo server) {

		String run() {
			return this.server.values().getOrDefault("run_id", "");
		}

		boolean isAnother() {
			return !run().isEmpty() && !this.connectedTo.isEmpty() && !run().equals(this.connectedTo);
		}

	}

}
