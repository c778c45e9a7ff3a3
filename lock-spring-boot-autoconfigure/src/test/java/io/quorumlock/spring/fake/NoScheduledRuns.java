package io.quorumlock.spring.fake;

import io.quorumlock.spring.schedule.JobHost;
import io.quorumlock.spring.schedule.JobStore;
import io.quorumlock.spring.schedule.ScheduledJobReader;
import io.quorumlock.spring.schedule.ScheduledRuns;
import io.quorumlock.spring.scheduler.SchedulerTap;
import io.quorumlock.spring.scheduler.TaskOwners;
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
	public static ScheduledRuns create() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		JobHost host = new JobHost(beans, new JobStore(() -> null, new SystemTimeSource(false)),
				new SchedulerTap(beans, new TaskOwners(beans)), () -> false, (role) -> null);
		return new ScheduledRuns(host, new ScheduledJobReader((text) -> text));
	}

}
