package io.quorumlock.testing;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.testkit.TestTimeouts;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jetbrains.lincheck.datastructures.verifier.EpsilonVerifier;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A few threads that act at the same time, and what must be true afterwards. Lincheck's
 * model checker runs the race many times, switches threads at other places each time, and
 * prints the interleaving that fails or hangs. It tries few switches first, and makes the
 * same choices on a machine of any speed.
 */
public final class Race {

	/**
	 * The classes in which threads must be switched, and those that call a skipped
	 * method. Lincheck does not find them itself, because it does not watch the set-up.
	 * Instrumenting the whole engine instead takes several times as long.
	 */
	private static final List<String> SHARED = Stream
		.of("quorum.lease.CallerLease", "quorum.lease.QuorumLease", "quorum.lease.LeaseState",
				"quorum.lease.LeaseGroup", "quorum.queue.LockQueue", "quorum.queue.LockQueues",
				"quorum.queue.QueuedCaller", "quorum.queue.WaitingCallers", "quorum.queue.RetainedLease",
				"quorum.queue.StoreOutage", "quorum.acquire.AcquisitionRegistry", "quorum.engine.RelayWaiter",
				"quorum.readwrite.ReaderSlot", "quorum.readwrite.ReaderGroup", "quorum.readwrite.ReadWriteLocks",
				"election.term.LeaderGate", "election.term.WorkLease", "testing.SteppedTimers", "testing.WatchedLease")
		.map("io.quorumlock."::concat)
		.toList();

	/** Lincheck creates each {@link Run} itself, and cannot pass it an argument. */
	private static Map<String, Consumer<Race>> current = Map.of();

	private final List<Executable> threads = new ArrayList<>();

	private Executable check = () -> {
	};

	private Race() {
	}

	/** Adds a thread. The race fails if the thread throws or never ends. */
	public void thread(Executable action) {
		this.threads.add(action);
	}

	/** Sets the check that runs when all threads have ended. */
	public void afterwards(Executable assertions) {
		this.check = assertions;
	}

	/**
	 * Explores races. Each call instruments the classes anew, which takes seconds, so a
	 * test class passes all its races at once. The limit against hanging applies to each
	 * interleaving, so the test itself should be open-ended.
	 * @param interleavings the most interleavings to try of each race
	 * @param races by name, the code that creates fresh objects and declares the threads,
	 * which runs before each interleaving
	 */
	public static synchronized void explore(int interleavings, Map<String, Consumer<Race>> races) {
		current = new TreeMap<>(races);
		current.keySet().removeIf((name) -> !name.contains(System.getProperty("race", "")));
		ModelCheckingOptions options = new ModelCheckingOptions().iterations(0)
			.invocationsPerIteration(interleavings)
			.verifier(EpsilonVerifier.class)
			.minimizeFailedScenario(false);
		current.keySet().forEach((name) -> options.addCustomScenario(scenario(name)));
		assertThat(current).as("races that match -Drace").isNotEmpty();
		// Lincheck takes a slow run for a deadlock, and has only this internal setting
		options.invocationTimeout$lincheck(TestTimeouts.MILLIS);
		skip(options, Run.class.getCanonicalName(), "prepare", "check");
		// No two threads share the state of these, so a switch inside would be wasted
		skip(options, "io.quorumlock.quorum.lease.LeaseGroup", "holdUntilDeadline", "end");
		skip(options, "io.quorumlock.quorum.acquire.AcquisitionRegistry", "create", "start");
		// Lincheck fails when it looks into the comparator of this pure function
		skip(options, "io.quorumlock.quorum.lease.LeaseValidity", "deadline");
		// The listeners and the standing clocks have no part in a race
		skip(options, "io.quorumlock.quorum.engine.LockListeners", "onEvent");
		skip(options, SimulatedClock.class.getName(), "nanos", "wallMicros");
		// With two processors or fewer, this reads the common pool. Lincheck would copy
		// all that it can reach from a worker that an earlier test has left there
		skip(options, CompletableFuture.class.getName(), "screenExecutor");
		options.check(Run.class);
	}

	private static ExecutionScenario scenario(String name) {
		Race race = new Race();
		current.get(name).accept(race);
		List<List<Actor>> threads = IntStream.range(0, race.threads.size())
			.mapToObj((thread) -> List.of(new Actor(method("act", int.class), List.of(thread))))
			.toList();
		return new ExecutionScenario(List.of(new Actor(method("setUp", String.class), List.of(name))), threads,
				List.of(), new Actor(method("validate"), List.of()));
	}

	private static void skip(ModelCheckingOptions options, String type, String... methods) {
		options.addGuarantee(ManagedStrategyGuaranteeKt.forClasses(type).methods(methods).ignore());
	}

	private static Method method(String name, Class<?>... parameters) {
		try {
			return Run.class.getMethod(name, parameters);
		}
		catch (NoSuchMethodException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** One interleaving of the race. It is public for Lincheck only. */
	public static final class Run {

		private final Race race = new Race();

		private Executable[] actions = {};

		private volatile @Nullable Throwable failure;

		public void setUp(String name) {
			try {
				prepare(name);
			}
			catch (Throwable ex) {
				this.failure = ex;
			}
		}

		private void prepare(String name) throws ClassNotFoundException {
			current.get(name).accept(this.race);
			this.actions = this.race.threads.toArray(new Executable[0]);
			LincheckInstrumentation lincheck = LincheckInstrumentation.INSTANCE;
			for (String type : SHARED) {
				lincheck.ensureClassHierarchyIsTransformed(Class.forName(type));
			}
			lincheck.ensureClassHierarchyIsTransformed(current.get(name).getClass().getNestHost());
		}

		public void act(int thread) {
			try {
				if (this.failure == null) {
					this.actions[thread].execute();
				}
			}
			catch (Throwable ex) {
				// Lincheck would accept the exception as a result
				this.failure = ex;
			}
		}

		@Validate
		public void validate() throws Throwable {
			check();
		}

		private void check() throws Throwable {
			Throwable thrown = this.failure;
			if (thrown != null) {
				throw thrown;
			}
			this.race.check.execute();
		}

	}

}
