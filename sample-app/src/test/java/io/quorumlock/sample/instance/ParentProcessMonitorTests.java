package io.quorumlock.sample.instance;

import java.io.BufferedReader;
import java.nio.file.Path;

import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ParentProcessMonitor}.
 */
@RealTime
class ParentProcessMonitorTests {

	@Test
	void childEndsInGoodOrderWhenThePipeOfItsParentCloses() throws Exception {
		Process child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
				System.getProperty("java.class.path"), WatchedMain.class.getName())
			.redirectErrorStream(true)
			.start();
		try (BufferedReader output = child.inputReader()) {
			assertThat(output.readLine()).isEqualTo("watching");
			child.getOutputStream().close();
			assertThat(output.readLine()).isEqualTo("in good order");
			assertThat(child.waitFor()).isZero();
		}
		finally {
			child.destroyForcibly();
		}
	}

}
