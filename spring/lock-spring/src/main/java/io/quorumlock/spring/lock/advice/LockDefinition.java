package io.quorumlock.spring.lock.advice;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.LockScope;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.annotation.OnUnavailable;
import io.quorumlock.spring.lock.key.CallKeys;
import io.quorumlock.spring.lock.key.KeyExpression;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.method.job.MethodJob;
import org.jspecify.annotations.Nullable;

/**
 * The {@code @DistributedLock} annotation of one method, with its placeholders resolved
 * and the properties under {@code lock.locks} applied.
 *
 * @param key the key expression, or {@code null} if only the name is locked
 * @param job the schedule, or {@code null} if this annotation does not make the method a
 * job
 */
record LockDefinition(String name, LockScope scope, @Nullable KeyExpression key, LockTimes times, int permits,
		LockAccess access, OnContention onContention, OnUnavailable onUnavailable, CallStyle style,
		@Nullable MethodJob job) {

	LeaseRequest request(LockName lock) {
		return new LeaseRequest(lock.in(this.scope), this.times.leaseTime(), waitTime(), this.times.maxHold(),
				this.times.minHold(), this.times.retain(), this.permits, this.access);
	}

	/**
	 * Adapts a request for a scheduled run. The run has its own wait time. It needs no
	 * minimum hold, because the saved run keeps other instances from repeating it.
	 */
	static LeaseRequest scheduled(LeaseRequest request, @Nullable Duration waitTime) {
		return new LeaseRequest(request.lock(), request.leaseTime(), waitTime, request.maxHold(), null,
				request.retain());
	}

	boolean isReadWrite() {
		return this.access != LockAccess.PLAIN;
	}

	/** Returns whether the lock can belong to a job, which needs an ordinary lock. */
	boolean suitsJob() {
		return this.permits == 1 && !isReadWrite();
	}

	/** Returns whether a call is skipped during another call, but not right after it. */
	boolean skipsOnlyOverlaps() {
		return this.onContention == OnContention.SKIP && this.times.minHold() == null && suitsJob();
	}

	JobLock jobLock() {
		return JobLock.of(LockName.of(this.name).in(this.scope), this.key != null);
	}

	CallKeys keys(MethodCall call, boolean withLegacyKeys) {
		KeyExpression expression = this.key;
		if (expression == null) {
			return new CallKeys(LockName.of(this.name), List.of());
		}
		return isReadWrite() ? new CallKeys(expression.singleKey(this.name, call), List.of())
				: expression.keys(this.name, call, withLegacyKeys);
	}

	/**
	 * Returns the wait time, or {@code null} for the default. With
	 * {@code onContention = SKIP}, a call waits only if a wait time is set for this lock.
	 */
	private @Nullable Duration waitTime() {
		Duration waitTime = this.times.waitTime();
		return (waitTime == null && this.onContention == OnContention.SKIP) ? Duration.ZERO : waitTime;
	}

	/**
	 * Returns whether the annotation skips a call that was refused with this exception.
	 */
	boolean skips(RuntimeException refusal) {
		return (refusal instanceof LockNotAcquiredException) ? this.onContention == OnContention.SKIP
				: this.onUnavailable == OnUnavailable.SKIP;
	}

}
