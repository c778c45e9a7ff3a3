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
 * The {@link JobSupport} where nothing is scheduled, as in a template that is used
 * without an application context.
 */
public final class NoJobs implements JobSupport {

	@Override
	public @Nullable MethodJob read(Class<?> type, Method method, OnMissed onMissed,
			Consumer<InvalidAnnotation> mistakes) {
		return null;
	}

	@Override
	public boolean isScheduledAndAsync(Class<?> type, Method method) {
		return false;
	}

	@Override
	public boolean isInScheduledWork() {
		return false;
	}

	@Override
	public boolean isInTaskFromCode() {
		return false;
	}

	@Override
	public CallLeaseSource sourceInTaskFromCode(MethodCall call, @Nullable LockName lock, CallLeaseSource unscheduled,
			RunLeaseSources scheduled) {
		return unscheduled;
	}

	@Override
	public void checkSkippingCall(MethodCall call) {
	}

	@Override
	public void granted(String role) {
	}

	@Override
	public boolean mayHaveItems() {
		return false;
	}

}
