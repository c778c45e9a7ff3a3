package io.quorumlock.verification.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.LeaseLostException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.spring.autoconfigure.CounterDatabase;
import io.quorumlock.spring.autoconfigure.TransactionalApplication;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.transaction.NonJdbcFence;
import io.quorumlock.testkit.RedisQuorum;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.mock;

/**
 * Tests for locked methods and methods of the leader around, and within, transactions of
 * a real database.
 */
@Tag("gate")
class TransactionTests {

	private static final int TIMES = 40;

	private static final Runnable NOTHING = () -> {
	};

	private final FakeLockManager locks = new FakeLockManager();

	private final FakeLeaderElection election = new FakeLeaderElection();

	private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

	private final CounterDatabase database = new CounterDatabase();

	@AfterEach
	void close() {
		this.applications.forEach(ConfigurableApplicationContext::close);
		this.database.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "lockOutside", "lockWithin" })
	void noUpdateIsLostBetweenTwoInstances(String way) {
		try (RedisQuorum quorum = RedisQuorum.shared(3)) {
			List<CompletableFuture<Void>> workers = new ArrayList<>();
			for (int i = 0; i < 2; i++) {
				Orders orders = run(application(Kind.LOCK, "lock.nodes=" + quorum.nodes()));
				Consumer<Runnable> call = way.equals("lockOutside") ? orders::outside : orders::within;
				workers.add(CompletableFuture.runAsync(() -> {
					for (int time = 0; time < TIMES; time++) {
						call.accept(NOTHING);
					}
				}));
			}
			workers.forEach(CompletableFuture::join);
			assertThat(this.database.count()).isEqualTo(2 * TIMES);
		}
	}

	@ParameterizedTest
	@EnumSource
	void leaseSurroundsTheTransactionOfTheMethod(Kind kind) {
		start(kind).outside(() -> assertThat(onlyLease().releases()).isZero());
		assertThat(onlyLease().releases()).isOne();
		assertThat(this.database.count()).isOne();
	}

	@ParameterizedTest
	@EnumSource
	void leaseTakenWithinATransactionIsKeptUntilTheCommit(Kind kind) {
		start(kind).within(() -> assertThat(onlyLease().releases()).isZero());
		assertThat(onlyLease().releases()).isOne();
		assertThat(this.database.count()).isOne();
	}

	@ParameterizedTest
	@EnumSource
	void leaseTakenWithinATransactionIsKeptUntilTheRollback(Kind kind) {
		Orders orders = start(kind);
		assertThatIllegalStateException().isThrownBy(() -> orders.within(() -> {
			assertThat(onlyLease().releases()).isZero();
			throw new IllegalStateException("body");
		})).withMessage("body");
		assertThat(onlyLease().releases()).isOne();
		assertThat(this.database.count()).isZero();
	}

	@ParameterizedTest
	@EnumSource
	void severalCallsInOneTransactionHoldOneLeaseEvenAfterAStepDown(Kind kind) {
		Orders orders = start(kind);
		orders.within(() -> {
			this.election.led.clear();
			orders.within(NOTHING);
		});
		assertThat(onlyLease().releases()).isOne();
		assertThat(this.database.count()).isEqualTo(2);
	}

	@ParameterizedTest
	@EnumSource
	void transactionWithinTheTransactionHoldsTheSameLease(Kind kind) {
		Orders orders = start(kind);
		orders.within(() -> {
			orders.readSeparately();
			orders.readSeparately();
			assertThat(onlyLease().releases()).isZero();
		});
		assertThat(onlyLease().releases()).isOne();
		orders.readSeparately();
		assertThat(leases()).hasSize(2).allMatch((lease) -> lease.releases() == 1);
	}

	@ParameterizedTest
	@EnumSource
	void lossBeforeTheOuterCommitRollsBack(Kind kind) {
		Orders orders = start(kind);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> orders.within(() -> onlyLease().lose()));
		assertThat(onlyLease().releases()).isOne();
		assertThat(this.database.count()).isZero();
	}

	@ParameterizedTest
	@EnumSource
	void lossBeforeTheCommitOfTheMethodItselfRollsBack(Kind kind) {
		Orders orders = start(kind);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> orders.outside(() -> onlyLease().lose()));
		assertThat(onlyLease().releases()).isOne();
		assertThat(this.database.count()).isZero();
	}

	@ParameterizedTest
	@EnumSource
	void refuseSaysWhatToChangeAndTakesNothing(Kind kind) {
		Orders orders = start(kind, "lock.transaction=refuse");
		assertThatIllegalStateException().isThrownBy(() -> orders.within(NOTHING))
			.withMessageContaining("'" + kind.lock + "' is taken within a transaction")
			.withMessageContaining("lock.transaction");
		assertThat(leases()).isEmpty();
		orders.outside(NOTHING);
		assertThat(this.database.count()).isOne();
	}

	@ParameterizedTest
	@EnumSource
	void immediateReleasesTheLeaseBeforeTheCommit(Kind kind) {
		start(kind, "lock.transaction=immediate").within(() -> assertThat(onlyLease().releases()).isOne());
		assertThat(this.database.count()).isOne();
	}

	@ParameterizedTest
	@EnumSource
	void errorInTheFenceReleasesTheLease(Kind kind) {
		NonJdbcFence broken = mock();
		willThrow(new LinkageError("driver")).given(broken).join(any());
		Orders orders = run(
				withFakes(kind).initializers((context) -> context.getBeanFactory().registerSingleton("fence", broken)));
		assertThatExceptionOfType(LinkageError.class).isThrownBy(() -> orders.within(NOTHING));
		assertThat(onlyLease().releases()).isOne();
		assertThat(this.database.count()).isZero();
	}

	private List<FakeLease> leases() {
		return Stream.concat(this.locks.leases.stream(), this.election.entered.stream()).toList();
	}

	private FakeLease onlyLease() {
		assertThat(leases()).hasSize(1);
		return leases().get(0);
	}

	private Orders start(Kind kind, String... properties) {
		return run(withFakes(kind, properties));
	}

	private SpringApplicationBuilder withFakes(Kind kind, String... properties) {
		this.election.led.add("default");
		return application(kind, properties).initializers((context) -> {
			context.getBeanFactory().registerSingleton("locks", this.locks);
			context.getBeanFactory().registerSingleton("election", this.election);
		});
	}

	private SpringApplicationBuilder application(Kind kind, String... properties) {
		return new SpringApplicationBuilder(TransactionalApplication.class, Orders.class, kind.guard)
			.web(WebApplicationType.NONE)
			.initializers(new Unhurried())
			.properties(properties)
			.properties(this.database.property(), "logging.level.root=warn", "spring.main.banner-mode=off");
	}

	private Orders run(SpringApplicationBuilder application) {
		ConfigurableApplicationContext context = application.run();
		this.applications.add(context);
		return context.getBean(Orders.class);
	}

	enum Kind {

		LOCK(Locked.class, "counter"), LEADER(OfLeader.class, "@role/default");

		final Class<? extends Guard> guard;

		final String lock;

		Kind(Class<? extends Guard> guard, String lock) {
			this.guard = guard;
			this.lock = lock;
		}

	}

	/** Runs work in a method with one of the two annotations. */
	interface Guard {

		void run(Runnable work);

		void runInTransaction(Runnable work);

	}

	static class Locked implements Guard {

		@Override
		@DistributedLock("counter")
		public void run(Runnable work) {
			work.run();
		}

		@Override
		@DistributedLock("counter")
		@Transactional
		public void runInTransaction(Runnable work) {
			work.run();
		}

	}

	static class OfLeader implements Guard {

		@Override
		@LeaderOnly
		public void run(Runnable work) {
			work.run();
		}

		// An interrupt would end the connection before the commit is tried
		@Override
		@LeaderOnly(onLeaseLost = OnLeaseLost.CONTINUE)
		@Transactional
		public void runInTransaction(Runnable work) {
			work.run();
		}

	}

	static class Orders {

		private final Guard guard;

		private final JdbcTemplate jdbc;

		Orders(Guard guard, JdbcTemplate jdbc) {
			this.guard = guard;
			this.jdbc = jdbc;
		}

		public void outside(Runnable afterwards) {
			this.guard.runInTransaction(() -> {
				increment();
				afterwards.run();
			});
		}

		@Transactional
		public void within(Runnable afterwards) {
			increment();
			afterwards.run();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void readSeparately() {
			this.guard.run(this::read);
		}

		private void increment() {
			this.guard.run(() -> this.jdbc.update("update counter set n = ?", read() + 1));
		}

		private int read() {
			return this.jdbc.queryForObject("select n from counter", Integer.class);
		}

	}

}
