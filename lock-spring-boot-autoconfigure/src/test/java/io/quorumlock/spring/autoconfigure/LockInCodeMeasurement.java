package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.ActionContext;
import io.quorumlock.spring.transaction.LeaseWatcher;
import io.quorumlock.spring.transaction.TransactionListeners;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what the watch over unprotected leases adds to {@code acquire} and to a
 * transaction without a lease, and compares the template with the annotation. The lease
 * is retained and the transactions do nothing, so that no round trip hides the
 * difference.
 */
@RealTime
class LockInCodeMeasurement {

	private static final int ROUNDS = 15;

	private static final int CALLS = 100_000;

	private static final LeaseRequest REQUEST = LeaseRequest.of("account").withRetain(Duration.ofMinutes(1));

	@Test
	void measure() {
		try (LockingApplication application = new LockingApplication((context) -> context.register(Annotated.class),
				"lock.locks.account.retain=1m")) {
			QuorumLockManager manager = application.manager();
			ActionContext watching = manager.engine().actionContext();
			compare("acquire and close", "unwatched", () -> acquire(manager, ActionContext.NONE), "watched",
					() -> acquire(manager, watching));
			TransactionListeners listeners = application.context.getBean(TransactionListeners.class);
			TransactionTemplate without = transactions(listeners, false);
			TransactionTemplate with = transactions(listeners, true);
			compare("a transaction without a lease", "unwatched", () -> without.execute((status) -> status), "watched",
					() -> with.execute((status) -> status));
			Annotated annotated = application.context.getBean(Annotated.class);
			LockTemplate template = application.template();
			compare("a locked call", "annotation", annotated::run, "template", () -> template.run(REQUEST, () -> {
			}));
		}
	}

	private static void acquire(QuorumLockManager manager, ActionContext context) {
		QuorumLockManager.internalsOf(manager).executeIn(() -> context);
		try {
			manager.acquire(REQUEST).close();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static TransactionTemplate transactions(TransactionListeners listeners, boolean watched) {
		AbstractPlatformTransactionManager manager = new WithoutResource();
		listeners.addTo(manager);
		manager.getTransactionExecutionListeners().removeIf((each) -> !watched && each instanceof LeaseWatcher);
		return new TransactionTemplate(manager);
	}

	private static void compare(String subject, String firstName, Runnable first, String secondName, Runnable second) {
		List<Long> ofFirst = new ArrayList<>();
		List<Long> ofSecond = new ArrayList<>();
		for (int round = 0; round < ROUNDS; round++) {
			ofFirst.add(nanosPerCall(first));
			ofSecond.add(nanosPerCall(second));
		}
		long one = median(ofFirst);
		long other = median(ofSecond);
		assertThat(one).isPositive();
		System.out.printf("%s: %s %d ns, %s %d ns, ratio %.2f%n", subject, firstName, one, secondName, other,
				(double) other / one);
	}

	private static long nanosPerCall(Runnable call) {
		long start = System.nanoTime();
		for (int i = 0; i < CALLS; i++) {
			call.run();
		}
		return (System.nanoTime() - start) / CALLS;
	}

	private static long median(List<Long> values) {
		return values.stream().sorted().toList().get(values.size() / 2);
	}

	static class Annotated {

		@DistributedLock("account")
		public void run() {
		}

	}

	@SuppressWarnings("serial")
	private static final class WithoutResource extends AbstractPlatformTransactionManager {

		@Override
		protected Object doGetTransaction() {
			return this;
		}

		@Override
		protected void doBegin(Object transaction, TransactionDefinition definition) {
		}

		@Override
		protected void doCommit(DefaultTransactionStatus status) {
		}

		@Override
		protected void doRollback(DefaultTransactionStatus status) {
		}

	}

}
