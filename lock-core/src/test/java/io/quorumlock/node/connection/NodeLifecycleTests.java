package io.quorumlock.node.connection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.resilience4j.core.IntervalFunction;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.testing.ManualTimers;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

import static org.assertj.core.api.Assertions.assertThat;

class NodeLifecycleTests {

	private final ManualTimers timers = new ManualTimers();

	private final AtomicInteger attempts = new AtomicInteger();

	private final NodeLifecycle lifecycle = new NodeLifecycle("one", NOPLogger.NOP_LOGGER, this.timers,
			IntervalFunction.of(100), this.attempts::incrementAndGet);

	@Test
	void startCompletesWhenTheFirstAttemptHasEnded() {
		CompletionStage<Void> started = start();
		assertThat(started).isNotDone();
		this.lifecycle.attemptEnded();
		assertThat(started).isCompleted();
	}

	@Test
	void secondStartHasNoEffect() {
		start();
		this.lifecycle.connected();
		start();
		assertThat(this.attempts).hasValue(1);
		assertThat(this.lifecycle.isConnected()).isTrue();
	}

	@Test
	void closedNodeStaysClosed() {
		this.lifecycle.reconnect().later();
		this.lifecycle.closed();
		start();
		this.lifecycle.connected();
		assertThat(this.attempts).hasValue(0);
		assertThat(this.lifecycle.isClosed()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "UNREACHABLE, refused: by a firewall, not connected (refused: by a firewall), false",
			"SILENT, no answer, not connected (no answer), false", "OTHER, odd, not connected (odd), false",
			"NODE_SET, other nodes, not connected (other nodes), false",
			"CREDENTIALS, wrong password, wrong password, true", "TABLES, no tables, no tables, true" })
	void kindOfTheProblemSaysWhetherABatchWasRefused(NodeProblem.Kind kind, String reason, String shown,
			boolean isRefusal) {
		List<BatchResult> results = new ArrayList<>();
		this.lifecycle.disconnected(new NodeProblem(kind, reason));
		this.lifecycle.reject(List.of(), results::add);
		this.timers.advance(Duration.ofSeconds(1));
		assertThat(results).containsExactly(new Answer.NotSent(shown, isRefusal));
	}

	@Test
	void outageIsLoggedOnceAndSoIsARefusalThatFollowsIt() {
		String name = NodeLifecycleTests.class.getName();
		NodeLifecycle logging = new NodeLifecycle("one", LoggerFactory.getLogger(name), this.timers,
				IntervalFunction.of(100), this.attempts::incrementAndGet);
		try (RecordedLog log = new RecordedLog(name)) {
			for (int i = 0; i < 3; i++) {
				logging.disconnected(NodeProblem.unreachable("down " + i));
				logging.disconnected(new NodeProblem(NodeProblem.Kind.CREDENTIALS, "wrong password"));
			}
			assertThat(log.lines()).satisfiesExactly((line) -> assertThat(line).contains("down 0", "is running"),
					(line) -> assertThat(line).contains("wrong password").doesNotContain("is running"));
		}
	}

	@Test
	void warningShowsTheRemedyOfTheProblemWhateverItsReasonSays() {
		String name = NodeLifecycleTests.class.getName();
		NodeLifecycle logging = new NodeLifecycle("one", LoggerFactory.getLogger(name), this.timers,
				IntervalFunction.of(100), this.attempts::incrementAndGet);
		try (RecordedLog log = new RecordedLog(name)) {
			logging.disconnected(NodeProblem.unsupported("lock.nodes=abacus is too old"));
			logging.disconnected(new NodeProblem(NodeProblem.Kind.UNSUPPORTED, "use your database"));
			assertThat(log.lines()).satisfiesExactly(
					(line) -> assertThat(line).contains("too old. To keep the locks in another store, such as Redis, "
							+ "set 'lock.nodes'. To run without locks, set 'lock.enabled=false'. This instance"),
					(line) -> assertThat(line).contains("use your database. This instance"));
		}
	}

	private CompletionStage<Void> start() {
		CompletionStage<Void> started = this.lifecycle.start(() -> {
		});
		this.timers.advance(Duration.ofSeconds(1));
		return started;
	}

}
