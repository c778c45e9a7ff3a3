package io.quorumlock.spring.actuate;

import io.quorumlock.election.CommandResult;
import io.quorumlock.election.campaign.CommandReport;
import io.quorumlock.election.campaign.LeaderJobs;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.job.Jobs;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.schedule.polling.JobRegistry;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.run.JobCommand;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.context.ApplicationEventPublisher;

/**
 * Starts the run that an operator asks for. The run of a {@code @LeaderOnly} job is
 * forwarded to the leader, because an operator behind a load balancer cannot choose the
 * instance. Internal: may change in any version.
 */
public final class JobRunForwarder implements LeaderJobs {

	private static final Logger logger = Loggers.get(JobRunForwarder.class);

	private final JobRegistry registry;

	private final Jobs jobs;

	private final @Nullable QuorumLeaderElection election;

	private final ApplicationEventPublisher events;

	/**
	 * Creates a forwarder.
	 * @param election {@code null} if the application has an election of its own. All
	 * runs then start on this instance
	 */
	public JobRunForwarder(JobRegistry registry, Jobs jobs, @Nullable QuorumLeaderElection election,
			ApplicationEventPublisher events) {
		this.registry = registry;
		this.jobs = jobs;
		this.election = election;
		this.events = events;
	}

	/**
	 * Starts or forwards a run, without waiting for its end.
	 * @return {@code null} if the run starts on this instance
	 * @throws IllegalArgumentException if there is no such job
	 */
	@Nullable CommandOutcome request(String name) {
		JobState job = this.registry.find(name).job();
		String role = job.declaredLock().role();
		CommandReport report = (role != null && this.election != null)
				? EndpointWait.awaitUnlessInterrupted(this.election.requestRun(role, job.name()))
				: CommandReport.of(CommandResult.DONE);
		if (report == null) {
			return new CommandOutcome(CommandOutcome.NO_ANSWER,
					"No answer yet: the job may still run, so check its runs before you send the command again");
		}
		if (report.result() == CommandResult.DONE) {
			this.jobs.run(name);
			return null;
		}
		if (report.result() == CommandResult.FORWARDED) {
			logger.atInfo()
				.addKeyValue("job", job.name())
				.log("{} is asked to run now, on its leader {}", job.subject(), report.leader());
			this.events.publishEvent(new JobCommand(JobCommand.Type.JOB_RUN_REQUESTED, job.name(), null));
		}
		return CommandOutcome.of(report, "lockjobs");
	}

	@Override
	public boolean has(String role, String job) {
		try {
			return role.equals(this.registry.find(job).job().declaredLock().role());
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	@Override
	public void run(String role, String job) {
		if (has(role, job)) {
			this.jobs.run(job);
		}
		else {
			logger.atWarn()
				.addKeyValue("role", role)
				.log("An operator has asked for a run of a job that this instance does not have, or has disabled, "
						+ "although it leads the job's role '{}'. Transfer the role to an instance that has the job, "
						+ "and ask for the run again", role);
		}
	}

}
