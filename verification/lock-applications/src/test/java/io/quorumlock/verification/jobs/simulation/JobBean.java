package io.quorumlock.verification.jobs.simulation;

import io.quorumlock.job.Jobs;

import org.springframework.beans.factory.annotation.Autowired;

/** Base class for the beans whose scheduled methods perform {@link Work}. */
abstract class JobBean {

	@Autowired
	Work work;

	@Autowired
	Jobs jobs;

}
