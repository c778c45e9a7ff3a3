package io.quorumlock.verification.jobs.simulation;

import io.quorumlock.LockManager;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/** The beans of jobs, and how the application's beans depend on them. */
class JobBeansTests extends AbstractScenarioTests {

	@Test
	void usersOfJobsAreDestroyedBeforeTheLockManager() {
		ConfigurableListableBeanFactory beans = this.deployment.start(Tenants.class).context().getBeanFactory();
		assertThat(beans.getDependentBeans(beans.getBeanNamesForType(LockManager.class)[0]))
			.contains(JobCoordinator.BEAN_NAME);
		assertThat(beans.getDependentBeans(JobCoordinator.BEAN_NAME)).contains(JobCoordinator.JOBS_BEAN_NAME);
		assertThat(beans.getDependentBeans(JobCoordinator.JOBS_BEAN_NAME))
			.contains(beans.getBeanNamesForType(Tenants.class));
	}

	@Test
	void beanThatUsesAWrapperOfJobsUsesJobsToo() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerSingleton("wrapper", mock(Jobs.class));
		beans.registerDependentBean(JobCoordinator.JOBS_BEAN_NAME, "wrapper");
		beans.registerDependentBean("wrapper", "tenants");
		beans.registerDependentBean("tenants", "controller");
		assertThat(JobCoordinator.usersOfJobs(beans)).containsExactlyInAnyOrder("wrapper", "tenants");
	}

}
