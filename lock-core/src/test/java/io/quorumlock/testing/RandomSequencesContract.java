package io.quorumlock.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedSequenceNode;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node gives the same answers as the node of the simulation, or the simulation would
 * prove a fiction. To be extended for each kind of node.
 */
public abstract class RandomSequencesContract {

	private static final int STEADY = 2800;

	private static final int EXPIRING = 300;

	private static final Duration SHORT = Duration.ofMillis(RandomSequence.SHORT_MILLIS);

	private static final Duration LONG = Duration.ofHours(2);

	private static final long FIRST_SEED = Cases.seed();

	private final Map<String, Integer> answers = new TreeMap<>();

	/**
	 * A node of its own that knows nothing.
	 * @param maxClockSkew how far a token may be ahead of its clock
	 * @param fenceRetention how long it keeps the fence of a released name
	 * @return the node
	 */
	protected abstract SequenceNode fresh(Duration maxClockSkew, Duration fenceRetention);

	/**
	 * Whether the nodes keep fences for ever.
	 * @return {@code false} unless overridden
	 */
	protected boolean keepsFences() {
		return false;
	}

	/**
	 * Whether the nodes run the operations of a batch name by name. Their answers must be
	 * the same as ever, but messages about different names may come in another order, so
	 * the messages of a phase are compared without their order.
	 * @return {@code false} unless overridden
	 */
	protected boolean groupsByName() {
		return false;
	}

	/**
	 * Lets time go by on all the nodes.
	 * @param duration how much at least
	 */
	protected abstract void pass(Duration duration);

	/**
	 * How many sequences are played at the same time, and so how many nodes are in use.
	 * @return all, unless overridden
	 */
	protected int atOnce() {
		return Integer.MAX_VALUE;
	}

	/**
	 * Plays some of the sequences, for a node on which all would take too long.
	 * @param percent how many
	 */
	public final void play(int percent) {
		play(false, STEADY * percent / 100);
		play(true, EXPIRING * percent / 100);
		if (percent > 0 && percent < 100 && !this.answers.containsKey("MessageGranted")) {
			// With some seeds, a small sample has no grant to a waiter
			play(Math.min(100, 2 * percent));
		}
		assertThat(this.answers).containsKeys("Granted", "Taken", "MessageGranted");
	}

	@Test
	void sequencesAreAnsweredAlike() {
		int percent = Cases.count(10, 100);
		play(percent);
		if (percent < 100 && Collections.min(this.answers.values()) <= percent / 2) {
			// With some seeds, the sample has too few of the rarest answer
			this.answers.clear();
			percent = 100;
			play(percent);
		}
		int tooFew = percent / 2;
		assertThat(this.answers.keySet()).as("all that a node may say was said: %s", this.answers)
			.contains("Ok", "Gone", "Granted", "NoSession", "Taken", "Free", "Stale", "Ahead", "Quarantined",
					"VotingStatus", "Failed", "Saved", "NotOwner", "MessageGranted", "MessageWanted", "MessageRefused");
		assertThat(this.answers).allSatisfy((answer, count) -> assertThat(count).as(answer).isGreaterThan(tooFew));
	}

	private void play(boolean expiring, int count) {
		for (long done = 0; done < count; done += atOnce()) {
			play(expiring, LongStream.range(done, count).limit(atOnce()).mapToObj((i) -> FIRST_SEED + i).toList());
		}
	}

	private void play(boolean expiring, List<Long> seeds) {
		World world = new World(1);
		List<Pair> pairs = new ArrayList<>();
		for (long seed : seeds) {
			RandomSequence sequence = new RandomSequence(seed, expiring);
			Duration retention = (expiring && !keepsFences()) ? SHORT : LONG;
			pairs
				.add(new Pair(sequence,
						new SequencePlayer(sequence,
								new SimulatedSequenceNode(new SimulatedClock(world, 1, 0), Duration.ofHours(1),
										retention),
								groupsByName()),
						new SequencePlayer(sequence, fresh(Duration.ofHours(1), retention), groupsByName())));
		}
		int phases = pairs.get(0).sequence().phases();
		for (int phase = 0; phase < phases; phase++) {
			int now = phase;
			Duration pause = (expiring && phase > 0) ? SHORT.plusMillis(5) : Duration.ofMillis(1);
			world.runFor(pause.toNanos());
			pass(pause);
			pairs.forEach((pair) -> pair.begin(now));
			pairs.forEach((pair) -> pair.play(now));
			pairs.forEach((pair) -> pair.compare(this.answers));
		}
	}

	private record Pair(RandomSequence sequence, SequencePlayer simulated, SequencePlayer real) {

		void begin(int phase) {
			this.simulated.begin(phase);
			this.real.begin(phase);
		}

		void play(int phase) {
			this.simulated.play(phase);
			this.real.play(phase);
		}

		void compare(Map<String, Integer> counts) {
			List<String> expected = this.simulated.end();
			List<String> actual = this.real.end();
			for (int i = 0; i < Math.max(expected.size(), actual.size()); i++) {
				if (i >= expected.size() || i >= actual.size() || !expected.get(i).equals(actual.get(i))) {
					throw new AssertionError(
							"Seed " + this.sequence.seed() + (this.sequence.expiring() ? ", expiring" : "")
									+ ": the node of the simulation notes\n" + prefix(expected, i)
									+ "\nbut the node under test\n" + (i < actual.size() ? actual.get(i) : "nothing"));
				}
			}
			for (String note : expected) {
				int arrow = note.indexOf(" -> ");
				if (arrow > 0) {
					counts.merge(note.substring(arrow + 4).split("[ \\[]", 2)[0], 1, Integer::sum);
				}
			}
		}

		private static String prefix(List<String> notes, int last) {
			return notes.stream().limit(last + 1L).collect(Collectors.joining("\n"));
		}

	}

}
