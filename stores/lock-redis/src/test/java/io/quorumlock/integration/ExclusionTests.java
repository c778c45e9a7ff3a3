package io.quorumlock.integration;

import java.nio.file.Path;
import java.util.function.UnaryOperator;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two JVMs are never in the critical section at once.
 */
@RealTime
class ExclusionTests {

	private static final int TIMES = 100;

	private static final int THREADS = 2;

	private static final int VISITS = 2 * THREADS * TIMES;

	private static ChildJvm first;

	private static ChildJvm second;

	private RedisQuorum servers;

	@TempDir
	Path directory;

	@BeforeAll
	static void launch() {
		first = ChildInstance.launch("first");
		second = ChildInstance.launch("second");
	}

	@AfterAll
	static void stop() {
		first.close();
		second.close();
	}

	/** The JVMs have to leave the servers before another test borrows them. */
	@AfterEach
	void disconnect() {
		assertThat(first.ask("disconnect")).isEqualTo(ChildCommands.DONE);
		assertThat(second.ask("disconnect")).isEqualTo(ChildCommands.DONE);
		if (this.servers != null) {
			this.servers.close();
		}
	}

	@Test
	void jvmsThatLockDifferentNamesOverlap() {
		connect(1, UnaryOperator.identity());
		first.tell("enter " + file() + " one");
		first.expect(ChildCommands.DONE);
		second.tell("enter " + file() + " another");
		second.expect(ChildCommands.DONE);
		first.tell("leave");
		first.expect(ChildCommands.DONE);
		assertThat(section().overlaps()).isPositive();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3, 5 })
	void jvmsThatLockTheSameNameExcludeEachOther(int nodes) {
		connect(nodes, UnaryOperator.identity());
		visit(() -> {
		});
		assertExclusion();
	}

	@Test
	void exclusionHoldsWhileNodesStopInTurn() {
		// If the other two nodes disagree, only a timeout ends the attempt
		connect(3, InstanceSettings::withShortTimeout);
		visit(() -> this.servers.servers().forEach(this::pauseForAWhile));
		assertExclusion();
	}

	private void pauseForAWhile(RedisServer server) {
		CriticalSection section = section();
		long enough = Math.min(section.visits() + VISITS / 5, VISITS);
		server.pause();
		try {
			Await.until("the others go on", () -> section.visits(), (seen) -> seen >= enough);
		}
		finally {
			server.resume();
		}
	}

	private void connect(int nodes, UnaryOperator<InstanceSettings> times) {
		this.servers = RedisQuorum.shared(nodes);
		first.tell(ChildCommands.connect(times.apply(InstanceSettings.of("first", this.servers.uris()))));
		second.tell(ChildCommands.connect(times.apply(InstanceSettings.of("second", this.servers.uris()))));
		first.expect(ChildCommands.DONE);
		second.expect(ChildCommands.DONE);
	}

	private void visit(Runnable meanwhile) {
		first.tell(command("same"));
		second.tell(command("same"));
		meanwhile.run();
		first.expect(ChildCommands.DONE);
		second.expect(ChildCommands.DONE);
	}

	private String command(String name) {
		return String.join(" ", "visit", file().toString(), name, Integer.toString(TIMES), Integer.toString(THREADS));
	}

	private void assertExclusion() {
		assertThat(section().overlaps()).isZero();
		assertThat(section().visits()).isEqualTo(VISITS);
	}

	private CriticalSection section() {
		return CriticalSection.open(file());
	}

	private Path file() {
		return this.directory.resolve("section");
	}

}
