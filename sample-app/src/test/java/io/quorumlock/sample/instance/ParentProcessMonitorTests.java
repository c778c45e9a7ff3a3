package io.quorumlock.sample.instance;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ParentProcessMonitor}.
 */
@RealTime
class ParentProcessMonitorTests {

	@Test
	void childEndsInGoodOrderWhenThePipeOfItsParentCloses() {
		try (ChildJvm child = ChildJvm.of(WatchedMain.class).errorsAsOutput().start("child")) {
			child.expect("watching");
			child.stop();
			child.expect("in good order");
			assertThat(child.onExit().join()).isZero();
		}
	}

}
