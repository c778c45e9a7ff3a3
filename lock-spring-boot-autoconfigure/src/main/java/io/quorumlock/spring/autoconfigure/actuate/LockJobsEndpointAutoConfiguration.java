package io.quorumlock.spring.autoconfigure.actuate;

import io.quorumlock.job.Jobs;
import io.quorumlock.spring.actuate.LockJobsEndpoint;
import io.quorumlock.spring.actuate.LockJobsEndpointWebExtension;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the {@link LockJobsEndpoint}.
 */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnAvailableEndpoint(LockJobsEndpoint.class)
@ConditionalOnBean(JobCoordinator.class)
public final class LockJobsEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	LockJobsEndpoint lockJobsEndpoint(JobCoordinator coordinator, Jobs jobs) {
		return new LockJobsEndpoint(coordinator, jobs);
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
	LockJobsEndpointWebExtension lockJobsEndpointWebExtension(Jobs jobs, TimeSource time) {
		return new LockJobsEndpointWebExtension(jobs, time);
	}

	@Bean
	OperationInvokerAdvisor lockJobsContentAdvisor() {
		return LockJobsEndpointWebExtension.refusingOtherContent();
	}

}
