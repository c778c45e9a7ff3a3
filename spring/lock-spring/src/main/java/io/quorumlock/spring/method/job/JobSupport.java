package io.quorumlock.spring.method.job;

import java.lang.reflect.Method;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.MethodCall;
import org.jspecify.annotations.Nullable;

/**
 * The way from the advice for {@code @DistributedLock} and {@code @LeaderOnly} to the
 * jobs of an application. Implementations are thread-safe.
 */
public interface JobSupport {

	/**
	 * Reads the job of a method from its annotations. This creates no bean.
	 * @return the job, or {@code null} if the method has no repeating schedule or is
	 * asynchronous
	 */
	@Nullable MethodJob read(Class<?> type, Method method, OnMissed onMissed, Consumer<InvalidAnnotation> mistakes);

	/**
	 * Returns whether a scheduled method is also {@code @Async}, and therefore runs on
	 * every instance.
	 */
	boolean isScheduledAndAsync(Class<?> type, Method method);

	/** Returns whether the calling thread runs a scheduled method or one of its items. */
	boolean isInScheduledWork();

	/**
	 * Returns whether the calling thread runs a repeating task that was registered in
	 * code, and holds no lease yet.
	 */
	boolean isInTaskFromCode();

	/**
	 * Returns the source for a locked method that is called by a task which was
	 * registered in code.
	 * @param lock the lock, or {@code null} if it has permits or a key from an expression
	 * @param unscheduled the source if the method runs on every instance
	 * @param scheduled the source if the call is a run of a job
	 */
	CallLeaseSource sourceInTaskFromCode(MethodCall call, @Nullable LockName lock, CallLeaseSource unscheduled,
			RunLeaseSources scheduled);

	/**
	 * Checks a call that is no run of a job, and that is skipped if its lock is taken.
	 * The application may take that for a way to run a task on one instance.
	 */
	void checkSkippingCall(MethodCall call);

	/** Tells the jobs of a role that this instance has become its leader. */
	void granted(String role);

	/** Returns whether a job may lock items under names that no annotation declares. */
	boolean mayHaveItems();

}
