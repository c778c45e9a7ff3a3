package io.quorumlock.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.SyncOperation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.simulation.NamedQuorum.Instance;
import io.quorumlock.simulation.NamedQuorum.Server;

/**
 * The moves of a name that need so many coincidences that a {@link MovingServerHistory}
 * rarely meets them. In each, a holder has won a lease with the nodes 0 and 1, and the
 * {@link MovingServerOracle} watches a rival that keeps trying to win another lease.
 */
enum MovingServerStory {

	/** The holder is cut off from the former server, but still counts its vote. */
	HOLDER_LOSES_ITS_SERVER((stage) -> {
		stage.holder.connections().get(0).cut(true);
		stage.pass(2500);
		stage.fleet.point(0, stage.votingServer());
		stage.compete(stage.fleet.start("shop"));
	}),

	/** The holder's lock manager shuts down, and the holder goes on working. */
	HOLDER_OUTLASTS_ITS_SHUTDOWN((stage) -> {
		stage.fleet.stop(stage.holder);
		stage.pass(100);
		stage.fleet.point(0, stage.votingServer());
		stage.compete(stage.fleet.start("shop"));
	}),

	/** The holder follows last, and freezes before it has registered its lease. */
	HOLDER_FREEZES_ON_ARRIVAL((stage) -> {
		Server next = stage.votingServer();
		stage.fleet.addresses.set(0, next);
		stage.fleet.start("shop");
		Instance rival = stage.fleet.start("shop");
		stage.compete(rival);
		stage.pass(4000);
		// After a roll call, a node grants locks only if the quorum needs it
		rival.connections().get(2).cut(true);
		NamedConnection moving = stage.holder.connections().get(0);
		moving.afterConnecting = () -> stage.world.schedule(1, stage.holder.process()::pause);
		moving.address = next;
	}),

	/**
	 * The holder freezes between its renewals on different nodes, and the rival reads
	 * only one witness. This is played at eight moments within one round of renewals.
	 */
	HOLDER_FREEZES_BETWEEN_RENEWALS((first) -> {
		for (int moment = 0; moment < 8; moment++) {
			Stage stage = (moment == 0) ? first : Stage.withHolder(first.variant);
			stage.pass(30_000 + 250 * moment);
			stage.holder.process().pause();
			stage.fleet.addresses.set(0, stage.votingServer());
			Instance rival = stage.fleet.start("billing");
			rival.connections().get(1).cut(true);
			stage.compete(rival);
			stage.pass(8000);
		}
	}),

	/**
	 * The holder reaches a new server just before its lease ends, and a rival that gets
	 * no messages wants the same lock. The rival declares at eight different moments.
	 */
	HOLDER_MOVES_AT_THE_LAST_MOMENT((first) -> {
		first.compete(first.holder);
		for (int moment = 0; moment < 8; moment++) {
			Stage stage = new Stage(first.variant, true);
			stage.pass(8000);
			Lease lease = stage.hold("other");
			stage.pass(250 * moment);
			stage.compete(stage.fleet.start("shop"));
			stage.holder.connections().get(1).cut(true);
			stage.pass(7000);
			NamedConnection moving = stage.holder.connections().get(0);
			moving.cut(true);
			while (lease.remaining().toMillis() > 500) {
				stage.pass(10);
			}
			moving.address = stage.fleet.newServer();
			moving.cut(false);
			moving.lose(0);
			stage.pass(5000);
		}
	}),

	/** The rival has its sessions, and the declarations of its new server get lost. */
	DECLARATION_IS_LOST((stage) -> {
		Instance rival = stage.fleet.start("shop");
		stage.compete(rival);
		stage.pass(1000);
		NamedConnection moving = rival.connections().get(0);
		moving.cut(true);
		stage.pass(7000);
		moving.address = stage.votingServer();
		moving.afterConnecting = () -> rival.connections().subList(1, 3).forEach((each) -> each.lostRequests = 1);
		moving.cut(false);
	}),

