package io.quorumlock.spring.leader;

import java.time.Duration;
import java.util.function.Supplier;

import io.quorumlock.LeaseLostException;
import io.quorumlock.annotation.NotLeaderException;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.time.TimeSource;
import org.slf4j.Logger;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;

/**
 * Calls the {@code runOnGrant} methods of a role, and wakes its jobs, at the beginning of
 * each term. Each method gets a thread of its own, because the thread that publishes the
 * grant must return before the leader's work may begin.
 */
public final class RunOnGrantListener
		implements ApplicationListener<PayloadApplicationEvent<LeadershipGranted>>, DisposableBean {

	private static final Logger logger = Loggers.get(RunOnGrantListener.class);

	private static final Duration WARM_UP_POLL = Duration.ofMillis(20);

	private final Supplier<LeaderElection> election;

	private final Supplier<LeaderInspection> inspection;

	private final JobSupport jobs;

	private final BeanFactory beans;

	private final TimeSource time;

	private volatile boolean destroyed;

	public RunOnGrantListener(Supplier<LeaderElection> election, Supplier<LeaderInspection> inspection, JobSupport jobs,
			BeanFactory beans, TimeSource time) {
		this.election = election;
		this.inspection = inspection;
		this.jobs = jobs;
		this.beans = beans;
		this.time = time;
	}

	@Override
	public void onApplicationEvent(PayloadApplicationEvent<LeadershipGranted> event) {
		start(() -> begin(event.getPayload()));
	}

	private void start(Runnable task) {
		if (!this.destroyed) {
			this.time.start("lock-granted-", task);
		}
	}

	/**
	 * Calls the methods once the term has begun. It polls while the leader is warming up,
	 * because no event announces the end of the warm-up.
	 */
	private void begin(LeadershipGranted granted) {
		Leadership leadership = this.election.get().leadership(granted.role());
		// Read the state before the term, or the end of the warm-up could be missed
		LeadershipState state = leadership.status().state();
		if (leadership.term().filter((term) -> term.value() == granted.term()).isPresent()) {
			this.inspection.get().runsOnGrant(granted.role()).forEach((run) -> start(() -> call(run)));
			this.jobs.granted(granted.role());
		}
		else if (state == LeadershipState.WARMING) {
			this.time.schedule(WARM_UP_POLL, () -> start(() -> begin(granted)));
		}
	}

	private void call(RunOnGrantMethod run) {
		try {
			run.method().call(this.beans);
		}
		catch (NotLeaderException | LeaseLostException ex) {
			logger.atDebug()
				.addKeyValue("role", run.role())
				.setCause(ex)
				.log("{} did not run to its end, as the role has been lost again", run.method());
		}
		catch (Throwable ex) {
			logger.atError()
				.addKeyValue("role", run.role())
				.setCause(ex)
				.log("{} failed when role '{}' was granted. The library does not repeat the call until this instance "
						+ "is elected again. Handle the exception in the method, and retry there if the work "
						+ "must be done", run.method(), run.role());
		}
	}

	@Override
	public void destroy() {
		this.destroyed = true;
	}

}
