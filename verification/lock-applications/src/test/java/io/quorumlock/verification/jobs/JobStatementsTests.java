package io.quorumlock.verification.jobs;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** Counts the SQL statements of a run on a real PostgreSQL. */
@Tag("gate")
class JobStatementsTests {

	private static final int RUNS = 12;

	/**
	 * Polls and renewals may fall into any run, so the test looks at the cheapest one.
	 */
	@Test
	void runTakesFiveStatementsAndOneOnTheOtherInstance() {
		try (PostgresDatabase database = PostgresDatabase.create();
				Instance runner = new Instance(database);
				Instance other = new Instance(database)) {
			List<Integer> ofRunner = new ArrayList<>();
			List<Integer> ofOther = new ArrayList<>();
			Runnable work = () -> {
				Await.until("the start is saved",
						() -> other.job().readStatus().join().state() == JobStatus.State.RUNNING);
				ofOther.add(other.tick(() -> {
				}));
			};
			while (ofRunner.size() < RUNS) {
				int statements = runner.tick(work);
				if (ofOther.size() > ofRunner.size()) {
					ofRunner.add(statements);
				}
			}
			System.out.println("Statements of the runner: " + ofRunner + ", of the other instance: " + ofOther);
			assertThat(Collections.min(ofRunner)).isEqualTo(5);
			assertThat(Collections.min(ofOther)).isEqualTo(1);
		}
	}

	private static final class Instance implements AutoCloseable {

		private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

		private final AtomicInteger statements = new AtomicInteger();

		Instance(PostgresDatabase database) {
			TestPropertyValues.of("lock.namespace=shop").applyTo(this.context);
			new Unhurried().initialize(this.context);
			this.context.registerBean(DataSource.class,
					() -> (DataSource) counting(DataSource.class, database.dataSource()));
			this.context.register(Application.class, Reports.class);
			this.context.refresh();
		}

		JobPoller job() {
			return this.context.getBean(JobCoordinator.class).registry().find("report");
		}

		/**
		 * Has the scheduler call the job, and returns the number of statements meanwhile.
		 */
		int tick(Runnable work) {
			this.context.getBean(Reports.class).setWork(work);
			int before = this.statements.get();
			CompletableFuture<Integer> after = new CompletableFuture<>();
			job().job().origin().handle().call(TaskCallReason.TICK, () -> after.complete(this.statements.get()));
			return after.join() - before;
		}

		private Object counting(Class<?> type, Object target) {
			return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type },
					(proxy, method, arguments) -> {
						if (method.getName().matches("execute.*|commit|rollback|isValid")) {
							this.statements.incrementAndGet();
						}
						Object result = AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
						Class<?> returned = method.getReturnType();
						return (returned == Connection.class || Statement.class.isAssignableFrom(returned))
								? counting(returned, result) : result;
					});
		}

		@Override
		public void close() {
			this.context.close();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class,
			JdbcLockAutoConfiguration.class })
	static class Application {

	}

	/** Is always due, but only the test calls it. */
	static class Reports {

		private volatile Runnable work;

		void setWork(Runnable work) {
			this.work = work;
		}

		@Scheduled(initialDelayString = "1d", fixedRate = 1)
		@DistributedLock("report")
		void report() {
			this.work.run();
		}

	}

}
