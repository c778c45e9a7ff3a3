package io.quorumlock.spring.autoconfigure.actuate;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.actuate.JobRunForwarder;
import io.quorumlock.spring.actuate.LockJobsEndpoint;
import io.quorumlock.spring.actuate.LockJobsEndpointWebExtension;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the {@link LockJobsEndpoint}.
 */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnAvailableEndpoint(LockJobsEndpoint.class)
@ConditionalOnBean(JobCoordinator.class)
@Import(FormerBeanNames.class)
public final class LockJobsEndpointAutoConfiguration {

	// Not lazy, because another instance may ask for a run before this instance's
	// endpoint is first called.
	@Bean("io.quorumlock.lockJobRunForwarder")
	@Lazy(false)
	JobRunForwarder lockJobRunForwarder(JobCoordinator coordinator, Jobs jobs, ObjectProvider<LeaderElection> elections,
			ObjectProvider<EndpointAccessResolver> access, ApplicationEventPublisher events) {
		QuorumLeaderElection election = (elections.getIfUnique() instanceof QuorumLeaderElection own) ? own : null;
		JobRunForwarder runs = new JobRunForwarder(coordinator.registry(), jobs, election, events);
		if (election != null && EndpointAccess.isUnrestricted("lockjobs", access)) {
			election.acceptRuns(runs);
		}
		return runs;
	}

	@Bean("io.quorumlock.lockJobsEndpoint")
	@ConditionalOnMissingBean
	LockJobsEndpoint lockJobsEndpoint(JobCoordinator coordinator, JobRunForwarder runs) {
		return new LockJobsEndpoint(coordinator, runs);
	}

	@Bean("io.quorumlock.lockJobsEndpointWebExtension")
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
	LockJobsEndpointWebExtension lockJobsEndpointWebExtension(Jobs jobs, JobRunForwarder runs, TimeSource time) {
		return new LockJobsEndpointWebExtension(jobs, runs, time);
	}

	@Bean("io.quorumlock.lockJobsContentAdvisor")
	OperationInvokerAdvisor lockJobsContentAdvisor() {
		return LockJobsEndpointWebExtension.refusingOtherContent();
	}

}
