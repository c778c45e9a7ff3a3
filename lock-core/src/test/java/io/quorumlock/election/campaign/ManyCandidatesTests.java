package io.quorumlock.election.campaign;

import java.lang.management.ManagementFactory;
import java.time.Duration;

import javax.management.JMException;
import javax.management.ObjectName;

import io.quorumlock.election.Candidate;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what a large fleet costs a follower. After each start of an instance, every
 * candidate announces itself twice to all the others.
 */
class ManyCandidatesTests {

	private static final int ANNOUNCEMENTS = 1000;

	@Test
	void anAnnouncementCostsAFollowerNoMoreAmongManyCandidatesThanAmongFew() throws JMException {
		long amongFew = bytesForAnnouncementsOf(10);
		assertThat(bytesForAnnouncementsOf(ANNOUNCEMENTS)).isLessThan(amongFew * 3 / 2);
	}

	/** The allocated bytes stand for the work, as they do not depend on the machine. */
	private static long bytesForAnnouncementsOf(int candidates) throws JMException {
		Cluster cluster = new Cluster(new World(17), 1);
		TestCandidate messenger = new TestCandidate(cluster.client());
		TestCandidate leader = new TestCandidate(cluster.client());
		TestCandidate follower = new TestCandidate(cluster.client());
		leader.campaign();
		cluster.pass(Duration.ofSeconds(1));
		follower.campaign();
		cluster.pass(Duration.ofSeconds(1));
		// The leader is left out, because it does compare all candidates each time
		leader.client.process().pause();
		long before = allocatedBytes();
		for (int i = 0; i < ANNOUNCEMENTS; i++) {
			Candidate candidate = new Candidate("shop-" + i % candidates, 0);
			messenger.client.manager()
				.engine()
				.coordination()
				.channels()
				.announce("roles:test",
						new RoleMessage.CandidateAnnounced(TestCandidate.ROLE, candidate, false).encode());
			cluster.pass(Duration.ofMillis(1));
		}
		cluster.pass(Duration.ofMillis(100));
		long bytes = allocatedBytes() - before;
		assertThat(follower.leadership().status().candidates()).hasSize(candidates + 2);
		return bytes;
	}

	private static long allocatedBytes() throws JMException {
		return (Long) ManagementFactory.getPlatformMBeanServer()
			.getAttribute(new ObjectName(ManagementFactory.THREAD_MXBEAN_NAME), "CurrentThreadAllocatedBytes");
	}

}
