package io.quorumlock.testkit;

import java.io.IOException;

import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Signals}. */
@RealTime
@DisabledOnOs(OS.WINDOWS)
class SignalsTests {

	@Test
	void processThatIsJustEndingCanBeKilled() throws IOException {
		for (int i = 0; i < 50; i++) {
			Process process = new ProcessBuilder("sh", "-c", "exit").start();
			Signals.killWithChildren(process);
			assertThat(process.isAlive()).isFalse();
		}
	}

}
