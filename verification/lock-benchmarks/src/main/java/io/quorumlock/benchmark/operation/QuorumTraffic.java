package io.quorumlock.benchmark.operation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.benchmark.operation.QuorumFleet.Activity;
import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;

/**
 * Measures the traffic between a hundred instances and three Redis nodes, for this
 * version and the last release or the baseline. Both run at the same time, each in one
 * JVM and on servers of its own. The figures are the sums of the three nodes, and those
 * for a lock leave out what the instances send when they are idle.
 */
final class QuorumTraffic {

	private static final String LAST_RELEASE = "1.0-rc3";

	private static final int INSTANCES = Scale.of(100);

	/** The renewals and the registrations of an instance both repeat in this time. */
	private static final int PERIOD_SECONDS = Scale.of(30);

	private QuorumTraffic() {
	}

	static Figures measure() throws IOException, InterruptedException {
		Figures table = new Figures("Each instance", "Version", "Script calls per instance and minute",
				"Bytes per instance and second", "Script calls per lock", "Bytes per lock");
		LibraryVersion other = LibraryVersion.baseline().orElseGet(() -> LibraryVersion.released(LAST_RELEASE));
		try (Subject former = new Subject(other); Subject present = new Subject(LibraryVersion.PRESENT)) {
			List<Subject> both = List.of(former, present);
			both.forEach((subject) -> subject.fleet.expect(QuorumFleet.READY));
			TimeUnit.SECONDS.sleep(PERIOD_SECONDS);
			for (Activity activity : Activity.values()) {
				both.forEach((subject) -> subject.fleet.tell(activity.name()));
				for (Subject subject : both) {
					subject.fleet.expect(QuorumFleet.READY);
				}
				// Leaves out the requests with which an activity begins
				TimeUnit.SECONDS.sleep(2);
				List<Usage> before = List.of(former.total(), present.total());
				// An idle instance repeats some of its work only once a minute
				TimeUnit.SECONDS.sleep((activity == Activity.IDLE) ? 2L * PERIOD_SECONDS : PERIOD_SECONDS);
				for (int i = 0; i < both.size(); i++) {
					both.get(i).addRow(table, activity, both.get(i).total().minus(before.get(i)));
				}
			}
		}
		return table;
	}

	/** The fleet of one version, with its servers. */
	private static final class Subject implements AutoCloseable {

		private final RedisQuorum quorum = RedisQuorum.start(3);

		private final RedisClient client = RedisClient.create();

		private final List<RedisCommands<String, String>> connections = new ArrayList<>();

		private final String label;

		private final ChildJvm fleet;

		private Usage idle = new Usage(1, 0, 0, 0);

		Subject(LibraryVersion version) {
			for (RedisServer server : this.quorum.servers()) {
				server.letVoteWithRollCall();
				this.connections.add(this.client.connect(RedisURI.create(server.uri())).sync());
			}
			this.label = version.label();
			this.fleet = ChildJvm.of(QuorumFleet.class)
				.options(ChildJvm.QUICK)
				.classPath(version.classPath())
				.arguments(Integer.toString(INSTANCES))
				.arguments(this.quorum.uris())
				.start(this.label);
		}

		Usage total() throws IOException {
			double bytes = 0;
			for (RedisServer server : this.quorum.servers()) {
				bytes += RedisInfo.traffic(server);
			}
			return new Usage(System.nanoTime() / 1e9,
					(double) this.connections.stream().mapToLong(FleetTraffic::scriptCalls).sum(), bytes,
					Long.parseLong(this.fleet.ask(QuorumFleet.COUNT)));
		}

		void addRow(Figures table, Activity activity, Usage usage) {
			if (activity == Activity.IDLE) {
				this.idle = usage;
			}
			double instanceSeconds = INSTANCES * usage.seconds();
			double idleShare = usage.seconds() / this.idle.seconds();
			table.add("%s | %s | %,.1f | %,.0f | " + ((usage.locks() > 0) ? "%.2f | %,.0f" : " | "),
					activity.description(), this.label, 60 * usage.calls() / instanceSeconds,
					usage.bytes() / instanceSeconds, (usage.calls() - idleShare * this.idle.calls()) / usage.locks(),
					(usage.bytes() - idleShare * this.idle.bytes()) / usage.locks());
		}

		@Override
		public void close() {
			this.fleet.close();
			this.client.close();
			this.quorum.close();
		}

	}

	/** The script calls, the bytes in both directions, and the short locks of a time. */
	private record Usage(double seconds, double calls, double bytes, long locks) {

		Usage minus(Usage other) {
			return new Usage(this.seconds - other.seconds, this.calls - other.calls, this.bytes - other.bytes,
					this.locks - other.locks);
		}

	}

}
