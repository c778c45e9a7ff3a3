package io.quorumlock.spring.fake;

import io.quorumlock.spring.schedule.polling.JobHost;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import io.quorumlock.spring.time.SystemTimeSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;

/**
 * For tests without scheduled methods.
 */
public final class NoScheduledRuns {

	private NoScheduledRuns() {
	}

	/**
	 * Creates runs that nothing was added to.
	 * @return the runs
	 */
	public static JobCoordinator create() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		JobHost host = new JobHost(beans, JobStore::none, new SystemTimeSource(false),
				new TaskSchedulerDecorator(beans, new TaskOwners(beans)), () -> false, (role) -> null);
		return new JobCoordinator(host, new JobDefinitionReader((text) -> text));
	}

}
