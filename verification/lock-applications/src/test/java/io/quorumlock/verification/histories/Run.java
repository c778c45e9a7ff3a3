package io.quorumlock.verification.histories;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.spring.versions.ReleasedJars;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.Plan.Step;

/** Carries out a plan on servers and instances of its own. */
@RealTime
final class Run {

	/** The version that is being built. */
	static final String PRESENT = "present";

	/** An instance starts much sooner without the other jars of the tests. */
	private static final Pattern NEEDED_JAR = Pattern
		.compile("/(quorum-lock|lock-|lettuce|redis-authx|netty|reactor-core"
				+ "|reactive-streams|slf4j-api|commons-logging|spring-(core|jcl|jdbc|tx|beans)|postgresql|mariadb|mysql"
				+ "|mongodb-driver-(core|sync)|bson|resilience4j)[^/]*$");

	private static final Map<String, String> classPaths = new HashMap<>();

	private final Queue<Event> events = new ConcurrentLinkedQueue<>();

	private final Map<Integer, HistoryInstance> seats = new TreeMap<>();

	private final List<Runnable> remedies = new ArrayList<>();

	private final List<TimedStep> taken = new ArrayList<>();

	private final Plan plan;

	private final List<String> versions;

	private final Path folder;

	private int starts;

	private long measuredFrom;

	private Run(String title, Plan plan, String versions) {
		this.plan = plan;
		this.versions = List.of(versions.split("\\+", -1));
		this.folder = Path.of("target", "service", title, versions).toAbsolutePath();
	}

