package io.quorumlock.verification.soak;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.spring.versions.ReleasedJars;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.soak.Observation.Kind;

/** One run: its servers, its instances, and the faults that a seed chooses. */
@RealTime
final class Soak implements AutoCloseable {

	/** The version in the working tree. */
	static final String PRESENT = "present";

	/** A holder then survives a pause of about nine seconds on a busy machine. */
	private static final Duration LEASE_TIME = Duration.ofSeconds(15);

	private static final List<String> PROPERTIES = List.of("spring.application.name=shop",
			"lock.lease-time=" + LEASE_TIME.toSeconds() + "s", "lock.store-timeout=30s", "lock.wait-time=3m");

	/**
	 * How far the wall clock of each instance is ahead. Only the foremost instances ever
	 * find the job due, so there are two of them, which compete for each run.
	 */
	private static final List<Duration> SKEWS = Stream.of(-3, 5, 0, 5).map(Duration::ofMinutes).toList();

	private static final Duration NEAR = Duration.ofNanos(300_000);

	private static final Duration FAR = Duration.ofMillis(2);

	private static final int ARCHIVED = Integer.getInteger("archived", 500);

	private static final Duration BETWEEN_HEALTH_CHECKS = Duration.ofMillis(250);

	/** The jars of a small application on Redis, with health indicators. */
	private static final Pattern JARS = Pattern.compile("/(quorum-lock|lock-|resilience4j|jspecify|slf4j-api|logback"
			+ "|commons-logging|micrometer-(commons|observation)-\\d|lettuce|redis-authx|netty|reactor-core"
			+ "|reactive-streams|spring-(core|aop|beans|context|expression|boot(-autoconfigure|-health)?)-\\d)[^/]*$");

	private final List<Server> servers = new ArrayList<>();

	private final List<SoakInstance> instances = new ArrayList<>();

