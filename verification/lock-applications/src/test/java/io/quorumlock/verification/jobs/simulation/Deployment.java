package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Several instances of an application on one store, in virtual time. Each is a real
 * Spring context with the real interceptors, jobs and engine; only threads, clocks and
 * the network are simulated. Time begins at 08:00 UTC, and passes only while the test
 * waits.
 * <p>
 * As a JUnit extension, it ends its threads after the test, and adds the trace to a
 * failure.
 */
final class Deployment implements AutoCloseable, AfterEachCallback, TestExecutionExceptionHandler {

	static final Instant START = Instant.EPOCH.plus(SimulatedClock.EPOCH_MICROS, ChronoUnit.MICROS);

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

	private static final Duration LONGEST_WAIT = Duration.ofHours(2);

	private static final int TRACE_LINES = 120;

	private final World world;

	private final Turns turns;

	private final SimulatedStore store;

	private final LogCapture logs = new LogCapture(this::logged);

	private final List<Instance> instances = new ArrayList<>();

	private final List<Execution> executions = new ArrayList<>();

	private final List<String> trace = new ArrayList<>();

	private Function<Execution, Duration> durations = (execution) -> Duration.ofMillis(100);

	private Predicate<Execution> failures = (execution) -> false;

	private Consumer<Execution> observer = (execution) -> {
	};

	private List<String> items = List.of("a", "b", "c");

	private Duration largestSkew = Duration.ZERO;

	Deployment() {
		this(Cases.seed(), 1);
	}

	Deployment(long seed, int nodes) {
		this.world = new World(seed);
		this.turns = new Turns(this.world);
		this.store = new SimulatedStore(this.world, nodes);
	}

	/** Returns the instant of a time on the first day, such as {@code 08:30}. */
	static Instant at(String time) {
		return START.atZone(ZoneOffset.UTC).with(LocalTime.parse(time)).toInstant();
	}

	static String time(Instant instant) {
		return TIME.format(instant);
	}

	/** Starts an instance, and waits until it is ready. */
	Instance start(Class<?> jobs, String... properties) {
		Instance instance = create(List.of(jobs), properties);
		return instance.call(instance::boot);
	}

	List<Instance> start(int instances, Class<?> jobs, String... properties) {
		return Stream.generate(() -> start(jobs, properties)).limit(instances).toList();
	}

	/** Creates an instance that has yet to {@linkplain Instance#boot() boot}. */
	Instance create(List<Class<?>> beans, String... properties) {
		String name = "pod-" + this.instances.size();
		Map<String, Object> all = new LinkedHashMap<>(Map.of("lock.namespace", "shop", "lock.instance-id", name));
		Stream.of(properties).map((each) -> each.split("=", 2)).forEach((pair) -> all.put(pair[0], pair[1]));
		long skew = random().nextLong(-this.largestSkew.toMillis(), this.largestSkew.toMillis() + 1);
		note(name + " starts with " + beans.stream().map(Class::getSimpleName).toList() + " " + List.of(properties));
		Instance instance = new Instance(this,
				new SimulatedProcess(name, this.world, this.turns, Duration.ofMillis(skew)), beans, all);
		this.instances.add(instance);
		return instance;
	}

	void runFor(Duration time) {
		this.turns.run(this.world.now() + time.toNanos(), () -> false);
	}

	/** Lets time pass until a time on the first day, such as {@code 08:30}. */
	void runTo(String time) {
		assertThat(at(time)).as("the time to run to").isAfterOrEqualTo(now());
		runFor(Duration.between(now(), at(time)));
	}

	void runUntil(String what, BooleanSupplier condition) {
		this.turns.run(this.world.now() + LONGEST_WAIT.toNanos(), condition);
		assertThat(condition.getAsBoolean()).as(what).isTrue();
	}

	/** Lets time pass until some work begins for the next time. */
	Execution runUntilNext(String what) {
		int from = this.executions.size();
		Supplier<Optional<Execution>> next = () -> this.executions.subList(from, this.executions.size())
			.stream()
			.filter((execution) -> execution.what().equals(what))
			.findFirst();
		runUntil(what + " begins", () -> next.get().isPresent());
		return next.get().orElseThrow();
	}

	/** Schedules an event outside of all instances, which must not wait. */
	void after(Duration delay, Runnable event) {
		this.world.schedule(delay.toNanos(), event);
	}

	/** Sets how long some work takes from now on. */
	void takes(String what, Duration time) {
		Function<Execution, Duration> others = this.durations;
		takes((execution) -> execution.what().equals(what) ? time : others.apply(execution));
	}

	void takes(Function<Execution, Duration> durations) {
		this.durations = durations;
	}

	/** Sets which work fails from now on; all other work succeeds. */
	void fails(String... what) {
		failsIf((execution) -> List.of(what).contains(execution.what()));
	}

	void failsIf(Predicate<Execution> failures) {
		this.failures = failures;
	}

	void setItems(List<String> items) {
		this.items = items;
	}

	/** Sets by how much the clocks of new instances may be wrong. */
	void setLargestSkew(Duration skew) {
		this.largestSkew = skew;
	}

	/** Tells an observer about work at the moment when it begins. */
	void observe(Consumer<Execution> observer) {
		this.observer = observer;
	}

	void begins(Execution execution) {
		note("  begins: " + execution);
		try {
			this.observer.accept(execution);
		}
		catch (AssertionError ex) {
			this.turns.fail(ex);
		}
		this.executions.add(execution);
	}

	Duration durationOf(Execution execution) {
		return this.durations.apply(execution);
	}

	boolean isToFail(Execution execution) {
		return this.failures.test(execution);
	}

	List<String> items() {
		return this.items;
	}

	List<Execution> executions() {
		return this.executions;
	}

	List<Execution> executions(String what) {
		return this.executions.stream().filter((execution) -> execution.what().equals(what)).toList();
	}

	List<Instant> dueTimes(String what) {
		return executions(what).stream().map(Execution::dueAt).toList();
	}

	List<Instance> instances() {
		return this.instances;
	}

	SimulatedStore store() {
		return this.store;
	}

	SplittableRandom random() {
		return this.world.random();
	}

	Instant now() {
		return START.plusNanos(this.world.now());
	}

	void note(String line) {
		this.trace.add(time(now()) + " " + line);
	}

	private void logged(SimulatedProcess process, String line) {
		for (Instance instance : this.instances) {
			if (instance.process() == process && instance.isAlive()) {
				instance.log().add(line);
				note("    " + instance + " logs " + line);
			}
		}
	}

	List<String> trace() {
		return this.trace;
	}

	String endOfTrace() {
		return String.join("\n", this.trace.subList(Math.max(0, this.trace.size() - TRACE_LINES), this.trace.size()));
	}

	@Override
	public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
		failure.addSuppressed(new AssertionError("The end of the trace:\n" + endOfTrace()));
		throw failure;
	}

	@Override
	public void afterEach(ExtensionContext context) {
		close();
	}

	@Override
	public void close() {
		try {
			this.instances.forEach((instance) -> instance.process().kill());
			this.turns.close();
		}
		finally {
			this.logs.close();
		}
	}

}
