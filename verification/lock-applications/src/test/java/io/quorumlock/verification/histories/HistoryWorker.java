package io.quorumlock.verification.histories;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockException;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.Event.Kind;

import org.springframework.util.ClassUtils;

/**
 * The program of an instance. It uses locks and roles through the public API, and prints
 * an {@link Event} for all that it sees. It shuts down in order when its input ends.
 */
@RealTime
final class HistoryWorker {

	private static final int SAMPLE_MILLIS = 100;

	private final PrintStream out;

	private final String name;

	private final QuorumLockManager locks;

	private final List<Thread> threads = new ArrayList<>();

	private volatile boolean stopping;

	private HistoryWorker(PrintStream out, String name, QuorumLockManager locks) {
		this.out = out;
		this.name = name;
		this.locks = locks;
	}

	/**
	 * Runs an instance.
	 * @param arguments its name, its lease time, its restart guard, and the addresses
	 */
	public static void main(String[] arguments) {
		// What is logged must not come between the events
		PrintStream out = System.out;
		System.setOut(System.err);
		Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
			failure.printStackTrace();
			if (thread.getName().equals("main") || thread.getName().startsWith("worker-")) {
				Runtime.getRuntime().halt(1);
			}
		});
		Duration leaseTime = Duration.parse(arguments[1]);
		QuorumLockManager locks = new Connector(arguments[0], leaseTime, Duration.parse(arguments[2]))
			.connect(Arrays.copyOfRange(arguments, 3, arguments.length));
		new HistoryWorker(out, arguments[0], locks).run(leaseTime);
		Runtime.getRuntime().halt(0);
	}

	private void run(Duration leaseTime) {
		report(System.nanoTime(), Kind.STARTED, "-", 0, 0);
		QuorumLeaderElection election = election();
		repeat(() -> call(Event.HOT, 100, 2));
		repeat(() -> call(Event.LONG, leaseTime.toMillis() * 3 / 2, 200));
		repeat(() -> call(Event.OWN_LOCK + this.name, 0, 250));
		if (hasReadWriteLocks()) {
			LeaseRequest tenant = LeaseRequest.of("tenant", "7");
			repeat(() -> call(Event.READING + 0, tenant.withAccess(LockAccess.SHARED), 300, 100));
			repeat(() -> call(Event.READING + 1, tenant.withAccess(LockAccess.SHARED), 100, 200));
			repeat(() -> call(Event.WRITING, tenant.withAccess(LockAccess.EXCLUSIVE), 100, 1500));
			repeat(() -> call(Event.CONVERTED, LeaseRequest.of(Event.CONVERTED).withAccess(LockAccess.EXCLUSIVE), 200,
					1500));
		}
		else {
			repeat(() -> call(Event.CONVERTED, 200, 500));
		}
		for (String role : List.of(Event.ROLE, Event.OWN_ROLE + this.name)) {
			Leadership leadership = election.campaign(role);
			repeat(() -> watch(leadership));
		}
		try {
			System.in.readAllBytes();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.stopping = true;
		this.threads.forEach(Thread::interrupt);
		election.stop().toCompletableFuture().join();
		this.locks.close();
	}

	/**
	 * Creates the election by reflection, because the releases have the internal types of
	 * its constructor in another package.
	 */
	private QuorumLeaderElection election() {
		String released = "io.quorumlock.election.";
		String prefix = ClassUtils.isPresent(released + "RoleSettings", null) ? released : released + "term.";
		try {
			Object settings = Class.forName(prefix + "RoleSettings").getMethod("defaults").invoke(null);
			Function<String, Object> settingsOfRole = (role) -> settings;
			Class<?> listener = Class.forName(prefix + "LeadershipListener");
			MethodHandle ignore = MethodHandles.empty(MethodType.methodType(void.class, Object.class));
			return QuorumLeaderElection.class.getConstructor(QuorumLockManager.class, Function.class, listener)
				.newInstance(this.locks, settingsOfRole, MethodHandleProxies.asInterfaceInstance(listener, ignore));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static boolean hasReadWriteLocks() {
		return Stream.of(Lease.class.getMethods()).anyMatch((method) -> method.getName().equals("access"));
	}

	private void repeat(Task task) {
		Thread thread = new Thread(() -> {
			try {
				while (!this.stopping) {
					task.run();
				}
			}
			catch (InterruptedException | RuntimeException ex) {
				if (!this.stopping) {
					throw new IllegalStateException(ex);
				}
			}
		}, "worker-" + this.threads.size());
		this.threads.add(thread);
		thread.start();
	}

	private void call(String lock, long holdMillis, long pauseMillis) throws InterruptedException {
		call(lock, LeaseRequest.of(lock), holdMillis, pauseMillis);
	}

	/** Makes one call, whose events have {@code lock} as the name of their lock. */
	private void call(String lock, LeaseRequest request, long holdMillis, long pauseMillis)
			throws InterruptedException {
		long askedAt = System.nanoTime();
		try (Lease lease = this.locks.acquire(request)) {
			report(System.nanoTime(), Kind.GRANTED, lock, lease.fencingToken().value(), askedAt);
			hold(lease, lock, holdMillis);
		}
		catch (LeaseLostException ex) {
			// The samples of the lease report this
		}
		catch (LockException ex) {
			report(System.nanoTime(), Kind.FAILED, lock, 0, 0);
			// Otherwise a version that fails sooner would seem to fail more often
			TimeUnit.NANOSECONDS.sleep(askedAt + TimeUnit.SECONDS.toNanos(1) - System.nanoTime());
		}
		Thread.sleep(pauseMillis);
	}

	private void hold(Lease lease, String lock, long millis) throws InterruptedException {
		long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
		while (true) {
			long time = System.nanoTime();
			long remaining = lease.remaining().toNanos();
			boolean isHeld = lease.isHeld();
			report(time, isHeld ? Kind.HELD : Kind.LOST, lock, lease.fencingToken().value(), remaining);
			if (!isHeld || time >= end) {
				return;
			}
			Thread.sleep(Math.min(SAMPLE_MILLIS, TimeUnit.NANOSECONDS.toMillis(end - time) + 1));
		}
	}

	/** Follows a role until one of its terms has ended. */
	private void watch(Leadership role) throws InterruptedException {
		long term = term(role);
		if (term == 0) {
			Thread.sleep(SAMPLE_MILLIS);
			return;
		}
		// Nobody knows when the campaign asked for this term
		report(System.nanoTime(), Kind.GRANTED, role.role(), term, Long.MIN_VALUE);
		while (true) {
			long time = System.nanoTime();
			boolean isLeader = role.isLeader();
			if (term(role) != term) {
				report(time, Kind.LOST, role.role(), term, 0);
				return;
			}
			if (isLeader) {
				report(time, Kind.HELD, role.role(), term, 0);
			}
			Thread.sleep(SAMPLE_MILLIS);
		}
	}

	private static long term(Leadership role) {
		return role.term().map(FencingToken::value).orElse(0L);
	}

	private void report(long time, Kind kind, String lock, long token, long detail) {
		if (!this.stopping || kind == Kind.GRANTED || kind == Kind.HELD) {
			this.out.println(new Event(time, this.name, kind, lock, token, detail).toLine());
		}
	}

	private interface Task {

		void run() throws InterruptedException;

	}

}
