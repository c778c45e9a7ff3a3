package io.quorumlock.node.set;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.testing.ManualTimers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link InstanceQuery}, with three nodes of which two are a quorum. */
class InstanceQueryTests {

	private static final String ANN = "ann/" + "a".repeat(32);

	private static final PeerNodeSet NODES = PeerNodeSet.read(ANN, "1 2 a1@a b2@b c3@c");

	private final FakeNodeSetRegistry a = new FakeNodeSetRegistry("a1");

	private final FakeNodeSetRegistry b = new FakeNodeSetRegistry("b2");

	private final FakeNodeSetRegistry c = new FakeNodeSetRegistry("c3");

	private final NodeSetGuard guard = new NodeSetGuard(
			NodeSetGuardSettings.of(new RegisteredLockManager("shop", "self/0f", Duration.ofMinutes(1)), "1", 2, true),
			new ManualTimers());

	@BeforeEach
	void join() {
		this.a.join("a", this.guard);
		this.b.join("b", this.guard);
		this.c.join("c", this.guard);
	}

	@ParameterizedTest
	@CsvSource({ "'', 0.2", "03, 0.3", "04, 0.4", "05, 0.5", "10, 1.0", "0f," })
	void versionIsReadFromTheId(String suffix, String version) {
		this.a.members.complete(Map.of(ANN + suffix, new RegistryEntry(NODES, Duration.ofMinutes(1))));
		this.b.members.complete(Map.of());
		assertThat(this.guard.readInstances().join())
			.containsExactly(new RegisteredInstance("ann", version, Duration.ZERO, false, NODES));
	}

	@ParameterizedTest
	@CsvSource({ "600, 0, false", "35, 25, false", "34, 26, true" })
	void instanceIsSilentIfNoNodeHasARecentEntry(int secondsLeft, int age, boolean silent) {
		this.a.members.complete(Map.of(ANN + "05", new RegistryEntry(NODES, Duration.ofSeconds(secondsLeft))));
		this.b.members.complete(Map.of(ANN + "05", new RegistryEntry(NODES, Duration.ofSeconds(1))));
		assertThat(this.guard.readInstances().join())
			.containsExactly(new RegisteredInstance("ann", "0.5", Duration.ofSeconds(age), silent, NODES));
	}

	@Test
	void failsAsSoonAsNoQuorumCanAnswer() {
		CompletableFuture<List<RegisteredInstance>> result = this.guard.readInstances();
		this.a.members.complete(Map.of());
		this.b.members.completeExceptionally(new IOException());
		assertThat(result).isNotDone();
		this.c.members.completeExceptionally(new IOException());
		assertThat(result).isCompletedExceptionally();
		this.guard.release("b");
		this.guard.release("c");
		assertThat(this.guard.readInstances()).isCompletedExceptionally();
	}

}
