package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.settings.QuorumSettings;

/** An instance in a {@link RollCallHistory}, which holds one lock most of the time. */
final class Attendant {

	private static final long MILLI = 1_000_000;

	private final SimulatedProcess process;

	private final SplittableRandom random;

	private final List<SimulatedConnection> connections = new ArrayList<>();

	private final List<Line> lines = new ArrayList<>();

	private final LockEngine engine;

	private final Participation participation;

	private final int names;

	private List<HeldRecord> held = List.of();

	Attendant(World world, SimulatedProcess process, List<SimulatedHost> hosts, Variant variant, Plan plan,
			Participation participation, Duration guard) {
		this.process = process;
		this.random = world.random().split();
		this.participation = participation;
		this.names = plan.names();
		for (SimulatedHost host : hosts) {
			Line line = new Line();
			SimulatedConnection connection = new SimulatedConnection("node-" + this.lines.size(), world, process, host,
					line);
			connection.participate(participation);
			if (plan.has(Fault.DEAFNESS) && this.random.nextBoolean()) {
				connection.deafen();
			}
			this.lines.add(line);
			this.connections.add(connection);
		}
		QuorumSettings settings = new QuorumSettings("sim", process.toString(), QuorumSettings.majority(hosts.size()),
				guard, Duration.ZERO, null, Duration.ofMillis(50), variant.drift(), variant.retry(), guard);
		this.engine = variant.engine(this.connections, settings.withStoreTimeout(plan.storeTimeout()), process);
	}

	SimulatedProcess process() {
		return this.process;
	}

	LockEngine engine() {
		return this.engine;
	}

	boolean isActive() {
		return this.process.isActive();
	}

	boolean takesPart() {
		return this.participation == Participation.TAKES_PART;
	}

	/** Returns whether this instance holds a lock, and would without a renewal. */
	boolean holdsLongerThan(long nanos) {
		return !this.held.isEmpty() && this.held.get(0).isHeld()
				&& EngineAccess.deadline(this.held.get(0).lease()).nanos() - this.process.clock().nanos() > nanos;
	}

	void work(Oracle oracle) {
		this.process.schedule(this.random.nextLong((this.random.nextBoolean() ? 5 : 800) * MILLI), () -> {
			LeaseRequest request = LeaseRequest.of("name", "" + this.random.nextInt(this.names));
			long highest = oracle.highestToken(this.engine.settings().fullNames(request.lock()));
			this.engine.acquire(request, Duration.ZERO, (result) -> {
				if (result instanceof AcquireResult.Acquired acquired) {
					hold(oracle, acquired.lease(), highest);
				}
				else if (!(result instanceof AcquireResult.Closed)) {
					work(oracle);
				}
			});
		});
	}

	private void hold(Oracle oracle, Lease lease, long highest) {
		List<HeldRecord> records = oracle.granted(lease, this.process, highest);
		this.held = records;
		this.process.schedule(this.random.nextLong((this.random.nextBoolean() ? 500 : 5000) * MILLI), () -> {
			oracle.write(records.get(0), records.get(0).token());
			oracle.release(lease, this.process, records);
			work(oracle);
		});
	}

	/**
	 * Begins a fault of this instance, or of its connection to a node.
	 * @param nanos the size of the fault, if it has one
	 * @return a task that ends the fault
	 */
	Runnable suffer(Fault fault, int node, long nanos) {
		SimulatedConnection connection = this.connections.get(node);
		Line line = this.lines.get(node);
		switch (fault) {
			case CUT, ONE_WAY_CUT -> {
				line.losesRequests = fault == Fault.CUT || this.random.nextBoolean();
				line.losesAnswers = fault == Fault.CUT || !line.losesRequests;
				return line::repair;
			}
			case DELAY -> line.delay(this.random.nextInt(1, 4), nanos, connection);
			case RESET -> connection.reconnect();
			case DEAFNESS -> {
				connection.deafen();
				return connection::hearAgain;
			}
			case PAUSE -> {
				this.process.pause();
				return this.process::resume;
			}
			case KILL -> this.process.kill();
			case CLOSE -> {
				this.process.run(() -> this.engine.close(Duration.ofMillis(this.random.nextInt(3) * 100L)));
				this.process.retire();
			}
			case CLIENT_STEP -> {
				long micros = (this.random.nextBoolean() ? nanos : -nanos) / 1000;
				this.process.clock().step(micros);
				return () -> this.process.clock().step(-micros);
			}
			default -> {
				// Faults of clocks and settings last for the whole history
			}
		}
		return () -> {
		};
	}

	/** The network between this instance and one node. */
	private final class Line implements Weather {

		private boolean losesRequests;

		private boolean losesAnswers;

		private int untilSlow;

		private long slowNanos;

		private Runnable afterSlow = this::repair;

		/**
		 * Delays one of the next messages. Often the connection is then replaced, so that
		 * later messages overtake it.
		 */
		void delay(int messages, long nanos, SimulatedConnection connection) {
			this.untilSlow = messages;
			this.slowNanos = nanos;
			boolean isReplaced = Attendant.this.random.nextBoolean();
			this.afterSlow = () -> Attendant.this.process.schedule(MILLI, isReplaced ? connection::reconnect : () -> {
			});
		}

		void repair() {
			this.losesRequests = false;
			this.losesAnswers = false;
		}

		@Override
		public long delayNanos() {
			if (this.untilSlow > 0 && --this.untilSlow == 0) {
				this.afterSlow.run();
				return this.slowNanos;
			}
			return Attendant.this.random.nextLong(MILLI / 10, 2 * MILLI);
		}

		@Override
		public boolean loses(boolean request) {
			return request ? this.losesRequests : this.losesAnswers;
		}

	}

}
