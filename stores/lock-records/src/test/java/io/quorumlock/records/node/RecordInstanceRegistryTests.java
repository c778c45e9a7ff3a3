package io.quorumlock.records.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.node.set.RegistryEntry;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.testing.ManualTicker;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RecordInstanceRegistry}, in virtual time. */
class RecordInstanceRegistryTests {

	private static final RegisteredLockManager ANN = new RegisteredLockManager("shop", "ann/0a", Duration.ofMinutes(3));

	private static final RegisteredLockManager BOB = new RegisteredLockManager("shop", "bob/0b", Duration.ofMinutes(3));

	private final MemoryRecords records = new MemoryRecords();

	private final ManualTicker time = new ManualTicker();

	private final RecordInstanceRegistry instances = new RecordInstanceRegistry(this.records.client(), this.time);

	@Test
	void instancesOfANamespaceSeeEachOtherUnderTheFirstIdentity() {
		this.instances.meet(ANN, "abc", nodes("ann", "abc"), false);
		RegisteredPeers seen = this.instances.meet(BOB, "def", null, false);
		assertThat(seen).isEqualTo(new RegisteredPeers("abc", List.of(nodes("ann", "abc"))));
		assertThat(this.instances.meet(ANN, "abc", null, false).others()).isEmpty();
		assertThat(this.instances.meet(new RegisteredLockManager("sho", "cat/0c", Duration.ZERO), "abc", null, false)
			.others()).isEmpty();
	}

	@Test
	void instanceInAnotherStoreSeesAndIsSeen() {
		this.instances.meet(ANN, "abc", nodes("ann", "abc"), false);
		assertThat(this.instances.readPeers(BOB, nodes("bob", "def")).others()).containsExactly(nodes("ann", "abc"));
		assertThat(this.instances.meet(ANN, "abc", null, false).others())
			.containsExactly(nodes("bob", "def").foundElsewhere());
		this.instances.leave(BOB);
		assertThat(this.instances.meet(ANN, "abc", null, false).others()).isEmpty();
	}

	@Test
	void residentsAreListedUntilTheirEntriesExpire() {
		this.instances.meet(ANN, "abc", nodes("ann", "abc"), false);
		this.instances.readPeers(BOB, nodes("bob", "def"));
		this.time.advance(Duration.ofMinutes(1));
		assertThat(this.instances.residents(ANN))
			.isEqualTo(Map.of(ANN.id(), new RegistryEntry(nodes("ann", "abc"), Duration.ofMinutes(2))));
		this.time.advance(Duration.ofMinutes(2));
		assertThat(this.instances.residents(ANN)).isEmpty();
	}

	@Test
	void reconnectingInstanceWritesOnlyIfItsEntryIsOldOrDiffers() {
		this.instances.meet(ANN, "abc", nodes("ann", "abc"), true);
		Map<String, Stored> before = Map.copyOf(this.records.records());
		this.time.advance(Duration.ofSeconds(59));
		this.instances.meet(ANN, "abc", nodes("ann", "abc"), true);
		assertThat(this.records.records()).isEqualTo(before);
		this.instances.meet(ANN, "abc", nodes("ann", "def"), true);
		assertThat(this.instances.readPeers(BOB, null).others()).containsExactly(nodes("ann", "def"));
		before = Map.copyOf(this.records.records());
		this.time.advance(Duration.ofSeconds(60));
		this.instances.meet(ANN, "abc", nodes("ann", "def"), true);
		assertThat(this.records.records()).isNotEqualTo(before);
	}

	@Test
	void registrationStandsForHalfItsLifeUnlessTheStoreHasLostRecords() {
		assertThat(this.instances.resume(7)).as("before any registration").isFalse();
		RegisteredPeers seen = this.instances.meet(ANN, "abc", nodes("ann", "abc"), false);
		this.time.advance(Duration.ofSeconds(89));
		assertThat(this.instances.resume(7)).isTrue();
		assertThat(this.instances.recall(nodes("ann", "abc"))).isEqualTo(seen);
		assertThat(this.instances.recall(nodes("ann", "def"))).as("for another node set").isNull();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.instances.resume(7)).isFalse();
		this.instances.meet(ANN, "abc", nodes("ann", "abc"), false);
		assertThat(this.instances.resume(8)).as("in another incarnation").isFalse();
	}

	@Test
	void storeWithoutLocksIsLeftAlone() {
		assertThat(this.instances.readPeers(BOB, nodes("bob", "def")).others()).isEmpty();
		this.instances.leave(BOB);
		assertThat(this.records.records()).isEmpty();
	}

	@Test
	void entryExpiresAndIsRemoved() {
		this.instances.meet(ANN, "abc", nodes("ann", "abc"), false);
		this.time.advance(Duration.ofMinutes(3).minusMillis(1));
		this.instances.purge();
		assertThat(this.instances.readPeers(BOB, null).others()).hasSize(1);
		this.time.advance(Duration.ofMillis(1));
		assertThat(this.instances.readPeers(BOB, null).others()).isEmpty();
		this.instances.purge();
		assertThat(this.records.records()).containsOnlyKeys(RecordKeys.IDENTITY);
	}

	@Test
	void onePurgeRemovesNoMoreEntriesThanFitIntoARequest() {
		int fitting = this.records.client().maxKeys();
		for (int i = 0; i < fitting + 3; i++) {
			this.instances.meet(new RegisteredLockManager("job" + i, "ann/0a", Duration.ofMinutes(3)), "abc",
					nodes("ann", "abc"), false);
		}
		this.time.advance(Duration.ofMinutes(3));
		this.instances.purge();
		assertThat(this.records.records()).hasSize(1 + 3);
		this.instances.purge();
		assertThat(this.records.records()).containsOnlyKeys(RecordKeys.IDENTITY);
	}

	private static PeerNodeSet nodes(String instance, String identity) {
		return PeerNodeSet.of(instance, PeerNodeSet.TODAY, 1, Map.of(identity, "store"));
	}

}