	/**
	 * Runs a plan several times at once. The runs begin each step together, so that the
	 * load of the machine hits them alike.
	 * @param title the name of the history, and of the folder for its logs
	 * @param plan the plan
	 * @param versions for each run its versions, such as {@code 0.4+present}, which are
	 * given to the seats in turn
	 * @return the outcome of each run
	 */
	static List<Outcome> sideBySide(String title, Plan plan, String... versions) throws InterruptedException {
		Phaser steps = new Phaser(versions.length);
		List<Callable<Outcome>> runs = new ArrayList<>();
		for (String each : versions) {
			runs.add(() -> {
				try {
					return new Run(title, plan, each).carryOut(steps);
				}
				finally {
					steps.forceTermination();
				}
			});
		}
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			List<Outcome> outcomes = new ArrayList<>();
			for (Future<Outcome> run : threads.invokeAll(runs)) {
				outcomes.add(run.get());
				System.out.printf("HISTORY %s on %s: %s%n", title, versions[outcomes.size() - 1], run.get().service());
			}
			return outcomes;
		}
		catch (ExecutionException ex) {
			throw new AssertionError("The history " + title + " did not come to its end: " + plan, ex.getCause());
		}
		finally {
			threads.shutdownNow();
		}
	}

	private static synchronized String classPath(String version) throws IOException, InterruptedException {
		if (!classPaths.containsKey(version)) {
			String all = version.equals(PRESENT) ? System.getProperty("java.class.path")
					: ReleasedJars.classPath(version);
			classPaths.put(version,
					Stream.of(all.split(":", -1))
						.filter((entry) -> !entry.endsWith(".jar") || NEEDED_JAR.matcher(entry).find())
						.collect(Collectors.joining(":")));
		}
		return classPaths.get(version);
	}

	private Outcome carryOut(Phaser steps) throws IOException, InterruptedException {
		Files.createDirectories(this.folder);
		for (String version : this.versions) {
			classPath(version);
		}
		long measuredUntil;
		try (Servers servers = startServers()) {
			try {
				for (Step step : this.plan.steps()) {
					if (step.action() != Action.START) {
						awaitStarts();
					}
					steps.awaitAdvanceInterruptibly(steps.arrive());
					long began = System.nanoTime();
					take(step, servers);
					this.taken.add(new TimedStep(step.action(), began, System.nanoTime()));
				}
				measuredUntil = System.nanoTime();
				heal();
				awaitService();
				awaitReadersAndWriters(measuredUntil);
			}
			finally {
				this.seats.values().forEach(HistoryInstance::close);
				Files.writeString(this.folder.resolve("plan.txt"), this.plan + "\n" + this.taken + "\n");
				Files.write(this.folder.resolve("events.txt"), this.events.stream().map(Event::toLine).toList());
			}
		}
		List<Event> all = List.copyOf(this.events);
		Allowance allowance = Allowance.of(this.plan, this.taken, hasSeveralRollCalls());
		return new Outcome(Safety.violations(all),
				Service.of(all, this.measuredFrom, measuredUntil, this.plan.leaseTime(), allowance::isFairAt),
				allowance);
	}

	/** Waits until the new instances have connected, which completes their steps. */
	private void awaitStarts() {
		this.seats.values().forEach(HistoryInstance::awaitStart);
		for (int i = this.taken.size() - 1; i >= 0 && this.taken.get(i).action() == Action.START; i--) {
			this.taken.set(i, new TimedStep(Action.START, this.taken.get(i).began(), System.nanoTime()));
		}
	}

	/** Versions from 0.5 on share the present roll call, so they excuse no wait. */
	private boolean hasSeveralRollCalls() {
		return this.versions.size() > 1 && Stream.of("0.3", "0.4").anyMatch(this.versions::contains);
	}

	private Servers startServers() {
		return switch (this.plan.store()) {
			case REDIS -> new RedisServers(1);
			case THREE_REDIS -> new RedisServers(3);
			case FIVE_REDIS -> new RedisServers(5);
			case SENTINEL -> new SentinelServers();
			case POSTGRESQL -> new PostgresServers();
			case MARIADB -> new MySqlServers(InstalledServer.mariaDb());
			case MYSQL -> new MySqlServers(InstalledServer.mySql());
			case MONGODB -> new MongoServers();
			case ETCD -> new EtcdServers();
		};
	}

	private void take(Step step, Servers servers) throws IOException, InterruptedException {
		Action action = step.action();
		int number = step.number();
		switch (action) {
			case START -> {
				String version = this.versions.get(number % this.versions.size());
				HistoryInstance instance = new HistoryInstance("i" + this.starts++ + "-" + version, classPath(version),
						this.plan, servers.addresses(), this.events, this.folder);
				this.seats.put(number, instance);
			}
			case STOP, KILL -> {
				this.seats.get(number).end(action);
				this.seats.remove(number);
			}
			case WAIT -> Thread.sleep(number);
			case GRANTS -> Await.sparinglyUntil("the common lock was granted " + number + " times, see " + this.folder,
					() -> this.events.stream()
						.filter((event) -> event.is(Event.Kind.GRANTED, Event.HOT) && event.time() > this.measuredFrom)
						.count() >= number);
			case MEASURE -> {
				awaitService();
				this.measuredFrom = System.nanoTime();
			}
			case COUNT -> this.measuredFrom = System.nanoTime();
			case HEAL -> heal();
			default -> this.remedies.add(
					action.disturbsInstance() ? this.seats.get(number).strike(action) : servers.strike(action, number));
		}
	}

	private void heal() {
		this.remedies.forEach(Runnable::run);
		this.remedies.clear();
	}

	private void awaitService() {
		long now = System.nanoTime();
		if (!this.plan.mayStarve()) {
			this.seats.values().forEach((instance) -> instance.awaitLockAfter(now));
		}
		Await.sparinglyUntil("there is a leader, see " + this.folder,
				() -> this.seats.values().stream().anyMatch((instance) -> instance.hasLedAfter(now)));
	}

	/** Waits until each instance that has read-write locks has read and written again. */
	private void awaitReadersAndWriters(long time) {
		for (HistoryInstance instance : this.seats.values()) {
			if (instance.name().endsWith(PRESENT)) {
				for (String side : List.of(Event.READING + 0, Event.WRITING)) {
					Await.sparinglyUntil(instance.name() + " is granted '" + side + "', see " + this.folder,
							() -> this.events.stream()
								.anyMatch((event) -> event.is(Event.Kind.GRANTED, side) && event.time() > time
										&& event.instance().equals(instance.name())));
				}
			}
		}
	}

	/**
	 * What a run has shown.
	 *
	 * @param violations the violations of exclusion and of rising tokens
	 * @param service how well the instances were served
	 * @param allowance by how much the service may be worse than on another version
	 */
	record Outcome(List<String> violations, Service service, Allowance allowance) {
	}

}
