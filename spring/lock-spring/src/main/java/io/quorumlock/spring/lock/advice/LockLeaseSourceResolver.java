package io.quorumlock.spring.lock.advice;

import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.lock.key.CallKeys;
import io.quorumlock.spring.method.call.ArgumentValidation;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.LeaseSourceResolver;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.method.job.MethodJob;
import io.quorumlock.spring.method.job.RunLeaseSources;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * Decides for each call of a {@code @DistributedLock} method which lock it needs and how
 * it acquires that lock. The resolver evaluates the key, builds the {@link LeaseRequest}
 * and returns a {@link CallLeaseSource}. It acquires nothing itself.
 * <p>
 * There are three kinds of calls:
 * <ul>
 * <li>An ordinary call gets a {@link LockLeaseSource}, which asks the
 * {@link LockManager}.
 * <li>A scheduled run gets a source of the {@link JobSupport} around the
 * {@link LockLeaseSource}, which skips the method unless the job is due. A run is either
 * the scheduler's call of a {@code @Scheduled} method, or a call within a task that was
 * scheduled from code. If other code calls a {@code @Scheduled} method, the call is an
 * ordinary one.
 * <li>In observe mode, every call gets a {@link LockLeaseSource} that does not wait and
 * that only reports a refusal. Jobs are not coordinated. If the key is illegal, the call
 * gets no source, and the method runs as if it had no annotation.
 * </ul>
 * <p>
 * The resolver runs on the caller's thread, even if a reactive method acquires its lock
 * later. It has to, because thread-local state tells whether the scheduler made the call.
 * The key is therefore evaluated once per call, not once per subscription.
 * <p>
 * The resolver keeps no state between calls and is thread-safe. It receives its
 * collaborators as suppliers, because Spring creates advisors before ordinary beans. A
 * bean that was created that early would miss its own proxies.
 */
public final class LockLeaseSourceResolver implements LeaseSourceResolver<LockDefinition> {

	private final Supplier<LockManager> locks;

	private final @Nullable Supplier<WouldHaveBlockedReporter> observed;

	private final JobSupport jobs;

	private final @Nullable Boolean formerArrayKeys;

	private final WarnOnce warnOnce = new WarnOnce(Loggers.get(LockLeaseSourceResolver.class));

	/**
	 * Creates a resolver.
	 * @param locks supplies the lock manager at the first call
	 * @param observed in observe mode, supplies the receiver of calls that would have
	 * been blocked; {@code null} if locks are enforced
	 * @param jobs the way to the jobs of the application
	 * @param formerArrayKeys whether a call whose key is a {@code byte[]} or
	 * {@code char[]} must also exclude instances of versions up to 0.3, or {@code null}
	 * if the application has not decided
	 */
	public LockLeaseSourceResolver(Supplier<LockManager> locks, @Nullable Supplier<WouldHaveBlockedReporter> observed,
			JobSupport jobs, @Nullable Boolean formerArrayKeys) {
		this.locks = SingletonSupplier.of(locks);
		this.observed = (observed != null) ? SingletonSupplier.of(observed) : null;
		this.jobs = jobs;
		this.formerArrayKeys = formerArrayKeys;
	}

	@Override
	public @Nullable CallLeaseSource source(LockDefinition definition, MethodCall call) {
		if (this.observed != null) {
			return observed(definition, () -> keys(definition, call), this.observed.get());
		}
		MethodJob job = definition.job();
		CallKeys keys = keysOrViolation(definition, call);
		LeaseRequest request = definition.request(keys.lock());
		LockLeaseSource locked = new LockLeaseSource(this.locks.get(), request, keys.legacyKeys(), definition, null);
		boolean isFromCode = this.jobs.isInTaskFromCode();
		boolean isJob = job != null && (!isFromCode || job.hasOwnSchedule());
		if (!isJob && !isFromCode) {
			if (definition.skipsOnlyOverlaps()) {
				this.jobs.checkSkippingCall(call);
			}
			return locked;
		}
		RunLeaseSources once = (waitTime) -> new LockLeaseSource(this.locks.get(),
				LockDefinition.scheduled(request, waitTime), keys.legacyKeys(), definition, null);
		LockName exclusive = definition.suitsJob() ? definition.jobLock().lock() : null;
		return (job != null && isJob) ? job.source(call, locked, once)
				: this.jobs.sourceInTaskFromCode(call, exclusive, locked, once);
	}

	@Override
	public boolean asksCacheFirst() {
		return true;
	}

	/** Returns the source for a block of the template, which is never a scheduled run. */
	@Nullable CallLeaseSource source(LockDefinition definition, LockName lock) {
		return (this.observed != null) ? observed(definition, () -> new CallKeys(lock, List.of()), this.observed.get())
				: new LockLeaseSource(this.locks.get(), definition.request(lock), List.of(), definition, null);
	}

	/** Returns the source for a run of a job that has no annotation. */
	@Nullable CallLeaseSource sourceOfRun(LockDefinition definition, LockName lock,
			BiFunction<CallLeaseSource, RunLeaseSources, CallLeaseSource> job) {
		CallLeaseSource locked = source(definition, lock);
		return (locked == null || this.observed != null) ? locked
				: job.apply(locked, (waitTime) -> new LockLeaseSource(this.locks.get(),
						LockDefinition.scheduled(definition.request(lock), waitTime), List.of(), definition, null));
	}

	/** Returns the {@linkplain CallLeaseSource#origin() origin} of all sources. */
	Object origin() {
		return this.locks.get();
	}

	/**
	 * Returns the keys of a call. If its arguments give none, a violation of their
	 * constraints takes precedence, as the caller would get that without the lock.
	 */
	private CallKeys keysOrViolation(LockDefinition definition, MethodCall call) {
		try {
			return keys(definition, call);
		}
		catch (RuntimeException ex) {
			ArgumentValidation.run(call);
			throw ex;
		}
	}

	private CallKeys keys(LockDefinition definition, MethodCall call) {
		CallKeys keys = definition.keys(call, !Boolean.FALSE.equals(this.formerArrayKeys));
		if (this.formerArrayKeys == null && !keys.legacyKeys().isEmpty()) {
			this.warnOnce.atWarn()
				.addKeyValue("lock", definition.name())
				.log("Lock '{}' has an array as its key, so each call also locks one element of the array. Unrelated "
						+ "keys can then block each other, and that element appears in logs. Set "
						+ "lock.former-array-keys to false. Set it to true only while an instance with version 0.3 "
						+ "or earlier of this library may still run", definition.name());
		}
		return keys;
	}

	private @Nullable CallLeaseSource observed(LockDefinition definition, Supplier<CallKeys> ofCall,
			WouldHaveBlockedReporter reports) {
		CallKeys keys;
		LeaseRequest request;
		try {
			keys = ofCall.get();
			request = definition.request(keys.lock()).withWaitTime(Duration.ZERO);
		}
		catch (IllegalArgumentException ex) {
			reports.refused(LockName.of(definition.name()).in(definition.scope()), ex);
			return null;
		}
		return new LockLeaseSource(this.locks.get(), request, keys.legacyKeys(), definition, reports);
	}

}
