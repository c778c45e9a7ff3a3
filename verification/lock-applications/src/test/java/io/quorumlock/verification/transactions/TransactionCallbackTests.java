package io.quorumlock.verification.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.verification.transactions.CallerApplication.Manager;
import io.quorumlock.verification.transactions.CallerApplication.Way;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Makes a locked call with each propagation from each callback of a transaction. Nobody
 * competes, so the data and the exceptions must be those of the same call without a lock.
 */
@Tag("gate")
class TransactionCallbackTests {

	@AutoClose
	private final PostgresDatabase database = PostgresDatabase.create();

	private CallerApplication application;

	@AfterEach
	void stop() {
		if (this.application != null) {
			this.application.close();
		}
	}

	@TestFactory
	Stream<DynamicTest> lockChangesNothingWithJdbcOnPostgres() {
		return comparisons(Manager.JDBC, this.database.url());
	}

	@TestFactory
	Stream<DynamicTest> lockChangesNothingWithJpaOnPostgres() {
		return comparisons(Manager.JPA, this.database.url());
	}

	@TestFactory
	@Installed("mariadbd")
	@Tag("slow")
	Stream<DynamicTest> lockChangesNothingWithJdbcOnMariaDb() {
		return comparisons(Manager.JDBC, SharedDatabases.mariaDb());
	}

	@TestFactory
	@Installed("mariadbd")
	@Tag("slow")
	Stream<DynamicTest> lockChangesNothingWithJpaOnMariaDb() {
		return comparisons(Manager.JPA, SharedDatabases.mariaDb());
	}

	@Test
	void newTransactionAfterARollbackIsFencedWithEachLockThatItTakes() {
		try (CallerApplication shop = new CallerApplication(Manager.JDBC, this.database.url())) {
			shop.locks.run(LeaseRequest.of("stock"),
					() -> shop.transaction(Propagation.REQUIRED).executeWithoutResult((status) -> shop.book(1)));
			assertThat(shop.jdbc.update("update lock_fence set token = token * 2 where name like '%stock%'")).isOne();
			Runnable formerHolder = () -> shop.locks.run(LeaseRequest.of("stock"), () -> shop.book(2));
			TransactionTemplate ofBean = shop.transaction(Propagation.REQUIRES_NEW);
			TransactionTemplate ofOwnManager = new TransactionTemplate(
					new JdbcTransactionManager(shop.jdbc.getDataSource()), ofBean);
			List<String> seen = new ArrayList<>();
			Callbacks callbacks = new Callbacks(Callback.AFTER_COMPLETION, () -> {
				seen.add(outcome(() -> ofOwnManager.executeWithoutResult((status) -> formerHolder.run())));
				seen.add(outcome(() -> ofBean.executeWithoutResult((status) -> {
					shop.locks.run(LeaseRequest.of("stock", "7"), () -> shop.book(3));
					formerHolder.run();
				})));
			});
			shop.transaction(Propagation.REQUIRED).executeWithoutResult((status) -> {
				TransactionSynchronizationManager.registerSynchronization(callbacks);
				status.setRollbackOnly();
			});
			assertThat(seen).containsExactly("LeaseLostException", "LeaseLostException");
			assertThat(shop.takeBookings()).containsExactly(1);
		}
	}

	@Test
	void serviceThatJoinsARolledBackTransactionDoesNotFenceIt() {
		try (CallerApplication shop = new CallerApplication(Manager.JDBC, this.database.url())) {
			Callbacks callbacks = new Callbacks(Callback.AFTER_COMPLETION, () -> {
				shop.transaction(Propagation.REQUIRED)
					.executeWithoutResult(
							(status) -> shop.call(Way.ANNOTATION, Propagation.REQUIRES_NEW, "7", () -> shop.book(1)));
				shop.call(Way.ANNOTATION, Propagation.REQUIRES_NEW, "7", () -> shop.book(2));
			});
			shop.transaction(Propagation.REQUIRED).executeWithoutResult((status) -> {
				TransactionSynchronizationManager.registerSynchronization(callbacks);
				status.setRollbackOnly();
			});
			assertThat(shop.takeBookings()).containsExactly(1, 2);
		}
	}

	/** A single test of all cases could reach the time limit on a busy machine. */
	private Stream<DynamicTest> comparisons(Manager manager, String url) {
		this.application = new CallerApplication(manager, url);
		return Stream.of(End.values())
			.flatMap((end) -> Stream.of(Callback.values())
				.map((callback) -> DynamicTest.dynamicTest(end + ", " + callback, () -> compare(end, callback))));
	}

