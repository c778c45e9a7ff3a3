package io.quorumlock.node.set;

import java.time.Duration;

import io.quorumlock.testing.ManualTimers;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What the guard does while a registry is blocked, and afterwards. */
class BlockedRegistryTests {

	private static final Duration LIFETIME = Duration.ofMinutes(1);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final ManualTimers timers = new ManualTimers();

	private final FakeNodeSetRegistry server = new FakeNodeSetRegistry("a1");

	private final NodeSetGuard guard = guard("old");

	private final FakeNodeSetRegistry.Connection connection = this.server.connect(this.guard);

	@BeforeEach
	void block() {
		assertThat(this.server.join("a", this.guard, this.connection)).isEmpty();
		this.server.blocked.add(this.guard);
	}

	@Test
	void instanceKeepsItsNodeWarnsOnceAndRegistersSoonAfterwards() {
		try (RecordedLog log = new RecordedLog(NodeSetGuard.class.getName())) {
			this.timers.advance(LIFETIME.dividedBy(3));
			assertThat(log.lines()).isEmpty();
			this.timers.advance(LIFETIME.multipliedBy(5));
			assertThat(log.lines()).containsExactly("WARN This instance keeps its locks, but the table is locked");
		}
		this.server.entries.clear();
		this.server.blocked.clear();
		this.timers.advance(SECOND);
		assertThat(this.server.entries).containsOnlyKeys("old/0f");
		assertThat(this.connection.ended).isNull();
	}

	@Test
	void onlyAnInstanceThatStillHasTheNodeMayReconnect() {
		this.guard.lost("a", this.connection);
		assertThat(this.server.join("a", this.guard, this.connection)).isEmpty();
		this.timers.advance(LIFETIME.multipliedBy(2));
		this.guard.lost("a", this.connection);
		assertThat(this.server.join("a", this.guard, this.connection)).isEmpty();
		this.guard.lost("a", this.connection);
		this.timers.advance(LIFETIME.multipliedBy(2));
		assertThat(this.server.join("a", this.guard, this.connection)).isEqualTo("the table is locked");
	}

	@Test
	void instanceWhoseEntryStillCountsDoesNotGiveWay() {
		this.timers.advance(LIFETIME.dividedBy(2));
		otherStoreAppears();
		this.server.blocked.clear();
		this.timers.advance(SECOND);
		assertThat(this.connection.ended).isNull();
		assertThat(this.guard.conflict()).isNotNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "registers", "reads", "reconnects" })
	void instanceWhoseEntryHasExpiredGivesWay(String how) {
		this.timers.advance(LIFETIME);
		otherStoreAppears();
		if (how.equals("reads")) {
			this.server.blocksReads = false;
		}
		else {
			this.server.blocked.clear();
		}
		if (how.equals("reconnects")) {
			this.guard.lost("a", this.connection);
			this.server.join("a", this.guard, this.connection);
		}
		else {
			this.timers.advance(SECOND);
		}
		assertThat(this.connection.ended).contains("not used until the instances agree", "instance new needs");
	}

	private void otherStoreAppears() {
		this.server.entries.put("new/0f", "1 2 a1@a b2@b c3@c");
	}

	private NodeSetGuard guard(String id) {
		return new NodeSetGuard(
				NodeSetGuardSettings.of(new RegisteredLockManager("shop", id + "/0f", LIFETIME), "1", 1, true),
				this.timers);
	}

}
