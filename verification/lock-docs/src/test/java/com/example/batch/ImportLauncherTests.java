package com.example.batch;

import java.util.concurrent.Callable;

import com.example.remedies.Instances;
import io.quorumlock.LeaseLostException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Test;

import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.configuration.annotation.EnableBatchProcessing;
import org.springframework.batch.core.configuration.annotation.EnableJdbcJobRepository;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.launch.JobExecutionAlreadyRunningException;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.core.step.tasklet.Tasklet;
import org.springframework.batch.infrastructure.item.ExecutionContext;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.transaction.PlatformTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link ImportLauncher}, with the job repository in PostgreSQL. */
class ImportLauncherTests {

	private static final JobParameters MONDAY = new JobParametersBuilder().addString("day", "monday").toJobParameters();

	@Test
	void nextHolderContinuesAJobThatHasLostItsLock() {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			new ResourceDatabasePopulator(new ClassPathResource("org/springframework/batch/core/schema-postgresql.sql"))
				.execute(database.dataSource());
			database.execute("create table imported (page int)");
			ApplicationContextRunner instance = Instances.on(database.url())
				.withUserConfiguration(Batch.class, ImportLauncher.class, Locked.class);
			instance.withPropertyValues("lost-at-page=2").run((former) -> instance.run((next) -> {
				assertThatExceptionOfType(LeaseLostException.class)
					.isThrownBy(() -> former.getBean(ImportLauncher.class).launch(MONDAY));
				assertThat(database.query("select status from batch_job_execution")).containsExactly("STARTED");
				assertThatExceptionOfType(JobExecutionAlreadyRunningException.class)
					.isThrownBy(() -> next.getBean(Locked.class)
						.call(() -> next.getBean(JobOperator.class).start(next.getBean(Job.class), MONDAY)));

				JobExecution restarted = next.getBean(ImportLauncher.class).launch(MONDAY);
				assertThat(restarted.getStatus()).isEqualTo(BatchStatus.COMPLETED);
			}));
			assertThat(database.query("select status from batch_job_execution order by job_execution_id"))
				.containsExactly("FAILED", "COMPLETED");
			assertThat(database.query("select page from imported order by page")).containsExactly("1", "2", "3");
		}
	}

	@EnableBatchProcessing
	@EnableJdbcJobRepository
	static class Batch {

		/** Imports three pages, each in a transaction of its own. */
		@Bean
		Job importJob(JobRepository repository, PlatformTransactionManager transactions, JdbcTemplate jdbc,
				ApplicationContext instance) {
			int lostAtPage = instance.getEnvironment().getProperty("lost-at-page", Integer.class, 0);
			Tasklet nextPage = (contribution, chunk) -> {
				ExecutionContext progress = contribution.getStepExecution().getExecutionContext();
				int page = progress.getInt("page", 0) + 1;
				jdbc.update("insert into imported values (?)", page);
				progress.putInt("page", page);
				if (page == lostAtPage) {
					Instances.loseCurrentLock(instance);
				}
				return RepeatStatus.continueIf(page < 3);
			};
			return new JobBuilder("import", repository)
				.start(new StepBuilder("pages", repository).tasklet(nextPage, transactions).build())
				.build();
		}

	}

	static class Locked {

		@DistributedLock("import")
		public JobExecution call(Callable<JobExecution> launch) throws Exception {
			return launch.call();
		}

	}

}
