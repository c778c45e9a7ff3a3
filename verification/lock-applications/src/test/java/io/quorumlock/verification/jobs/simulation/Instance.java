package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.util.ErrorHandler;

/**
 * One instance of an application in a {@link Deployment}. A method that waits for the
 * instance lets virtual time pass meanwhile.
 */
final class Instance {

	private static final SpringApplication APPLICATION = new SpringApplication();

	private final Deployment deployment;

	private final SimulatedProcess process;

	private final AnnotationConfigApplicationContext context;

	private final Map<String, Object> properties;

	private final RefreshScope scope;

	private final Instant startedAt;

	private final List<Throwable> errors = new ArrayList<>();

	private final List<String> log = new ArrayList<>();

	private final List<Instant> revocations = new ArrayList<>();

	private boolean ready;

	private Instant stoppingSince = Instant.MAX;

	private boolean killed;

	private Instant endedAt;

	Instance(Deployment deployment, SimulatedProcess process, List<Class<?>> beans, Map<String, Object> properties) {
		this.deployment = deployment;
		this.process = process;
		this.startedAt = deployment.now();
		this.context = SimulatedApplication.create(properties);
		this.context.getBeanFactory().registerSingleton("instance", this);
		this.context.getBeanFactory().registerSingleton("store", deployment.store());
		this.context.getBeanFactory().registerSingleton("work", new Work(deployment, this));
		this.properties = properties;
		this.scope = new RefreshScope(this.context);
		beans.forEach(properties.containsKey("refreshable") ? this.scope::register : this.context::register);
		this.context.addApplicationListener(ApplicationListener.forPayload((event) -> {
			if (event instanceof LeadershipRevoked) {
				this.revocations.add(deployment.now());
			}
		}));
	}

	/** Starts the application as Spring Boot does. Runs on a thread of the instance. */
	Instance boot() {
		this.context.refresh();
		this.scope.createBeans();
		this.context.publishEvent(new ApplicationReadyEvent(APPLICATION, new String[0], this.context, Duration.ZERO));
		AvailabilityChangeEvent.publish(this.context, ReadinessState.ACCEPTING_TRAFFIC);
		this.ready = true;
		return this;
	}

	/** Changes properties, which has no effect on the beans that exist. */
	void set(String... changed) {
		Stream.of(changed).map((each) -> each.split("=", 2)).forEach((pair) -> this.properties.put(pair[0], pair[1]));
	}

	/**
	 * Changes properties, and replaces the beans in the {@link RefreshScope}. Runs on a
	 * thread of the instance.
	 */
	void refresh(String... changed) {
		this.deployment.note(name() + " is refreshed with " + List.of(changed));
		set(changed);
		this.scope.destroyBeans();
		this.scope.createBeans();
	}

	RefreshScope scope() {
		return this.scope;
	}

	/** Runs code on a new thread of the instance, without waiting for it. */
	<T> CompletableFuture<T> submit(Callable<T> task) {
		CompletableFuture<T> result = new CompletableFuture<>();
		this.process.start("main", () -> {
			try {
				result.complete(task.call());
			}
			catch (Exception ex) {
				result.completeExceptionally(ex);
			}
		});
		return result;
	}

	/** Runs code on a new thread of the instance, and waits for its result. */
	<T> T call(Callable<T> task) {
		CompletableFuture<T> result = submit(task);
		this.deployment.runUntil(name() + " has answered", result::isDone);
		try {
			return result.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	void run(Runnable task) {
		call(Executors.callable(task));
	}

	void pause(String job) {
		this.deployment.note(name() + " pauses " + job);
		run(() -> jobs().pause(job, null));
	}

	void resume(String job) {
		this.deployment.note(name() + " resumes " + job);
		run(() -> jobs().resume(job));
	}

	void runNow(String job) {
		this.deployment.note(name() + " is asked to run " + job);
		run(() -> jobs().run(job));
	}

	/** Reads the status of a job from the store, as the endpoint does. */
	JobStatus status(String job) {
		return call(() -> bean(JobCoordinator.class).readStatus(job).join());
	}

	/** Returns the outcomes in the history of a job, the oldest first. */
	List<HistoryEntry.Outcome> outcomes(String job) {
		List<HistoryEntry.Outcome> outcomes = new ArrayList<>();
		status(job).runs().forEach((run) -> outcomes.add(0, run.outcome()));
		return outcomes;
	}

	/** Closes the context, and waits until the process has ended. */
	void stop() {
		beginToStop();
		this.deployment.runUntil(name() + " has stopped", this.process::isDead);
	}

	void beginToStop() {
		this.deployment.note(name() + " begins to shut down");
		this.stoppingSince = this.deployment.now();
		this.process.start("shutdown", () -> {
			this.context.close();
			end("has shut down");
		});
	}

	void kill() {
		this.killed |= isAlive();
		end("is killed");
	}

	private void end(String how) {
		if (isAlive()) {
			this.deployment.note(name() + " " + how);
			this.endedAt = this.deployment.now();
			this.process.kill();
		}
	}

	void stall(Duration time) {
		this.deployment.note(name() + " stalls for " + time);
		this.process.stall(time);
	}

	String name() {
		return this.process.name();
	}

	SimulatedProcess process() {
		return this.process;
	}

	ConfigurableApplicationContext context() {
		return this.context;
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	Jobs jobs() {
		return bean(Jobs.class);
	}

	/** Returns what the scheduler's {@link ErrorHandler} has received. */
	List<Throwable> errors() {
		return this.errors;
	}

	/** Returns what was logged at the level INFO or above, with that level in front. */
	List<String> log() {
		return this.log;
	}

	/** Returns the times at which the instance has ceased to be the leader of a role. */
	List<Instant> revocations() {
		return this.revocations;
	}

	boolean isAlive() {
		return !this.process.isDead();
	}

	/** Returns whether the instance would answer an operator. */
	boolean isServing() {
		return this.ready && !isStopping() && isAlive() && !this.process.isStalled();
	}

	boolean isStopping() {
		return !this.stoppingSince.equals(Instant.MAX);
	}

	/** Returns when the shutdown began, or {@link Instant#MAX} if it has not. */
	Instant stoppingSince() {
		return this.stoppingSince;
	}

	boolean wasKilled() {
		return this.killed;
	}

	Instant startedAt() {
		return this.startedAt;
	}

	/** Returns when the process ended, or {@link Instant#MAX} while it lives. */
	Instant endedAt() {
		return (this.endedAt != null) ? this.endedAt : Instant.MAX;
	}

	@Override
	public String toString() {
		return name();
	}

}