	private void compare(End end, Callback callback) {
		SoftAssertions softly = new SoftAssertions();
		for (Propagation propagation : Propagation.values()) {
			compare(new Case(end, callback, propagation, false), softly);
			compare(new Case(end, callback, propagation, true), softly);
		}
		softly.assertAll();
	}

	private void compare(Case each, SoftAssertions softly) {
		List<Object> expected = run(each, Way.NO_LOCK);
		if (!expected.contains("called")) {
			// Spring does not make this callback for this end of a transaction
			return;
		}
		for (Way way : List.of(Way.ANNOTATION, Way.TEMPLATE)) {
			softly.assertThat(run(each, way)).as("%s, %s", each, way).isEqualTo(expected);
		}
	}

	/** Returns what the application sees: its exceptions, and then the stored rows. */
	private List<Object> run(Case each, Way way) {
		CallerApplication shop = this.application;
		List<Object> seen = new ArrayList<>();
		Callbacks callbacks = new Callbacks(each.callback(), () -> {
			seen.add("called");
			seen.add(outcome(() -> shop.call(way, each.propagation(), "7", () -> {
				shop.book(3);
				shop.call(way, Propagation.REQUIRES_NEW, "8", () -> shop.book(4));
			})));
			seen.add(outcome(() -> shop.call(way, Propagation.REQUIRES_NEW, "8", () -> shop.book(5))));
		});
		shop.manager.addListener(callbacks);
		seen.add(outcome(() -> shop.transaction(Propagation.REQUIRED).executeWithoutResult((status) -> {
			callbacks.transaction = status;
			TransactionSynchronizationManager.registerSynchronization(callbacks);
			shop.readCustomer();
			shop.book(1);
			if (each.lockedBefore()) {
				shop.call(way, Propagation.REQUIRES_NEW, "7", () -> shop.book(2));
			}
			callbacks.at(Callback.NONE);
			if (each.end() == End.ROLLBACK) {
				status.setRollbackOnly();
			}
			callbacks.failsCommit = each.end() == End.FAILED_COMMIT;
		})));
		shop.manager.getTransactionExecutionListeners().remove(callbacks);
		seen.add(shop.takeBookings());
		assertThat(TransactionSynchronizationManager.getResourceMap()).as("%s, %s", each, way).isEmpty();
		return seen;
	}

	private static String outcome(Runnable work) {
		Throwable failure = catchThrowable(work::run);
		return (failure != null) ? failure.getClass().getSimpleName() : "returned";
	}

	private record Case(End end, Callback callback, Propagation propagation, boolean lockedBefore) {
	}

	private enum End {

		COMMIT, ROLLBACK, FAILED_COMMIT

	}

	private enum Callback {

		NONE, BEFORE_COMMIT, BEFORE_COMPLETION, AFTER_COMMIT, AFTER_COMPLETION, LISTENER_BEFORE_END, LISTENER_AFTER_END

	}

	/** Runs the work in one callback of the caller's transaction. */
	private static final class Callbacks implements TransactionSynchronization, TransactionExecutionListener {

		private final Callback chosen;

		private final Runnable work;

		private TransactionExecution transaction;

		private boolean failsCommit;

		Callbacks(Callback chosen, Runnable work) {
			this.chosen = chosen;
			this.work = work;
		}

		void at(Callback callback) {
			if (callback == this.chosen) {
				this.work.run();
			}
		}

		private void at(Callback callback, TransactionExecution of) {
			if (of == this.transaction) {
				at(callback);
			}
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			at(Callback.BEFORE_COMMIT);
			if (this.failsCommit) {
				throw new IllegalArgumentException("The order is invalid");
			}
		}

		@Override
		public void beforeCommit(TransactionExecution of) {
			at(Callback.LISTENER_BEFORE_END, of);
		}

		@Override
		public void beforeRollback(TransactionExecution of) {
			at(Callback.LISTENER_BEFORE_END, of);
		}

		@Override
		public void beforeCompletion() {
			at(Callback.BEFORE_COMPLETION);
		}

		@Override
		public void afterCommit() {
			at(Callback.AFTER_COMMIT);
		}

		@Override
		public void afterCommit(TransactionExecution of, Throwable failure) {
			at(Callback.LISTENER_AFTER_END, of);
		}

		@Override
		public void afterRollback(TransactionExecution of, Throwable failure) {
			at(Callback.LISTENER_AFTER_END, of);
		}

		@Override
		public void afterCompletion(int status) {
			at(Callback.AFTER_COMPLETION);
		}

	}

}
