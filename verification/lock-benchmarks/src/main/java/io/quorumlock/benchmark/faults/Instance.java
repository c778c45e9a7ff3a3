package io.quorumlock.benchmark.faults;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.benchmark.contestant.Contestant;
import io.quorumlock.benchmark.contestant.Locks;
import io.quorumlock.benchmark.faults.Events.Kind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.Assert;

/**
 * The process of the holders, or of their rivals: a thread for each account of each
 * contestant. It is told what to do line by line.
 */
final class Instance {

	static final int ACCOUNTS = 5;

	private static final Logger logger = LoggerFactory.getLogger(Instance.class);

	private static final PrintStream reports = System.out;

	private static final long STEP_MILLIS = 100;

	private final Duration lease = Duration.parse(System.getProperty("lease"));

	private final Bank bank = new Bank(System.getProperty("bank"));

	private final Contestant contestant;

	private final Locks locks;

	private volatile boolean mayWrite;

	private Instance(Contestant contestant) {
		this.contestant = contestant;
		this.locks = contestant
			.connect(new Locks.Setup(List.of(System.getProperty(contestant.store().name()).split(",")),
					System.getProperty(contestant.store() + ".replica"), this.lease));
		Locks.Held first = acquire("warm-up-" + contestant + ProcessHandle.current().pid(), Duration.ofMinutes(1));
		Assert.state(first != null && release(first), contestant + " does not work without any fault");
	}

	public static void main(String[] contestants) throws IOException {
		System.setOut(System.err);
		Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
			logger.error("Thread {} has failed", thread.getName(), failure);
			if (thread.getName().matches("main|trial")) {
				Runtime.getRuntime().halt(1);
			}
		});
		List<Instance> instances = Stream.of(contestants).map(Contestant::valueOf).map(Instance::new).toList();
		reports.println("ready");
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
			.forEach((command) -> instances.forEach((instance) -> instance.obey(command)));
		Runtime.getRuntime().halt(0);
	}

	static List<String> accounts(Contestant contestant) {
		return IntStream.range(0, ACCOUNTS).mapToObj((i) -> contestant + "-" + i).toList();
	}

	private void obey(String command) {
		switch (command) {
			case "probe" -> start(this::probe);
			case "compete" -> accounts(this.contestant).forEach((account) -> start(() -> compete(account)));
			case "write" -> this.mayWrite = true;
			default -> {
				// The same for each contestant, so that the fault comes at the same
				// points between two renewals
				Random random = new Random(Long.getLong("seed"));
				for (String account : accounts(this.contestant)) {
					long delay = random.nextLong(this.lease.toMillis() / 3);
					start(() -> hold(account, delay));
				}
			}
		}
	}

	private void hold(String account, long delay) {
		pause(delay);
		Locks.Held held = acquire(account, Duration.ofSeconds(2));
		if (held != null) {
			if (deposit(account, held, () -> work(account, held))) {
				report(Kind.DEPOSITED, account);
			}
			report(Kind.FINISHED, account);
			if (!release(held)) {
				report(Kind.TOLD, account);
			}
		}
		report(Kind.RELEASED, account);
	}

	/** Goes on after it was told, as a holder may be past its last check. */
	private void work(String account, Locks.Held held) {
		report(Kind.READ, account);
		boolean told = false;
		boolean last;
		do {
			pause(STEP_MILLIS);
			last = this.mayWrite;
			if (!(last && told) && !attempt(held.isHeld()) && !told) {
				told = true;
				report(Kind.TOLD, account);
			}
		}
		while (!last);
	}

	private void compete(String account) {
		while (true) {
			Locks.Held held = Objects.requireNonNull(acquire(account, Duration.ofDays(1)));
			report(Kind.RIVAL_GRANTED, account);
			if (deposit(account, held, () -> pause(STEP_MILLIS))) {
				report(Kind.RIVAL_DEPOSITED, account);
				keep(held);
			}
			release(held);
		}
	}

	private static void keep(Locks.Held held) {
		while (true) {
			attempt(held.isHeld());
			pause(10 * STEP_MILLIS);
		}
	}

	/** Takes locks that nobody else wants. */
	private void probe() {
		for (int i = 0;; i++) {
			Locks.Held held = acquire("probe-" + this.contestant + i, Duration.ZERO);
			if (held != null) {
				report(Kind.PROBED, this.contestant.name());
				release(held);
				pause(STEP_MILLIS);
			}
		}
	}

	private boolean deposit(String account, Locks.Held held, Runnable work) {
		try {
			return this.bank.deposit(this.contestant, account, held.token(), work);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private Locks.@Nullable Held acquire(String name, Duration patience) {
		long end = System.nanoTime() + patience.toNanos();
		do {
			try {
				Locks.Held held = this.locks.acquire(name);
				if (held != null) {
					return held;
				}
			}
			catch (Exception ex) {
				logger.info("{}: {}", name, ex.toString());
			}
			pause(STEP_MILLIS);
		}
		while (System.nanoTime() - end < 0);
		return null;
	}

	private static boolean release(Locks.Held held) {
		return attempt(() -> {
			held.release().close();
			return true;
		});
	}

	private static boolean attempt(Callable<Boolean> call) {
		try {
			return call.call();
		}
		catch (Exception ex) {
			logger.debug("Told by an exception", ex);
			return false;
		}
	}

	private static void start(Runnable task) {
		new Thread(task, "trial").start();
	}

	private static void report(Kind kind, String account) {
		reports.println(Events.line(kind, account));
	}

	static void pause(long millis) {
		try {
			Thread.sleep(Math.max(0, millis));
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
