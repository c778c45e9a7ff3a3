package com.example.bank;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import com.example.bank.LockWay.Kind;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.job.Jobs;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.ThrowingSupplier;

/**
 * The ways to take a lock, as an application writes them. The ways that do not wait for a
 * lock try again until they get it, so that each call makes its deposit.
 */
class LockWays {

	static final String ROLE = "head-teller";

	/** Gives each task a thread of its own, which has no state from earlier tasks. */
	static final Executor WORKER = (task) -> new Thread(task, "worker").start();

	private static final String TEMPLATE = "`LockTemplate`";

	private static final String LEASE = "`acquire` and `tryAcquire`";

	private static final String ASYNCHRONOUS_LEASE = "`acquireAsync` and `tryAcquireAsync`";

	private final LockTemplate template;

	private final LockManager locks;

	private final LeaderElection election;

	private final Jobs jobs;

	private final LockingTaskExecutor shedLock;

	LockWays(LockTemplate template, LockManager locks, LeaderElection election, Jobs jobs, LockProvider provider) {
		this.template = template;
		this.locks = locks;
		this.election = election;
		this.jobs = jobs;
		this.shedLock = new DefaultLockingTaskExecutor(provider);
	}

	@LockWay("`@DistributedLock` with `@Transactional`")
	@Transactional("transactionManager")
	@DistributedLock(name = "account", key = "#key")
	public void transactional(String key, Runnable work) {
		work.run();
	}

	@LockWay("`@DistributedLock` with `@Transactional`")
	@Transactional("transactionManager")
	@DistributedLock(name = "ledger", key = "#key", access = LockAccess.EXCLUSIVE)
	public void writer(String key, Runnable work) {
		work.run();
	}

	@LockWay("`@DistributedLock` alone")
	@DistributedLock(name = "account", key = "#key")
	public void annotated(String key, Runnable work) {
		work.run();
	}

	@LockWay(TEMPLATE)
	public void run(String key, Runnable work) {
		this.template.run(request(key), work);
	}

	@LockWay(TEMPLATE)
	public void execute(String key, Runnable work) {
		this.template.execute(request(key), (lease) -> done(work));
	}

	@LockWay(TEMPLATE)
	public void tryRun(String key, Runnable work) {
		Await.until("the block has run", () -> this.template.tryRun(request(key), work));
	}

	@LockWay(TEMPLATE)
	public void tryExecute(String key, Runnable work) {
		Await.until("the block has run",
				() -> this.template.tryExecute(request(key), (lease) -> done(work)).isPresent());
	}

	@LockWay(TEMPLATE)
	public void runUnder(String key, Runnable work) throws InterruptedException {
		try (Lease lease = this.locks.acquire(request(key))) {
			this.template.runUnder(lease, work);
		}
	}

	@LockWay(TEMPLATE)
	public void executeUnderLeaseOfOtherThread(String key, Runnable work) {
		try (Lease lease = CompletableFuture
			.supplyAsync(ThrowingSupplier.of(() -> this.locks.acquire(request(key))), WORKER)
			.join()) {
			this.template.executeUnder(lease, (same) -> done(work));
		}
	}

	@LockWay("`runUnder` on a worker thread")
	public void runUnderOnWorker(String key, Runnable work) throws InterruptedException {
		try (Lease lease = this.locks.acquire(request(key))) {
			CompletableFuture.runAsync(() -> this.template.runUnder(lease, work), WORKER).join();
		}
	}

	@LockWay("`LockManager.execute`")
	public void managerExecute(String key, Runnable work) throws InterruptedException {
		this.locks.execute(request(key), (lease) -> done(work));
	}

	@LockWay(LEASE)
	@SuppressWarnings("try")
	public void acquire(String key, Runnable work) throws InterruptedException {
		try (Lease lease = this.locks.acquire(request(key))) {
			work.run();
		}
	}

	@LockWay(LEASE)
	public void tryAcquire(String key, Runnable work) {
		Await.until("the work has run", () -> {
			Optional<Lease> lease = ThrowingSupplier.of(() -> this.locks.tryAcquire(request(key))).get();
			try {
				return lease.isPresent() && done(work);
			}
			finally {
				lease.ifPresent(Lease::close);
			}
		});
	}

