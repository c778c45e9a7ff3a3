package io.quorumlock.spring.fake;

import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobFactory;
import io.quorumlock.spring.schedule.polling.JobRegistry;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;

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
		TimeSource time = new SystemTimeSource(false);
		ApplicationState application = new ApplicationState(() -> false);
		TaskSchedulerDecorator decorator = new TaskSchedulerDecorator(beans, new TaskOwners(beans));
		JobFactory factory = new JobFactory(beans, decorator, JobStore::none, time, application, (role) -> null);
		return new JobCoordinator(new JobRegistry(factory, beans, decorator), new JobDefinitionReader((text) -> text),
				decorator, beans, JobStore::none, time, application);
	}

}