	/** Only one witness knows the holder, and it answers the rival late. */
	ONLY_WITNESS_IS_SLOW((stage) -> {
		stage.holder.connections().get(2).cut(true);
		stage.pass(7000);
		stage.fleet.addresses.set(0, stage.votingServer());
		// With a mark, the rival would wait for the witness, as the new server lacks data
		stage.fleet.addresses
			.forEach((server) -> server.node.run(List.of(new SyncOperation.WriteRecord("shop", "")), 1));
		Instance rival = stage.fleet.start("shop");
		stage.pass(1000);
		stage.compete(rival);
		for (int i = 0; i < 5; i++) {
			rival.connections().get(1).nextDelay = 1500 * ChangingQuorum.MILLI;
			stage.pass(2000);
		}
	}),

	/** A declaration from before the holder's move arrives after those that follow it. */
	DECLARATION_IS_OVERTAKEN((stage) -> {
		NamedConnection witness = stage.holder.connections().get(1);
		stage.holder.connections().get(2).cut(true);
		stage.pass(7000);
		witness.nextDelay = 12_000 * ChangingQuorum.MILLI;
		while (witness.nextDelay > 0) {
			stage.pass(1);
		}
		witness.lose(0);
		stage.holder.connections().get(0).address = stage.votingServer();
		stage.holder.connections().get(0).lose(0);
		stage.pass(11_000);
		stage.hold("later");
		stage.holder.process().pause();
		stage.pass(1000);
		stage.compete(stage.fleet.start("shop"));
	});

	private final Consumer<Stage> steps;

	MovingServerStory(Consumer<Stage> steps) {
		this.steps = steps;
	}

	/** Plays the story, and returns the number of grants. */
	long play(MovingServerHistories variant) {
		Stage stage = Stage.withHolder(variant);
		this.steps.accept(stage);
		stage.pass(15_000);
		return stage.oracle.grants;
	}

	private static final class Stage {

		final World world = new World(1);

		final NamedQuorum fleet;

		final MovingServerOracle oracle;

		final Instance holder;

		final MovingServerHistories variant;

		Stage(MovingServerHistories variant, boolean isDeaf) {
			this.variant = variant;
			this.fleet = new NamedQuorum(this.world, variant, Duration.ofSeconds(6));
			this.oracle = new MovingServerOracle(this.fleet);
			this.fleet.isDeaf = isDeaf;
			this.fleet.addNodes(3);
			this.holder = start();
		}

		static Stage withHolder(MovingServerHistories variant) {
			Stage stage = new Stage(variant, false);
			stage.pass(8000);
			stage.hold("held");
			return stage;
		}

		/** Starts an instance for which the last node is the slowest. */
		private Instance start() {
			Instance instance = this.fleet.start("shop");
			instance.connections().forEach((each) -> each.latency = ChangingQuorum.MILLI);
			instance.connections().get(2).latency = 8 * ChangingQuorum.MILLI;
			return instance;
		}

		Server votingServer() {
			Server server = this.fleet.newServer();
			server.node.letVote();
			return server;
		}

		Lease hold(String name) {
			AtomicReference<Lease> held = new AtomicReference<>();
			this.holder.engine().acquire(LeaseRequest.of(name), Duration.ZERO, (result) -> {
				held.set(((AcquireResult.Acquired) result).lease());
				this.oracle.granted(this.holder, held.get());
			});
			pass(100);
			return held.get();
		}

		void compete(Instance rival) {
			rival.connections().get(0).latency = ChangingQuorum.MILLI / 10;
			rival.process().schedule(50 * ChangingQuorum.MILLI, () -> {
				rival.engine().acquire(LeaseRequest.of("other"), Duration.ZERO, (result) -> {
					if (result instanceof AcquireResult.Acquired acquired) {
						this.oracle.granted(rival, acquired.lease());
						acquired.lease().release();
					}
				});
				compete(rival);
			});
		}

		void pass(long millis) {
			this.world.runFor(millis * ChangingQuorum.MILLI);
		}

	}

}
