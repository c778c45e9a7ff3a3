package com.example.batch;

import io.quorumlock.annotation.DistributedLock;

import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.JobExecutionException;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.repository.JobRepository;

/** Runs a job of Spring Batch on one instance at a time. */
class ImportLauncher {

	private final JobRepository repository;

	private final JobOperator operator;

	private final Job job;

	ImportLauncher(JobRepository repository, JobOperator operator, Job job) {
		this.repository = repository;
		this.operator = operator;
		this.job = job;
	}

	// tag::recover[]
	@DistributedLock("import")
	public JobExecution launch(JobParameters parameters) throws JobExecutionException {
		this.repository.findRunningJobExecutions(this.job.getName()).forEach(this.operator::recover);
		return this.operator.start(this.job, parameters);
	}
	// end::recover[]

}
