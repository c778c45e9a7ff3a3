package io.quorumlock.spring.fake;

import io.quorumlock.spring.schedule.JobStore;
import io.quorumlock.spring.schedule.ScheduledRuns;
import io.quorumlock.time.Ticker;

import org.springframework.beans.factory.support.StaticListableBeanFactory;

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
		return new ScheduledRuns(new StaticListableBeanFactory(), new JobStore(() -> null, Ticker.system()), false,
				() -> false);
	}

}