	private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);

	private final List<Fault> nextFaults = new ArrayList<>();

	private final String version;

	private final int nodes;

	private final long seed;

	private final Random random;

	private final SoakJournal journal;

	private int longOutages;

	private Duration longestRepair = Duration.ZERO;

	Soak(String version, int nodes, long seed) throws IOException {
		String name = version + "-" + nodes + "-nodes";
		this.version = version;
		this.nodes = nodes;
		this.seed = seed;
		// With similar seeds, a Random would begin with the same numbers
		this.random = new Random(new SplittableRandom(seed * 31 + nodes).nextLong());
		this.journal = new SoakJournal(name, Path.of("target", "soak", name).toAbsolutePath());
	}

	/** Returns the class path of the instances, and compiles a release if need be. */
	static String classPath(String version) throws IOException, InterruptedException {
		String all = version.equals(PRESENT) ? System.getProperty("java.class.path") : ReleasedJars.classPath(version);
		return Stream.of(all.split(":", -1))
			.filter((entry) -> !entry.endsWith(".jar") || JARS.matcher(entry).find())
			.collect(Collectors.joining(":"));
	}

	SoakJournal journal() {
		return this.journal;
	}

	/**
	 * Causes one fault after the other, and finally reads all that was saved.
	 * @param length for how long new faults begin
	 * @param isEnough tells from the kinds of violations so far whether to end at once
	 */
	void run(String classPath, Duration length, Predicate<Set<Violation.Kind>> isEnough) throws IOException {
		long begun = System.nanoTime();
		try {
			boolean isInSync = start(classPath);
			long end = System.nanoTime() + length.toNanos();
			while (isInSync && System.nanoTime() < end) {
				isInSync = causeFault();
				if (isEnough.test(this.journal.violations().keySet())) {
					return;
				}
			}
			finish();
		}
		finally {
			this.journal.conclude(summary(Duration.ofNanos(System.nanoTime() - begun)));
		}
	}

	private boolean start(String classPath) throws IOException {
		while (this.servers.size() < this.nodes) {
			this.servers.add(new Server());
		}
		for (Duration skew : SKEWS) {
			List<String> properties = new ArrayList<>(PROPERTIES);
			properties.add(this.servers.stream()
				.map((server) -> server.link(distance(this.instances.size(), this.servers.indexOf(server))))
				.collect(Collectors.joining(",", "lock.nodes=", "")));
			this.instances.add(
					new SoakInstance("shop-" + (this.instances.size() + 1), skew, classPath, properties, this.journal));
		}
		this.instances.forEach(SoakInstance::awaitStart);
		if (!this.instances.stream().allMatch(this::awaitSync)) {
			return false;
		}
		this.journal.step("the archive is filled");
		this.instances.get(0).ask(SoakShop.VISIT_ARCHIVE + " " + ARCHIVED);
		this.servers.forEach(Server::takeDump);
		this.journal.step("the callers start");
		long origin = System.nanoTime() + Duration.ofSeconds(1).toNanos();
		this.instances.forEach((instance) -> instance.ask("%s %d %d %d %d".formatted(SoakShop.START, origin, this.seed,
				this.instances.indexOf(instance), this.instances.size())));
		this.journal.expectWork(SoakShop.JOB);
		this.journal.expectWork(Observation.ROLE);
		SoakWitness.pauseUntil(origin + Duration.ofSeconds(2).toNanos());
		this.longestRepair = Duration.ZERO;
		return awaitSync(this.instances.get(0));
	}

	/**
	 * Each instance has a server in its zone and a quorum nearby, so it has won or lost
	 * before the other servers answer.
	 */
	private Duration distance(int instance, int server) {
		int rank = Math.floorMod(server - instance, this.nodes);
		if (rank == 0) {
			return Duration.ZERO;
		}
		return (rank <= this.nodes / 2) ? NEAR : FAR;
	}

	/** Returns whether the servers have got in sync again. */
	private boolean causeFault() {
		if (this.nextFaults.isEmpty()) {
			this.nextFaults.addAll(Fault.round(this.random));
		}
		Fault fault = this.nextFaults.remove(0);
		int server = this.random.nextInt(this.nodes);
		Duration outage = (fault == Fault.FLUSHED) ? Duration.ZERO : chooseOutage();
		this.faults.merge(fault, 1, Integer::sum);
		this.journal.step("server %d is %s for %d ms".formatted(server + 1, fault, outage.toMillis()));
		Runnable repair = this.servers.get(server).strike(fault, this.random);
		SoakWitness.pauseUntil(System.nanoTime() + outage.toNanos());
		repair.run();
		this.journal.step("server %d is back from being %s".formatted(server + 1, fault));
		return awaitSync(this.instances.get(this.random.nextInt(this.instances.size())));
	}

	/** One outage in four lasts longer than the lease time. */
	private Duration chooseOutage() {
		Duration outage = Duration.ofMillis(this.random.nextInt(200, 6000));
		if (this.random.nextInt(4) > 0) {
			return outage;
		}
		this.longOutages++;
		return LEASE_TIME.plus(outage);
	}

	private boolean awaitSync(SoakInstance asked) {
		long begun = System.nanoTime();
		for (String health = asked.ask(SoakShop.HEALTH); !health.equals(SoakShop.IN_SYNC); health = asked
			.ask(SoakShop.HEALTH)) {
			if (System.nanoTime() - begun > TestTimeouts.LIMIT.toNanos()) {
				this.journal
					.report(new Violation(System.nanoTime(), Violation.Kind.NOT_IN_SYNC, "After %d s, %s still says %s"
						.formatted(TestTimeouts.LIMIT.toSeconds(), asked.name(), health)));
				return false;
			}
			SoakWitness.pauseUntil(System.nanoTime() + BETWEEN_HEALTH_CHECKS.toNanos());
		}
		this.longestRepair = Collections.max(List.of(this.longestRepair, Duration.ofNanos(System.nanoTime() - begun)));
		this.journal.step(asked.name() + " says that all servers are in sync");
		return true;
	}

	/** The last holder of each lock is the instance whose clock is furthest behind. */
	private void finish() {
		this.journal.step("the callers stop");
		this.instances.forEach((instance) -> instance.tell(SoakShop.STOP));
		this.instances.forEach(SoakInstance::reply);
		this.journal.step("the saved values are read");
		this.instances.get(0).ask(SoakShop.VISIT_ORDERS);
		this.instances.get(0).ask(SoakShop.VISIT_ARCHIVE + " " + ARCHIVED);
		long now = System.nanoTime();
		Await.sparinglyUntil("all observations are checked", () -> this.journal.hasChecked(now));
		this.journal.finish();
	}

	private String summary(Duration length) {
		Duration processorTime = this.instances.stream()
			.map(SoakInstance::processorTime)
			.reduce(Duration.ZERO, Duration::plus);
		return ("SOAK -Dsoaked=%s -Dnodes=%d -Dseed=%d: %d s, %d faults %s, %d longer than the lease time, "
				+ "longest wait for sync %d s, %d locks, %d refused, %d saves, %d reads, %d job runs, %d terms, "
				+ "%d s of processor time in the instances, violations %s")
			.formatted(this.version, this.nodes, this.seed, length.toSeconds(),
					this.faults.values().stream().mapToInt(Integer::intValue).sum(), this.faults, this.longOutages,
					this.longestRepair.toSeconds(), this.journal.count(Kind.GRANTED), this.journal.count(Kind.REFUSED),
					this.journal.count(Kind.SAVED), this.journal.count(Kind.READ), this.journal.count(Kind.RAN),
					this.journal.terms(), processorTime.toSeconds(), this.journal.violations());
	}

	@Override
	public void close() {
		this.instances.forEach(SoakInstance::close);
		this.servers.forEach(Server::close);
		this.journal.close();
	}

}
