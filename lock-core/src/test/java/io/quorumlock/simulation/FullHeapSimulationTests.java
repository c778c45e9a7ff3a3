package io.quorumlock.simulation;

import java.util.concurrent.Callable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.memory.FailingAllocationLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets the allocations of a {@link FullHeapHistory} fail, one after the other. The deep
 * run tries each of them, and {@code -Dallocation=N} repeats one.
 */
class FullHeapSimulationTests {

	@Test
	@Tag("gate")
	@OpenEnded
	void errorAtAnyAllocationHoldsNobodyUp() throws Exception {
		Callable<String> search = FailingAllocationLoader.create(FullHeapHistory.Search.class);
		Logger logger = (Logger) LoggerFactory.getLogger("io.quorumlock.quorum");
		Level level = logger.getLevel();
		logger.setLevel(Level.OFF);
		try {
			String[] counts = search.call().split(" of ");
			System.out.println("FULL HEAP " + counts[0] + " of " + counts[1] + " histories have ended in a breakdown");
			assertThat(Integer.parseInt(counts[0])).as("breakdowns")
				.isPositive()
				.isLessThan(Integer.parseInt(counts[1]));
		}
		finally {
			logger.setLevel(level);
		}
	}

}
