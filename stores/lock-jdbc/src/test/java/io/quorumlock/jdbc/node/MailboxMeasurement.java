package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.election.CommandResult;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.Roles;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what the mailbox costs a hundred instances on MySQL that have the default
 * settings and accept all commands, and how long a command takes. It takes about five
 * minutes. The statements of the mailbox are counted apart from all others.
 */
@RealTime
@OpenEnded
@Installed("mysqld")
class MailboxMeasurement {

	private static final Duration PERIOD = Duration.ofMinutes(3);

	/** The settings that the starter chooses for a database. */
	private static final RoleSettings ON_A_DATABASE = Roles.withLease(RoleSettings.defaults(), null,
			Duration.ofSeconds(5));

	private static final int ROLES = 3;

	private static final int LOCKS = 20;

	private final Map<Kind, List<Instance>> fleet = new EnumMap<>(Kind.class);

	@Test
	void measure() throws Exception {
		String url = SharedDatabases.mySql();
		try {
			for (Kind kind : Kind.values()) {
				this.fleet.put(kind, new ArrayList<>());
				for (int i = 0; i < kind.count; i++) {
					this.fleet.get(kind).add(start(url, kind));
				}
			}
			work(Duration.ofSeconds(20));
			this.fleet.values().forEach((all) -> all.forEach((each) -> each.statements().clear()));
			work(PERIOD);
			this.fleet.forEach(MailboxMeasurement::report);
			transfer();
		}
		finally {
			this.fleet.values().forEach((all) -> all.forEach(Instance::close));
		}
	}

	private static Instance start(String url, Kind kind) throws SQLException, InterruptedException {
		RecordedStatements statements = new RecordedStatements();
		QuorumLockManager manager = JdbcLocks.connect("shop", statements.of(Databases.dataSource(url)));
		manager.engine().monitor().acceptForcedReleases();
		QuorumLeaderElection election = new QuorumLeaderElection(manager, (role) -> ON_A_DATABASE, (event) -> {
		});
		for (int role = 0; role < ROLES && (kind == Kind.LEADER || kind == Kind.FOLLOWER); role++) {
			Leadership leadership = election.campaign("role-" + role);
			Await.until("the role has a leader", () -> leadership.leader().isPresent());
		}
		List<Lease> leases = new ArrayList<>();
		for (int key = 0; key < LOCKS && (kind == Kind.LEADER || kind == Kind.LONG_LOCKS); key++) {
			leases.add(manager.acquire(LeaseRequest.of(election.instanceId(), "" + key)));
		}
		return new Instance(statements, manager, election, leases);
	}

	private void work(Duration time) throws InterruptedException {
		long end = System.nanoTime() + time.toNanos();
		while (System.nanoTime() - end < 0) {
			List<Lease> leases = new ArrayList<>();
			for (Instance each : this.fleet.get(Kind.SHORT_LOCKS)) {
				leases.add(each.manager().acquire(LeaseRequest.of(each.election().instanceId())));
			}
			TimeUnit.SECONDS.sleep(1);
			leases.forEach(Lease::close);
		}
	}

	private static void report(Kind kind, List<Instance> instances) {
		double minutes = PERIOD.toSeconds() / 60.0;
		LongSummaryStatistics mailbox = instances.stream().mapToLong(Instance::mailboxStatements).summaryStatistics();
		double all = instances.stream()
			.mapToLong((each) -> each.statements().executed().size())
			.average()
			.orElseThrow();
		System.out.printf(
				"%-11s %2d instances: each sends %5.1f statements a minute for the mailbox, and %5.1f others%n", kind,
				instances.size(), mailbox.getAverage() / minutes, (all - mailbox.getAverage()) / minutes);
		// The period may end just after one more statement
		assertThat(mailbox.getMax())
			.isLessThanOrEqualTo((kind.mostPerMinute == 0) ? 0 : (long) (kind.mostPerMinute * minutes) + 1);
	}

	private void transfer() {
		List<Instance> followers = this.fleet.get(Kind.FOLLOWER);
		for (int i = 1; i <= 5; i++) {
			QuorumLeaderElection successor = followers.get(i).election();
			long start = System.nanoTime();
			assertThat(followers.get(0)
				.election()
				.leadership("role-0")
				.command(LeadershipCommand.Transfer.to(successor.instanceId()))
				.toCompletableFuture()
				.join()).isEqualTo(CommandResult.FORWARDED);
			Await.until("the successor leads", successor.leadership("role-0")::isLeader);
			System.out.printf("A transfer through a follower has taken %.1f s%n", (System.nanoTime() - start) / 1e9);
		}
	}

	private enum Kind {

		LEADER(1, 12), FOLLOWER(59, 2), LONG_LOCKS(10, 12), SHORT_LOCKS(10, 0), IDLE(20, 0);

		final int count;

		final int mostPerMinute;

		Kind(int count, int mostPerMinute) {
			this.count = count;
			this.mostPerMinute = mostPerMinute;
		}

	}

	private record Instance(RecordedStatements statements, QuorumLockManager manager, QuorumLeaderElection election,
			List<Lease> leases) {

		long mailboxStatements() {
			return this.statements.executed()
				.stream()
				.filter((sql) -> sql.contains("@notice") || sql.contains("@command"))
				.count();
		}

		void close() {
			this.leases.forEach(Lease::close);
			this.election.close();
			this.manager.close();
		}

	}

}
