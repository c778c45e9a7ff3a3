package io.quorumlock.benchmark.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.stream.DoubleStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests the order of the turns, with contestants that report given figures. */
class TurnsTests {

	private final List<String> turns = new ArrayList<>();

	@Test
	void eachEntryWarmsUpUntilItsCompilerWasQuietTwiceInARow() {
		Turns.warmUp(List.of(entry("cold", 1, 0.9, 0, 0.2, 0, 0), entry("warm", 1, 0, 0)));
		assertThat(this.turns).containsExactly("cold", "warm", "cold", "warm", "cold", "cold", "cold");
	}

	@Test
	void compilerThatStaysBusyFailsTheMeasurement() {
		Entry busy = new Entry("busy", (length) -> new Round(1, 1, 1, 1, 1, 0.5, 0));
		assertThatIllegalStateException().isThrownBy(() -> Turns.warmUp(List.of(busy)))
			.withMessageContaining("still busy for busy");
	}

	@Test
	void roundsRotateAndAreRelatedToThoseOfThePeer() {
		Standings standings = new Turns(2, Duration.ofSeconds(1))
			.measure(List.of(entry("ours", 30, 0, 0, 0, 0), entry("peer", 20, 0, 0, 0, 0)))
			.column("Rate", Round::rate)
			.ratio("Relative", "peer", Round::rate);
		assertThat(this.turns.subList(4, 8)).containsExactly("ours", "peer", "peer", "ours");
		assertThat(standings.rows().get("ours"))
			.isEqualTo(Map.of("Rate", List.of(30.0, 30.0), "Relative", List.of(1.5, 1.5)));
	}

	private Entry entry(String label, double rate, double... compilerShares) {
		PrimitiveIterator.OfDouble shares = DoubleStream.of(compilerShares).iterator();
		return new Entry(label, (length) -> {
			this.turns.add(label);
			return new Round(rate, 1, 1, 1, 1, shares.nextDouble(), 0);
		});
	}

}