	@LockWay("`Jobs.forEach`, called by your code")
	public void forEach(String key, Runnable work) {
		this.jobs.forEach("account", List.of(key), (item) -> work.run());
	}

	@LockWay(value = "`@LeaderOnly` with `@Transactional`", kind = Kind.ROLE)
	@Transactional("transactionManager")
	@LeaderOnly(role = ROLE, onFollower = OnFollower.THROW)
	public void transactionalLeaderOnly(String key, Runnable work) {
		work.run();
	}

	@LockWay(value = "`@LeaderOnly` alone", kind = Kind.ROLE)
	@LeaderOnly(role = ROLE, onFollower = OnFollower.THROW)
	public void leaderOnly(String key, Runnable work) {
		work.run();
	}

	@LockWay(value = "`@LeaderOnly` with both of these", kind = Kind.ROLE_AND_LOCK)
	@Transactional("transactionManager")
	@LeaderOnly(role = ROLE, onFollower = OnFollower.THROW)
	@DistributedLock(name = "account", key = "#key")
	public void leaderOnlyAndLocked(String key, Runnable work) {
		work.run();
	}

	@LockWay(value = "`Leadership.enter()`", kind = Kind.ROLE)
	@SuppressWarnings("try")
	public void enter(String key, Runnable work) {
		try (Lease lease = this.election.leadership(ROLE).enter().orElseThrow()) {
			work.run();
		}
	}

	@LockWay(value = "`Leadership.enter()` with `runUnder`", kind = Kind.ROLE)
	public void enterAndRunUnder(String key, Runnable work) {
		try (Lease lease = this.election.leadership(ROLE).enter().orElseThrow()) {
			this.template.runUnder(lease, work);
		}
	}

	@LockWay(value = "ShedLock's `LockProvider`", kind = Kind.SHEDLOCK)
	public void shedLock(String key, Runnable work) {
		Await.until("the task has run", () -> {
			CompletableFuture<Boolean> ran = new CompletableFuture<>();
			Runnable task = () -> ran.complete(done(work));
			this.shedLock.executeWithLock(task,
					new LockConfiguration(ClockProvider.now(), key, TestTimeouts.LEASE_TIME, Duration.ZERO));
			return ran.isDone();
		});
	}

	@LockWay(value = "`@DistributedLock` with a `CompletableFuture`", kind = Kind.ASYNCHRONOUS)
	@DistributedLock(name = "account", key = "#key")
	public CompletableFuture<Void> future(String key, Runnable work) {
		return CompletableFuture.runAsync(work, WORKER);
	}

	@LockWay(value = "`@DistributedLock` with a `Mono`", kind = Kind.ASYNCHRONOUS)
	@DistributedLock(name = "account", key = "#key")
	public Mono<Boolean> mono(String key, Runnable work) {
		return Mono.fromCallable(() -> done(work)).subscribeOn(Schedulers.fromExecutor(WORKER));
	}

	@LockWay(value = "`LockManager.executeAsync`", kind = Kind.ASYNCHRONOUS)
	public CompletionStage<Void> executeAsync(String key, Runnable work) {
		return this.locks.executeAsync(request(key), (lease) -> CompletableFuture.runAsync(work, WORKER));
	}

	// The caller waits for the lease and does the work itself, which is the worst case
	@LockWay(value = ASYNCHRONOUS_LEASE, kind = Kind.ASYNCHRONOUS)
	@SuppressWarnings("try")
	public void acquireAsync(String key, Runnable work) {
		try (Lease lease = this.locks.acquireAsync(request(key)).toCompletableFuture().join()) {
			work.run();
		}
	}

	@LockWay(value = ASYNCHRONOUS_LEASE, kind = Kind.ASYNCHRONOUS)
	public void tryAcquireAsync(String key, Runnable work) {
		Await.until("the work has run", () -> {
			Optional<Lease> lease = this.locks.tryAcquireAsync(request(key)).toCompletableFuture().join();
			try {
				return lease.isPresent() && done(work);
			}
			finally {
				lease.ifPresent(Lease::close);
			}
		});
	}

	static LeaseRequest request(String key) {
		return LeaseRequest.of("account", key);
	}

	private static boolean done(Runnable work) {
		work.run();
		return true;
	}

}
