package io.quorumlock.benchmark.operation;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testkit.Await;
import org.slf4j.LoggerFactory;

/**
 * The lock managers that {@link QuorumTraffic} measures, in a JVM with one version of the
 * library. Each line of the input names the next activity, or asks for the count of
 * locks.
 */
final class QuorumFleet {

	static final String READY = "ready";

	static final String COUNT = "count";

	private static final int LOCKS_PER_SECOND = 2;

	private final List<QuorumLockManager> instances;

	private final AtomicLong locks = new AtomicLong();

	private QuorumFleet(int size, String[] nodes) {
		this.instances = Stream.generate(() -> RedisLocks.connect(nodes)).limit(size).toList();
		this.instances
			.forEach((instance) -> Await.until("the instance is known", () -> instance.engine().rollCall().isKnown()));
	}

	/**
	 * Runs the fleet until the input ends.
	 * @param arguments the number of instances, and the URIs of the nodes
	 */
	@SuppressWarnings("checkstyle:console")
	public static void main(String[] arguments) throws IOException {
		PrintStream replies = System.out;
		// Keeps the log out of the replies
		System.setOut(System.err);
		QuorumFleet fleet = new QuorumFleet(Integer.parseInt(arguments[0]),
				Arrays.copyOfRange(arguments, 1, arguments.length));
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		Runnable endActivity = () -> {
		};
		replies.println(READY);
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			if (line.equals(COUNT)) {
				replies.println(fleet.locks.get());
			}
			else {
				endActivity.run();
				endActivity = fleet.begin(Activity.valueOf(line));
				replies.println(READY);
			}
		}
		Runtime.getRuntime().halt(0);
	}

	/** Begins an activity, and returns what ends it. */
	private Runnable begin(Activity activity) {
		return switch (activity) {
			case IDLE -> () -> {
			};
			case HOLDING -> holdLocks();
			case LEADING -> leadRoles();
			case BUSY -> takeLocks();
		};
	}

	private Runnable holdLocks() {
		List<Lease> held = IntStream.range(0, this.instances.size()).mapToObj((i) -> lock(i, "held")).toList();
		return () -> held.forEach(Lease::close);
	}

	private Runnable leadRoles() {
		List<QuorumLeaderElection> elections = this.instances.stream()
			.map((instance) -> new QuorumLeaderElection(instance, (role) -> RoleSettings.defaults(), (event) -> {
			}))
			.toList();
		elections.forEach((election) -> election.campaign("inbox"));
		Await.until("an instance leads",
				() -> elections.stream().anyMatch((election) -> election.leadership("inbox").isLeader()));
		return () -> elections.forEach(QuorumLeaderElection::close);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private Runnable takeLocks() {
		ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
		timer.scheduleAtFixedRate(this::takeLock, 0,
				TimeUnit.SECONDS.toNanos(1) / LOCKS_PER_SECOND / this.instances.size(), TimeUnit.NANOSECONDS);
		return timer::shutdown;
	}

	private void takeLock() {
		try {
			lock((int) (this.locks.get() % this.instances.size()), "short").close();
			this.locks.incrementAndGet();
		}
		catch (RuntimeException ex) {
			LoggerFactory.getLogger(QuorumFleet.class).warn("A call has failed", ex);
		}
	}

	private Lease lock(int instance, String name) {
		return this.instances.get(instance)
			.acquireAsync(LeaseRequest.of(name, Integer.toString(instance)))
			.toCompletableFuture()
			.join();
	}

	/** What each instance does. The others are compared with the first. */
	enum Activity {

		IDLE("is idle"), HOLDING("holds a lock"), LEADING("competes for a role that one of them holds"),
		BUSY("takes two free locks a second");

		private final String description;

		Activity(String description) {
			this.description = description;
		}

		String description() {
			return this.description;
		}

	}

}
