package com.example.bank;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.example.bank.LockWay.Kind;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.testkit.Await;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Two instances that add to one balance. Their races have a fixed order of events:
 * <ol>
 * <li>The second caller does all that its {@link Situation} does before the lock.
 * <li>The first caller runs up to the pause of its situation. If that pause is a freeze,
 * the store gives its lock away, and does not tell it.
 * <li>The second caller goes on. If the lock is free, the pause lasts until the second
 * caller has finished, or waits for a row of the first one.
 * </ol>
 * A role goes from the first instance to the second one in the last step.
 */
final class Bank implements AutoCloseable {

	private static final Runnable NO_PAUSE = () -> {
	};

	private final Branch first;

	private final Branch second;

	private final SingleConnectionDataSource lockConnection;

	private final SingleConnectionDataSource accountConnection;

	private final JdbcTemplate locks;

	private final JdbcTemplate accounts;

	private final String blockedQuery;

	private int keys;

	/** The lease of the latest deposit, or null if its thread could not see one. */
	private volatile Lease latest;

	private Bank(Class<?> application, String library, String locksUrl, String accountsUrl, String... properties) {
		this.lockConnection = new SingleConnectionDataSource(locksUrl, true);
		this.accountConnection = new SingleConnectionDataSource(accountsUrl, true);
		this.locks = new JdbcTemplate(this.lockConnection);
		this.accounts = new JdbcTemplate(this.accountConnection);
		this.accounts.batchUpdate("create table account (id int primary key, balance int)",
				"insert into account values (1, 0)");
		this.blockedQuery = accountsUrl.startsWith("jdbc:postgresql:") ? """
				select count(*) from pg_stat_activity
				where datname = current_database() and cardinality(pg_blocking_pids(pid)) > 0
				and query ~ 'lock_fence|update account'""" : """
				select count(*) from performance_schema.data_locks
				where object_schema = database() and lock_status = 'WAITING'
				and object_name in ('lock_fence', 'account')""";
		List<String> common = new ArrayList<>(List.of(properties));
		common.addAll(List.of("spring.datasource.url=" + locksUrl, "bank.accounts-url=" + accountsUrl));
		this.first = new Branch(application, library, with(common, "bank.branch=first"));
		this.second = new Branch(application, library, with(common, "bank.branch=second"));
	}

	private static List<String> with(List<String> properties, String property) {
		return Stream.concat(properties.stream(), Stream.of(property)).toList();
	}

	static Bank withOneManager(String url, String... properties) {
		return new Bank(BankApplication.class, "Spring Data JPA", url, url, properties);
	}

	static Bank withTwoManagers(String locksUrl, String accountsUrl) {
		return new Bank(TwoManagersApplication.class, "JdbcClient", locksUrl, accountsUrl,
				TwoManagersApplication.WITHOUT_JPA);
	}

	/**
	 * Runs a program on one instance, which leads meanwhile, and returns its warnings.
	 */
	List<String> warningsOf(boolean asLeader, Consumer<Branch> program) {
		this.first.forgetWarnings();
		if (asLeader) {
			this.first.lead();
		}
		try {
			return LibraryWarnings.during(() -> program.accept(this.first));
		}
		finally {
			if (asLeader) {
				vacateRole();
			}
		}
	}

	/** Makes a healthy call without a rival, and returns its warnings. */
	List<String> warningsOf(Program way, Situation situation) {
		return warningsOf(way.needsRole(),
				(branch) -> succeeds(deposit(branch, way, situation, newKey(), NO_PAUSE, NO_PAUSE)));
	}

	/** Makes a healthy call, and then lets the two instances race. */
	Result measure(Program way, Situation situation) {
		List<String> warnings = warningsOf(way, situation);
		this.accounts.update("update account set balance = 0");
		int succeeded = race(way, situation);
		return new Result(way, warnings, 2 - succeeded, succeeded - balance());
	}

	/** Returns a key that is no part of another key. */
	String newKey() {
		return "no" + ++this.keys + "x";
	}

	int balance() {
		return Objects.requireNonNull(this.accounts.queryForObject("select balance from account", Integer.class));
	}

