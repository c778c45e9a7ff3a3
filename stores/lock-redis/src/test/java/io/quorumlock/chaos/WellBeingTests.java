package io.quorumlock.chaos;

import io.quorumlock.chaos.WellBeing.Illness;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class WellBeingTests {

	private long now = 100;

	private final WellBeing cluster = new WellBeing(3, () -> this.now);

	@Test
	void isAlwaysHealthyWithoutFaults() {
		assertThat(this.cluster.longestWellNanos(10, 30)).isEqualTo(20);
	}

	@Test
	void isHealthyWhileOnlyAMinorityIsDown() {
		this.cluster.recovers(this.cluster.falls(0), 10);
		this.now = 120;
		this.cluster.falls(1);
		assertThat(this.cluster.longestWellNanos(90, 150)).isEqualTo(60);
	}

	@Test
	void isUnhealthyWhileAMajorityIsDown() {
		Illness first = this.cluster.falls(0);
		this.cluster.falls(1);
		this.cluster.falls(1);
		assertThat(this.cluster.longestWellNanos(100, 200)).isZero();
		assertThat(this.cluster.longestWellNanos(90, 200)).isEqualTo(10);
		this.now = 200;
		this.cluster.recovers(first, 100);
		assertThat(this.cluster.longestWellNanos(90, 500)).isEqualTo(200);
	}

}
