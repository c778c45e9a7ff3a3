package io.quorumlock.integration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.client.PatientNodes;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.testing.Exclusion;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A Redis Cluster as the only node, in whichever member the locks are. The leases are
 * short, because a member that gets locks does not vote for one lease time. A test starts
 * anew if a stall of the machine has cost it a lease.
 */
@RealTime
class ClusterTests {

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	private static final Duration LEASE_TIME = InstanceSettings.SHORT_LEASE_TIME;

	@Test
	void lockStaysHeldWhenItMovesToAnotherMember() {
		Scenario.repeatUntil("no lease is lost", () -> {
			try (RedisServer one = RedisServer.startMember(false); RedisServer two = RedisServer.startMember(false)) {
				join(one, two);
				one.letVote();
				try (QuorumLockManager holder = connect("holder", 1, two, one);
						QuorumLockManager other = connect("other", 1, two)) {
					Lease lease = holder.acquire(JOB);
					assertExcluded(other, "job", lease);
					move(one, two);
					Await.until("the new member grants", () -> isGranted(other, "other"));
					assertExcluded(other, "job", lease);
					boolean kept = lease.isHeld();
					lease.close();
					Await.until("the lock is free", () -> isGranted(other, "job"));
					return kept;
				}
			}
		});
	}

	@Test
	void locksAreSpreadOverTheMembers() {
		Scenario.repeatUntil("no lease is lost", () -> {
			try (RedisServer one = RedisServer.startMember(false); RedisServer two = RedisServer.startMember(false)) {
				one.addSlots(0, RedisServer.SLOTS / 2);
				two.addSlots(RedisServer.SLOTS / 2, RedisServer.SLOTS);
				meet(one, two);
				try (QuorumLockManager holder = connect("holder", 8, one);
						QuorumLockManager other = connect("other", 8, two)) {
					List<Lease> leases = new ArrayList<>();
					for (int i = 0; i < 40; i++) {
						leases.add(acquire(holder, "job-" + i));
						assertExcluded(other, "job-" + i, leases.get(i));
					}
					boolean kept = leases.stream().allMatch(Lease::isHeld);
					assertThat(one.execute("DBSIZE")).isNotEqualTo(":0");
					assertThat(two.execute("DBSIZE")).isNotEqualTo(":0");
					leases.forEach(Lease::close);
					Await.until("the lock is free", () -> isGranted(other, "job-1"));
					try (QuorumLockManager odd = connect("odd", 4, one)) {
						Await.until("another number of parts is refused",
								() -> odd.health().toCompletableFuture().join().nodes().get(0).detail(),
								(seen) -> seen.contains("keeps the same locks in format 1x8, this one in format 1x4"));
					}
					return kept;
				}
			}
		});
	}

	@Test
	void locksStayHeldWhenSomeOfThemMove() {
		Scenario.repeatUntil("no lease is lost", () -> {
			try (RedisServer one = RedisServer.startMember(false); RedisServer two = RedisServer.startMember(false)) {
				join(one, two);
				try (QuorumLockManager holder = connect("holder", 8, one);
						QuorumLockManager other = connect("other", 8, one)) {
					List<Lease> leases = new ArrayList<>();
					for (int i = 0; i < 24; i++) {
						leases.add(acquire(holder, "" + i));
					}
					move(one, two);
					Await.until("all parts grant",
							() -> IntStream.range(0, 24).allMatch((i) -> isGranted(other, "other-" + i)));
					return leases.stream().allMatch(Lease::isHeld);
				}
			}
		});
	}

	@Test
	void memberThatTakesASlotWithoutItsKeysWaitsForTheirHolders() throws Exception {
		try (RedisServer one = RedisServer.startMember(false);
				RedisServer two = RedisServer.startMember(false);
				RedisClient client = RedisClient.create(two.uri())) {
			join(one, two);
			try (QuorumLockManager holder = connect("holder", 1, one)) {
				Lease lease = acquire(holder, "42");
				RedisCommands<String, String> successor = client.connect().sync();
				// The time since which it cannot have forgotten a lock, if it had the
				// slot
				Await.until("it runs for longer than a lease",
						() -> successor.info("server")
							.lines()
							.anyMatch((line) -> line.matches("uptime_in_seconds:([4-9]|\\d\\d+)")));
				one.pause();
				successor.clusterSetSlotNode(successor.clusterKeyslot(LeaseScript.KEY).intValue(),
						successor.clusterMyId());
				try (QuorumLockManager other = connect("other", 1, two)) {
					Await.until("the lock is free", () -> isGranted(other, "42"));
					assertThat(lease.isHeld()).isFalse();
				}
				one.resume();
			}
		}
	}

	/** A new cluster does not vote at once, so this may wait. */
	private static Lease acquire(QuorumLockManager locks, String name) throws InterruptedException {
		return locks.acquire(LeaseRequest.of(name));
	}

	private static void assertExcluded(QuorumLockManager other, String name, Lease lease) {
		Exclusion.isGrantedOnlyAfter(lease, () -> isGranted(other, name));
	}

	private static void join(RedisServer one, RedisServer two) {
		one.addSlots(0, RedisServer.SLOTS / 2);
		one.addSlots(RedisServer.SLOTS / 2, RedisServer.SLOTS);
		meet(one, two);
	}

	private static void meet(RedisServer one, RedisServer two) {
		one.execute("CLUSTER MEET 127.0.0.1 " + two.port());
		Await.until("both know who has what", () -> isServed(one) && isServed(two));
	}

	private static boolean isServed(RedisServer server) {
		return IntStream.range(0, 8).allMatch((part) -> {
			try {
				return server.execute("HLEN " + LeaseScript.key(part)).startsWith(":");
			}
			catch (IllegalStateException ex) {
				return ex.getMessage().startsWith("-MOVED");
			}
		});
	}

	/**
	 * Moves all keys of the locks, as an operator adds a member.
	 */
	private static void move(RedisServer from, RedisServer to) {
		try (RedisClient first = RedisClient.create(from.uri()); RedisClient second = RedisClient.create(to.uri())) {
			RedisCommands<String, String> source = first.connect().sync();
			RedisCommands<String, String> target = second.connect().sync();
			int slot = source.clusterKeyslot(LeaseScript.KEY).intValue();
			target.clusterSetSlotImporting(slot, source.clusterMyId());
			source.clusterSetSlotMigrating(slot, target.clusterMyId());
			source.clusterGetKeysInSlot(slot, 100)
				.forEach((key) -> source.migrate("127.0.0.1", to.port(), key, 0, TestTimeouts.MILLIS));
			target.clusterSetSlotNode(slot, target.clusterMyId());
			source.clusterSetSlotNode(slot, target.clusterMyId());
		}
	}

	private static QuorumLockManager connect(String id, int parts, RedisServer... members) {
		RedisURI[] uris = new RedisURI[members.length];
		for (int i = 0; i < members.length; i++) {
			uris[i] = RedisURI.create(members[i].uri());
		}
		QuorumSettings settings = new QuorumSettings("it", id, 1, LEASE_TIME, TestTimeouts.LIMIT, null,
				InstanceSettings.SHORT_TIMEOUT, InstanceSettings.DRIFT, InstanceSettings.RETRY);
		return RedisLocks.builder()
			.node(RedisAddress.of("cluster", uris))
			.settings(settings)
			.nodeSettings(PatientNodes.settings().withFailover(true, 0).withParts(parts))
			.connect();
	}

	private static boolean isGranted(QuorumLockManager locks, String name) {
		try (Lease lease = locks.tryAcquire(LeaseRequest.of(name)).orElse(null)) {
			return lease != null;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

}