	/** Returns how many of the two calls have succeeded. */
	private int race(Program way, Situation situation) {
		boolean isRole = way.needsRole();
		String key = newKey();
		Stop beforeLock = new Stop();
		Stop pause = new Stop();
		if (isRole) {
			this.first.lead();
		}
		try {
			CompletableFuture<Void> later = deposit(this.second, way, situation, key, () -> {
				beforeLock.run();
				if (isRole) {
					this.second.lead();
				}
			}, NO_PAUSE);
			beforeLock.awaitArrivalOf(later);
			CompletableFuture<Void> earlier = deposit(this.first, way, situation, key, NO_PAUSE, pause);
			pause.awaitArrivalOf(earlier);
			boolean isFree = true;
			if (situation.freezes()) {
				if (isRole) {
					expire(LockWays.ROLE);
				}
				if (way.kind() != Kind.ROLE) {
					expire(key);
				}
			}
			else {
				isFree = !isKept(isRole, key);
				if (isRole) {
					this.first.stepBack();
				}
			}
			beforeLock.open();
			if (isFree) {
				Await.until("the second caller has finished or is blocked", () -> later.isDone() || isBlocked());
			}
			pause.open();
			return (succeeds(earlier) ? 1 : 0) + (succeeds(later) ? 1 : 0);
		}
		finally {
			beforeLock.open();
			pause.open();
			if (isRole) {
				vacateRole();
			}
		}
	}

	/**
	 * Returns whether the first caller still has its lease. A release may be on its way
	 * to the store, so the lease itself is asked if the work has seen it.
	 */
	private boolean isKept(boolean isRole, String key) {
		Lease lease = this.latest;
		if (lease != null) {
			return lease.isHeld();
		}
		return isRole ? this.first.role().status().inFlight() > 0 : !heldRows(key).isEmpty();
	}

	private CompletableFuture<Void> deposit(Branch branch, Program way, Situation situation, String key,
			Runnable beforeLock, Runnable pause) {
		return CompletableFuture.runAsync(() -> situation.call(branch, () -> {
			beforeLock.run();
			way.run(branch, key, () -> {
				// Unlike Lease.current(), this does not warn if the thread has no lease
				this.latest = LeaseScope.all().stream().findFirst().orElse(null);
				situation.deposit(branch, pause);
			});
		}, pause), LockWays.WORKER);
	}

	/** Returns false if the library has refused a call, and throws any other failure. */
	private static boolean succeeds(CompletableFuture<Void> call) {
		try {
			call.join();
			return true;
		}
		catch (CompletionException ex) {
			if (Stream.<Throwable>iterate(ex, Objects::nonNull, Throwable::getCause)
				.anyMatch(LeaseLostException.class::isInstance)) {
				return false;
			}
			throw ex;
		}
	}

	private List<String> heldRows(String key) {
		return this.locks.queryForList(
				"select name from lock_name where name like ? and holder is not null and session_id <> 'expired'",
				String.class, "%" + key + "%");
	}

	/**
	 * Lets the store see a lease as expired. The holder still trusts it, as after a
	 * freeze that its clock has not noticed, so only the fence can refuse its write.
	 */
	private void expire(String key) {
		List<String> rows = heldRows(key);
		if (rows.isEmpty()) {
			throw new IllegalStateException("The first caller does not hold " + key);
		}
		rows.forEach((name) -> this.locks
			.update("update lock_name set session_id = 'expired', version = version + 1 where name = ?", name));
	}

	private boolean isBlocked() {
		return Objects.requireNonNull(this.accounts.queryForObject(this.blockedQuery, Integer.class)) > 0;
	}

	private void vacateRole() {
		this.first.stepBack();
		this.second.stepBack();
		Await.until("the role is free", () -> heldRows(LockWays.ROLE), List::isEmpty);
	}

	@Override
	public void close() {
		this.first.close();
		this.second.close();
		this.lockConnection.destroy();
		this.accountConnection.destroy();
	}

	/**
	 * What a way has done in a situation.
	 *
	 * @param way the way
	 * @param warnings the warnings of the healthy call
	 * @param refused how many calls of the race have failed
	 * @param lost how many calls of the race have succeeded, but do not count
	 */
	record Result(Program way, List<String> warnings, int refused, int lost) {

		boolean wasWarned() {
			return this.warnings.stream()
				.anyMatch(
						(warning) -> this.way.isNamedIn(warning) && warning.matches(".*(lose updates|can be lost).*"));
		}

	}

	/** A place at which a caller waits until the test lets it go on. */
	private static final class Stop implements Runnable {

		private final CompletableFuture<Boolean> arrived = new CompletableFuture<>();

		private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

		@Override
		public void run() {
			this.arrived.complete(true);
			this.opened.join();
		}

		/** Also returns if the call ends before it gets here. */
		void awaitArrivalOf(CompletableFuture<Void> call) {
			Await.until("the caller has arrived", () -> this.arrived.isDone() || call.isDone());
		}

		void open() {
			this.opened.complete(true);
		}

	}

}
