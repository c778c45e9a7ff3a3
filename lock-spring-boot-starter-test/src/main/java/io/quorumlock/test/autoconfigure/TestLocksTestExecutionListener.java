package io.quorumlock.test.autoconfigure;

import java.util.function.Consumer;

import io.quorumlock.test.TestLocks;

import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.util.ClassUtils;

/** Resets the locks, so that test methods do not affect each other. */
class TestLocksTestExecutionListener extends AbstractTestExecutionListener {

	private static final String POSTPONED = TestLocksTestExecutionListener.class.getName() + ".postponed";

	private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
			"org.springframework.transaction.TransactionStatus", TestLocksTestExecutionListener.class.getClassLoader());

	/**
	 * Resets a cached context. Spring may have paused it after earlier tests, which made
	 * it give up its roles.
	 */
	@Override
	public void beforeTestClass(TestContext testContext) {
		with(testContext, TestLocks::reset);
	}

	@Override
	public void beforeTestMethod(TestContext testContext) {
		with(testContext, TestLocks::settle);
	}

	/**
	 * Resets the locks before the mocks are reset, because the listeners of a role may
	 * call them. Only a transaction that is yet to commit still needs its locks.
	 */
	@Override
	public void afterTestMethod(TestContext testContext) {
		boolean commits = HAS_TRANSACTIONS && TestTransaction.isActive() && !TestTransaction.isFlaggedForRollback();
		with(testContext, (locks) -> {
			if (commits && !locks.held().isEmpty()) {
				testContext.setAttribute(POSTPONED, true);
			}
			else {
				locks.reset();
			}
		});
	}

	private static void with(TestContext testContext, Consumer<TestLocks> action) {
		if (testContext.hasApplicationContext()) {
			ApplicationContext context = testContext.getApplicationContext();
			context.getBeanProvider(TestLocks.class).ifAvailable(action);
		}
	}

	/** Resets the locks after the transaction of a test has committed. */
	static class AfterCommit extends AbstractTestExecutionListener {

		/**
		 * Comes just before Spring's listener for transactions, whose order is 4000.
		 * After a test, the listeners are called in the reverse order.
		 */
		@Override
		public int getOrder() {
			return 3999;
		}

		@Override
		public void afterTestMethod(TestContext testContext) {
			if (testContext.removeAttribute(POSTPONED) != null) {
				with(testContext, TestLocks::reset);
			}
		}

	}

}
