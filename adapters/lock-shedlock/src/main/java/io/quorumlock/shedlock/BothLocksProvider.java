package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.jspecify.annotations.Nullable;

/**
 * Takes each lock both from this library and from the application's former provider.
 * During a migration, that keeps out the old instances, which know only the former
 * provider. The former lock is always taken second, so that only one of the new instances
 * asks for it.
 */
public final class BothLocksProvider implements LockProvider {

	/**
	 * How long a job keeps the former lock at least. Old instances save no runs, so only
	 * the lock keeps an old instance with a late clock or timer from repeating the run.
	 */
	private static final Duration KEPT_FOR = Duration.ofMinutes(1);

	private final LockProvider leases;

	private final LockProvider legacy;

	private final Function<LockName, @Nullable JobDefinition> jobs;

	/** Creates a provider for an application without ShedLock's annotations. */
	public BothLocksProvider(LockManager manager, LockProvider legacy) {
		this(new QuorumLockProvider(manager), legacy, (name) -> null);
	}

	BothLocksProvider(LockProvider leases, LockProvider legacy, Function<LockName, @Nullable JobDefinition> jobs) {
		this.leases = leases;
		this.legacy = legacy;
		this.jobs = jobs;
	}

	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		return this.leases.lock(configuration).flatMap((first) -> {
			Optional<SimpleLock> second = Optional.empty();
			try {
				second = this.legacy.lock(kept(configuration));
				return second.map((taken) -> new Both(first, taken));
			}
			finally {
				if (second.isEmpty()) {
					// An old instance holds the former lock and is running the job.
					// Unlocking saves this scheduled time as done
					first.unlock();
				}
			}
		});
	}

	private LockConfiguration kept(LockConfiguration configuration) {
		JobDefinition job = this.jobs.apply(QuorumLockProvider.lockName(configuration.getName()));
		if (job == null) {
			return configuration;
		}
		Instant now = ClockProvider.now();
		// The lock must be free before the next scheduled time, or that run would be
		// skipped
		Duration margin = Collections.min(List.of(KEPT_FOR, job.pauseAfter(now).dividedBy(2)));
		Duration least = Collections.max(List.of(configuration.getLockAtLeastFor(), margin));
		return new LockConfiguration(now, configuration.getName(),
				Collections.max(List.of(configuration.getLockAtMostFor(), least)), least);
	}

	private static final class Both implements SimpleLock {

		private SimpleLock first;

		private SimpleLock second;

		Both(SimpleLock first, SimpleLock second) {
			this.first = first;
			this.second = second;
		}

		@Override
		public void unlock() {
			try {
				this.second.unlock();
			}
			finally {
				this.first.unlock();
			}
		}

		@Override
		public Optional<SimpleLock> extend(Duration lockAtMostFor, Duration lockAtLeastFor) {
			return this.second.extend(lockAtMostFor, lockAtLeastFor).flatMap((extended) -> {
				this.second = extended;
				return this.first.extend(lockAtMostFor, lockAtLeastFor);
			}).map((extended) -> {
				this.first = extended;
				return this;
			});
		}

	}

}
