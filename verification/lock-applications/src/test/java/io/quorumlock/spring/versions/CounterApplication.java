package io.quorumlock.spring.versions;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/**
 * A process for one instance after the other, of the version on its class path: it uses
 * only what all versions offer. Each adds to a number in a file, which nothing but a lock
 * protects, and campaigns for a role. Standard input says what to do, line by line.
 */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class CounterApplication {

	static final String DONE = "done";

	static final String LOCK = "number";

	static final String ROLE = "head";

	static final String RELEASED = "released";

	static final String HELD = "held";

	static final String PACKAGE = "io/quorumlock/";

	/** What is logged must not come between the reports. */
	private static final PrintStream reports = System.out;

	private final String instance;

	private final LockManager locks;

	private final LeaderElection election;

	private final Job job;

	private final TickingScheduler scheduler;

	/** None before the instance was used for the first time. */
	private @Nullable Leadership leadership;

	private @Nullable Hold term;

	CounterApplication(LockManager locks, LeaderElection election, Job job, TickingScheduler scheduler) {
		this.instance = election.instanceId();
		this.locks = locks;
		this.election = election;
		this.job = job;
		this.scheduler = scheduler;
	}

	/**
	 * Runs until standard input ends.
	 * @param arguments the file with the number
	 * @throws IOException if standard input or the file cannot be read
	 */
	public static void main(String[] arguments) throws IOException {
		System.setOut(System.err);
		BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		ConfigurableApplicationContext context = null;
		try (RandomAccessFile number = new RandomAccessFile(arguments[0], "rw")) {
			for (String line = commands.readLine(); line != null; line = commands.readLine()) {
				String[] words = line.split(" ");
				try {
					String answer = DONE;
					if (words[0].equals("start")) {
						close(context);
						context = start(Arrays.copyOfRange(words, 1, words.length));
					}
					else if (words[0].equals("catalog")) {
						answer = context.getBean(Catalog.class).answer(List.of(words).subList(1, words.length));
					}
					else if (words[0].equals("documents")) {
						answer = context.getBean(Documents.class).answer(List.of(words).subList(1, words.length));
					}
					else if (words[0].equals("archive")) {
						answer = context.getBean(Archive.class).answer(List.of(words).subList(1, words.length));
					}
					else if (words[0].equals("shipping")) {
						answer = context.getBean(Shipping.class).answer(words[1]);
					}
					else if (words[0].equals("vault")) {
						answer = context.getBean(Vault.class).answer(words[1]);
					}
					else if (words[0].equals("billing")) {
						answer = Billing.answer(context, words[1], words[2]);
					}
					else if (words[0].equals("leave-letters")) {
						Letters.leave(context);
					}
					else if (words[0].equals("leave-bookmark")) {
						Bookmarks.leave(context);
					}
					else if (words[0].equals("begin-sweep")) {
						Bookmarks.beginSweep(words[1]);
					}
					else if (words[0].equals("use-portable-fence")) {
						PortableFenceState.use(words[1], words[2]);
					}
					else if (words[0].equals("step-down")) {
						answer = context.getBean(CounterApplication.class).stepDown();
					}
					else if (words[0].equals("code-sources")) {
						answer = ClassLoader.getSystemClassLoader()
							.resources(PACKAGE)
							.map(Object::toString)
							.collect(Collectors.joining(" "));
					}
					else {
						context.getBean(CounterApplication.class).run(words, number);
					}
					if (words[0].equals("stop")) {
						context.close();
					}
					reports.println(answer);
				}
				catch (Exception | AssertionError ex) {
					reports.println(ex.toString().lines().collect(Collectors.joining(" ")));
				}
			}
		}
		finally {
			close(context);
		}
	}

	private static void close(@Nullable ConfigurableApplicationContext context) {
		if (context != null) {
			context.close();
		}
	}

	static ConfigurableApplicationContext start(String[] properties) {
		return start(CounterApplication.class, properties);
	}

	static ConfigurableApplicationContext start(Class<?> source, String[] properties) {
		List<Class<?>> configurations = new ArrayList<>(List.of(AopAutoConfiguration.class,
				DataSourceAutoConfiguration.class, TaskSchedulingAutoConfiguration.class));
		if (Arrays.toString(properties).contains("spring.data.redis")) {
			configurations.add(DataRedisAutoConfiguration.class);
		}
		SpringApplicationBuilder application = new SpringApplicationBuilder(source, TickingScheduler.class);
		if (List.of(properties).contains(Catalog.ARGUMENT)) {
			application.sources(Catalog.class);
		}
		if (List.of(properties).contains(Documents.ARGUMENT)) {
			application.sources(Documents.class);
		}
		if (List.of(properties).contains(Shipping.ARGUMENT)) {
			application.sources(Shipping.class);
		}
		if (List.of(properties).contains(Archive.ARGUMENT)) {
			application.sources(Archive.class);
		}
		if (List.of(properties).contains(Vault.ARGUMENT)) {
			application.sources(Vault.class);
		}
		return application
			.sources(Configurations.getClasses(AutoConfigurations.of(configurations.toArray(Class[]::new)),
					AutoConfigurations.of(ofThisVersion())))
			.properties("spring.docker.compose.enabled=false")
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.run(properties);
	}

	private static Class<?>[] ofThisVersion() {
		return ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.startsWith("io.quorumlock."))
			.map((name) -> ClassUtils.resolveClassName(name, null))
			.toArray(Class[]::new);
	}

	private void run(String[] command, RandomAccessFile number) throws IOException, InterruptedException {
		switch (command[0]) {
			case "add" -> add(number, Integer.parseInt(command[1]));
			case "try" -> this.locks.acquire(LeaseRequest.of(LOCK).withWaitTime(Duration.ofMillis(100))).close();
			case "take" -> this.locks.acquire(LeaseRequest.of(LOCK)).close();
			case "lead" -> lead();
			case "keep" -> keep();
			case "stop" -> reportTerm();
			default -> throw new IllegalArgumentException(command[0]);
		}
	}

	private void add(RandomAccessFile number, int times) throws IOException, InterruptedException {
		if (this.leadership == null) {
			this.leadership = this.election.campaign(ROLE);
			callJob();
		}
		for (int i = 0; i < times; i++) {
			this.locks.execute(LeaseRequest.of(LOCK), (lease) -> {
				add(number, lease);
				return null;
			});
			observeTerm();
		}
	}

	@RealTime
	private void add(RandomAccessFile number, Lease lease) throws IOException {
		long token = lease.fencingToken().value();
		long from = System.nanoTime();
		number.seek(0);
		long sum = number.readLong();
		// The work, long enough for others to come in between
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(3));
		number.seek(0);
		number.writeLong(sum + 1);
		reports.println(new Hold(LOCK, this.instance, token, from, System.nanoTime()).report());
	}

	void callJob() {
		this.scheduler.tick("runHourly");
	}

	private void lead() {
		Await.until("it leads", this.leadership::isLeader);
		observeTerm();
	}

	private String stepDown() {
		Await.until("a leader is known", () -> this.leadership.leader().isPresent());
		return this.leadership.command(LeadershipCommand.StepDown.now()).toCompletableFuture().join().name();
	}

	/** Leaves behind something of each kind that a store can hold. */
	private void keep() throws InterruptedException {
		save();
		this.locks.acquire(LeaseRequest.of(HELD));
	}

	/** Saves a run of the job and a checkpoint. */
	void save() throws InterruptedException {
		callJob();
		// The job may run in the background, and has its lock until the run is saved
		Await.until("the job has run", this.job::hasRun);
		this.locks.acquire(LeaseRequest.of(Job.LOCK)).close();
		try (Lease released = this.locks.acquire(LeaseRequest.of(RELEASED))) {
			released.checkpoint("page").save("17", Duration.ofDays(365));
		}
	}

	@RealTime
	private void observeTerm() {
		long before = System.nanoTime();
		long number = this.leadership.term().map(FencingToken::value).orElse(0L);
		if (this.term != null && this.term.token() == number) {
			this.term = new Hold(ROLE, this.instance, number, this.term.from(), before);
		}
		else {
			reportTerm();
			long now = System.nanoTime();
			this.term = (number != 0) ? new Hold(ROLE, this.instance, number, now, now) : null;
		}
	}

	private void reportTerm() {
		if (this.term != null) {
			reports.println(this.term.report());
		}
		this.term = null;
	}

	@Bean
	static Job job() {
		return new Job();
	}

	static class Job {

		static final String RUN = "run";

		static final String LOCK = "hourly";

		private volatile boolean hasRun;

		@Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.HOURS)
		@DistributedLock(LOCK)
		public void runHourly() {
			this.hasRun = true;
			reports.println(RUN);
		}

		boolean hasRun() {
			return this.hasRun;
		}

	}

}
