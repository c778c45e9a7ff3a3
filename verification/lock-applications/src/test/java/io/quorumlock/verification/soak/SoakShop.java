package io.quorumlock.verification.soak;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.CommandResult;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand.StepDown;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.soak.Observation.Kind;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * The application of each instance. It uses only the public API of the last release. It
 * answers one command for each line of its input, and ends when its input ends.
 */
@RealTime
final class SoakShop {

	/** The command that asks how far the wall clock is from the monotonic clock. */
	static final String CLOCK = "clock";

	/** The command that asks for {@link #IN_SYNC}, or else for the health details. */
	static final String HEALTH = "health";

	/** The command that takes the given number of archived locks once. */
	static final String VISIT_ARCHIVE = "visit-archive";

	/** The command that takes each rarely used lock once. */
	static final String VISIT_ORDERS = "visit-orders";

	/** The command that starts the callers. Their arguments follow. */
	static final String START = "start";

	/** The command that waits until the callers have ended. */
	static final String STOP = "stop";

	/** The beginning of a reply, which tells it from the observations and the log. */
	static final String REPLY = "reply ";

	static final String IN_SYNC = "in sync";

	/** The lock of the job. */
	static final String JOB = "report";

	/** The name of the contended locks. */
	static final String STOCK = "stock";

	/**
	 * The property that says how far the scheduler's clock is ahead of the wall clock.
	 */
	static final String SCHEDULER_OFFSET = "soak.scheduler-offset";

	private static final Duration TERM = Duration.ofSeconds(40);

	private SoakShop() {
	}

	public static void main(String[] arguments) {
		try {
			ApplicationContext context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
				.bannerMode(Banner.Mode.OFF)
				.run(arguments);
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
				.forEach((line) -> System.out.println(REPLY + answer(context, List.of(line.split(" ", -1)))));
		}
		catch (RuntimeException | Error ex) {
			ex.printStackTrace();
			Runtime.getRuntime().halt(1);
		}
		Runtime.getRuntime().halt(0);
	}

	/** Returns the wall clock less the monotonic clock, in milliseconds. */
	static long clock() {
		return System.currentTimeMillis() - Duration.ofNanos(System.nanoTime()).toMillis();
	}

	private static String answer(ApplicationContext context, List<String> words) {
		SoakCallers callers = context.getBean(SoakCallers.class);
		switch (words.get(0)) {
			case CLOCK -> {
				return Long.toString(clock());
			}
			case HEALTH -> {
				Map<String, Object> details = context.getBean("lockHealthContributor", HealthIndicator.class)
					.health()
					.getDetails();
				return allowsNextFault(details) ? IN_SYNC : details.toString();
			}
			case VISIT_ARCHIVE -> callers.visit(SoakCallers.ARCHIVE, Integer.parseInt(words.get(1)));
			case VISIT_ORDERS -> callers.visit(SoakCallers.ORDER, SoakCallers.ORDERS);
			case START -> callers.start(Long.parseLong(words.get(1)), Long.parseLong(words.get(2)),
					Integer.parseInt(words.get(3)), Integer.parseInt(words.get(4)));
			case STOP -> callers.stop();
			default -> throw new IllegalArgumentException("There is no command " + words.get(0));
		}
		return "";
	}

	/** The condition for which the guide lets an operator wait, and nothing more. */
	private static boolean allowsNextFault(Map<String, Object> details) {
		return Boolean.TRUE.equals(details.get("instancesAgree")) && details.get("nodes") instanceof Map<?, ?> nodes
				&& nodes.values().stream().allMatch((node) -> Boolean.TRUE.equals(((Map<?, ?>) node).get("inSync")));
	}

	@EnableScheduling
	@EnableAutoConfiguration
	@Import({ SoakWitness.class, Work.class, SoakCallers.class })
	static class Application {

		@Bean
		ThreadPoolTaskScheduler taskScheduler(Environment environment) {
			ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
			scheduler.setClock(Clock.offset(Clock.systemDefaultZone(),
					Duration.parse(environment.getRequiredProperty(SCHEDULER_OFFSET))));
			return scheduler;
		}

	}

	/** The annotated methods. */
	static class Work {

		private final SoakWitness witness;

		private final LeaderElection election;

		Work(SoakWitness witness, LeaderElection election) {
			this.witness = witness;
			this.election = election;
		}

		@DistributedLock(name = STOCK, key = "#key")
		public void reserve(int key, long askedAt) {
			this.witness.hold(STOCK + "/" + key, Lease.current(), askedAt, askedAt);
		}

		@DistributedLock(JOB)
		@Scheduled(cron = "*/2 * * * * *")
		public void report() {
			long now = System.nanoTime();
			this.witness.hold(JOB, Lease.current(), now, now);
			this.witness.report(Kind.RAN, JOB, Lease.current().fencingToken().value(),
					ScheduledRun.current().dueAt().getEpochSecond(), "");
		}

		/** Steps down after a while, so that there are terms to compare. */
		@LeaderOnly(role = Observation.ROLE, runOnGrant = true)
		public void lead() {
			long now = System.nanoTime();
			Lease lease = Lease.current();
			this.witness.hold(Observation.ROLE, lease, now, now + TERM.toNanos());
			if (lease.isHeld()) {
				long term = lease.fencingToken().value();
				this.election.leadership(Observation.ROLE)
					.command(new StepDown(term, Duration.ofSeconds(1), null))
					.thenAccept((result) -> {
						if (result != CommandResult.DONE) {
							this.witness.report(Kind.LOST, Observation.ROLE, term, 0, "Stepping down gave " + result);
						}
					});
			}
		}

	}

}
