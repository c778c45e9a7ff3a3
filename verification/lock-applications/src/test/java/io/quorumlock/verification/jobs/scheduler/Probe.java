package io.quorumlock.verification.jobs.scheduler;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.Await;

import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;

/** Records the calls of the jobs of one instance, and what each call got from Spring. */
final class Probe {

	private static final ThreadLocal<Boolean> decorated = ThreadLocal.withInitial(() -> false);

	private final ObservationRegistry observations = ObservationRegistry.create();

	private final List<Call> calls = new CopyOnWriteArrayList<>();

	private final Set<String> handledErrors = ConcurrentHashMap.newKeySet();

	private final Map<String, String> endings = new ConcurrentHashMap<>();

	private final Set<String> blocked;

	private final CompletableFuture<Void> unblocked = new CompletableFuture<>();

	/** Creates a probe in which the given jobs wait until {@link #unblock()}. */
	Probe(String... blocked) {
		this.blocked = Set.of(blocked);
		this.observations.observationConfig().observationHandler((context) -> true);
	}

	/** A {@code TaskDecorator} whose effect the probe can see. */
	static Runnable decorate(Runnable task) {
		return () -> {
			decorated.set(true);
			try {
				task.run();
			}
			finally {
				decorated.remove();
			}
		};
	}

	/** The body of a job. */
	void work(String job) {
		Authentication user = SecurityContextHolder.getContext().getAuthentication();
		this.calls.add(new Call(job, ScheduledRun.current().dueAt(),
				new Surroundings(Thread.currentThread().getName().replaceAll("-?\\d+", ""),
						Thread.currentThread().toString().startsWith("VirtualThread"), decorated.get(),
						(user != null) ? user.getName() : null, isObserved())));
		try {
			if (this.blocked.contains(job)) {
				this.unblocked.get();
			}
			this.endings.put(job, "finished");
		}
		catch (InterruptedException | ExecutionException ex) {
			this.endings.put(job, "interrupted");
		}
	}

	private boolean isObserved() {
		Observation current = this.observations.getCurrentObservation();
		return current != null && "tasks.scheduled.execution".equals(current.getContext().getName());
	}

	/** An {@code ErrorHandler} that remembers the messages. */
	void handleError(Throwable error) {
		this.handledErrors.add(String.valueOf(error.getMessage()));
	}

	void awaitHandledError(String message) {
		Await.until("the ErrorHandler has got '" + message + "'", () -> this.handledErrors,
				(seen) -> seen.contains(message));
	}

	List<Call> calls(String job) {
		return this.calls.stream().filter((call) -> call.job().equals(job)).toList();
	}

	/** Waits for at least so many calls of a job, and returns what they got. */
	List<Surroundings> await(String job, int count) {
		Await.until("'" + job + "' was called " + count + " time(s)", () -> calls(job), (seen) -> seen.size() >= count);
		return calls(job).stream().map(Call::surroundings).toList();
	}

	/** Returns how the latest call of each job has ended. */
	Map<String, String> endings() {
		return Map.copyOf(this.endings);
	}

	void unblock() {
		this.unblocked.complete(null);
	}

	ObservationRegistry observations() {
		return this.observations;
	}

	record Call(String job, Instant dueAt, Surroundings surroundings) {
	}

	/**
	 * What a call got from Spring.
	 *
	 * @param threads the name of the thread without its numbers
	 * @param user the name in the security context, or {@code null}
	 */
	record Surroundings(String threads, boolean virtual, boolean decorated, String user, boolean observed) {
	}

}
