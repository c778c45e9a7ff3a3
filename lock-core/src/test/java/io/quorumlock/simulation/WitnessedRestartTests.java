package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.link.ServerMutant;
import io.quorumlock.simulation.NamedQuorum.Instance;
import io.quorumlock.simulation.NamedQuorum.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares an ordinary loss of a node with the same loss on an engine that declares
 * nothing, as the releases do. All times have their default values.
 */
class WitnessedRestartTests {

	private static final long MILLI = ChangingQuorum.MILLI;

	private static final long SECOND = ChangingQuorum.SECOND;

	/** The two runs draw different latencies, which add up over a few round trips. */
	private static final long TOLERANCE = 150 * MILLI;

	static Stream<Story> stories() {
		return Stream.of(Loss.values())
			.flatMap((loss) -> Stream.of(Beside.values())
				.flatMap((beside) -> Stream.of(Participation.TAKES_PART, Participation.SWITCHED_OFF)
					.map((participation) -> new Story(loss, beside, participation))));
	}

	@ParameterizedTest
	@MethodSource("stories")
	void lossIsNoWorseThanInTheReleases(Story story) {
		assertThat(harm(story, new MovingServerHistories())).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.link.ServerMutant#slow")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(ServerMutant mutant) {
		assertThat(stories().anyMatch((story) -> !harm(story, mutant).isEmpty())).isTrue();
	}

	private static List<String> harm(Story story, MovingServerHistories variant) {
		Outcome released = new Run(story, ServerMutant.RELEASED).outcome();
		Outcome present = new Run(story, variant).outcome();
		List<String> harm = new ArrayList<>();
		if (present.withoutVote() > released.withoutVote() + TOLERANCE) {
			harm.add("The node does not vote for %d ms instead of %d".formatted(present.withoutVote() / MILLI,
					released.withoutVote() / MILLI));
		}
		if (released.hasState() && !present.hasState()) {
			harm.add("The node votes without the saved state");
		}
		if (released.keepsLease() && !present.keepsLease()) {
			harm.add("A lease is lost");
		}
		return harm;
	}

	enum Loss {

		RESTART, EMPTY_RESTART, FLUSH, FAILOVER

	}

	/** What happens to another instance just before, or to another node just after. */
	enum Beside {

		NOTHING, KILL, SHORT_FREEZE, LONG_FREEZE, SHUTDOWN, KILL_AND_DEAD_WITNESS, RESTORED_WITNESS

	}

	record Story(Loss loss, Beside beside, Participation participation) {
	}

	/**
	 * What two instances that keep running have seen.
	 *
	 * @param withoutVote for how long one of them did not count the node
	 * @param hasState whether the node had the saved state when it voted again
	 */
	private record Outcome(long withoutVote, boolean hasState, boolean keepsLease) {
	}

	private static final class Run {

		private final World world = new World(1);

		private final Story story;

		private final NamedQuorum fleet;

		private final List<Instance> survivors = new ArrayList<>();

		Run(Story story, MovingServerHistories variant) {
			this.story = story;
			this.fleet = new NamedQuorum(this.world, variant, Duration.ofSeconds(30));
			this.fleet.participation = story.participation();
		}

		Outcome outcome() {
			this.fleet.addNodes(3);
			Stream.generate(() -> this.fleet.start("shop")).limit(2).forEach(this.survivors::add);
			Instance third = this.fleet.start("shop");
			this.world.runFor(40 * SECOND);
			acquire(third, "other");
			Lease lease = acquire(this.survivors.get(0), "held");
			lease.checkpoint("key").saveAsync("value", Duration.ofDays(1));
			this.world.runFor(21 * SECOND);
			Server witness = this.fleet.addresses.get(1);
			Runnable backup = witness.node.snapshot();
			disturb(third);
			lose(this.fleet.addresses.get(0));
			this.world.runFor(600 * MILLI);
			if (this.story.beside() == Beside.KILL_AND_DEAD_WITNESS) {
				this.fleet.crash(witness, MILLI);
			}
			long withoutVote = timeWhile(() -> !allCount());
			boolean hasState = !this.fleet.addresses.get(0).node.value("key/shop/held").saved().value().isEmpty();
			if (this.story.beside() == Beside.RESTORED_WITNESS) {
				this.fleet.kill(third);
				this.fleet.crash(witness, MILLI);
				backup.run();
				witness.restart(true);
			}
			for (int i = 0; i < 400; i++) {
				this.world.runFor(100 * MILLI);
				withoutVote += timeWhile(() -> !allCount());
			}
			return new Outcome(withoutVote, hasState, lease.isHeld());
		}

		private void disturb(Instance instance) {
			switch (this.story.beside()) {
				case KILL, KILL_AND_DEAD_WITNESS -> this.fleet.kill(instance);
				case SHORT_FREEZE -> freeze(instance, 3100 * MILLI);
				case LONG_FREEZE -> freeze(instance, 50 * SECOND);
				case SHUTDOWN -> {
					instance.engine().monitor().leases().forEach(Lease::release);
					this.fleet.stop(instance);
					this.world.runFor(2 * SECOND);
				}
				default -> {
				}
			}
		}

		private void freeze(Instance instance, long nanos) {
			instance.process().pause();
			this.world.schedule(nanos, instance.process()::resume);
		}

		private void lose(Server server) {
			if (this.story.loss() == Loss.FLUSH) {
				server.node.wipe();
				this.survivors.forEach((instance) -> instance.engine().monitor().probe((health) -> {
				}));
				return;
			}
			this.fleet.crash(server, MILLI);
			if (this.story.loss() == Loss.FAILOVER) {
				this.fleet.point(0, this.fleet.newServer());
			}
			else {
				server.restart(this.story.loss() == Loss.RESTART);
			}
		}

		private boolean allCount() {
			return this.survivors.stream().allMatch((instance) -> instance.counts(0));
		}

		private long timeWhile(BooleanSupplier condition) {
			long begun = this.world.now();
			while (condition.getAsBoolean() && this.world.now() - begun < 100 * SECOND) {
				this.world.runFor(10 * MILLI);
			}
			return this.world.now() - begun;
		}

		private Lease acquire(Instance instance, String name) {
			List<AcquireResult> results = new ArrayList<>();
			instance.engine().acquire(LeaseRequest.of(name), Duration.ZERO, results::add);
			this.world.runFor(SECOND);
			return ((AcquireResult.Acquired) results.get(0)).lease();
		}

	}

}
