package io.quorumlock.spring.versions;

import java.time.Duration;

import io.quorumlock.job.Jobs;
import io.quorumlock.testkit.TestTimeouts;

import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.support.PeriodicTrigger;

import static io.quorumlock.spring.versions.Internals.call;

/**
 * The part of {@link CounterApplication} that schedules a job for each tenant in code,
 * which is possible since version 1.0-rc2. The jobs run only when a test says so.
 */
final class Billing {

	private Billing() {
	}

	/** Carries out a command of a test for a tenant, and returns the answer. */
	static String answer(ApplicationContext context, String command, String tenant) {
		Jobs jobs = context.getBean(Jobs.class);
		PeriodicTrigger daily = new PeriodicTrigger(Duration.ofDays(1));
		daily.setInitialDelay(Duration.ofDays(1));
		String job = jobs.schedule("billing", tenant, daily, () -> {
		}).name();
		switch (command) {
			case "run-and-pause" -> {
				jobs.runAndWait(job, TestTimeouts.LIMIT);
				jobs.pause(job);
				return CounterApplication.DONE;
			}
			case "status" -> {
				Object status = Internals.status(context, job);
				return "run by " + instance(call(status, "last")) + ", paused by " + instance(call(status, "paused"));
			}
			default -> throw new IllegalArgumentException(command);
		}
	}

	private static Object instance(Object saved) {
		return (saved != null) ? call(saved, "instance") : "nobody";
	}

}
