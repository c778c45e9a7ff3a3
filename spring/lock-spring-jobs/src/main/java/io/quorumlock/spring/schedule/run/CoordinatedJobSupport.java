package io.quorumlock.spring.schedule.run;

import java.lang.reflect.Method;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.method.job.MethodJob;
import io.quorumlock.spring.method.job.RunLeaseSources;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * Connects the advice for annotated methods to the {@link JobCoordinator}. It looks the
 * coordinator up when it is first needed, because Spring creates advisors before ordinary
 * beans.
 */
public final class CoordinatedJobSupport implements JobSupport {

	private final JobDefinitionReader reader;

	private final Supplier<JobCoordinator> coordinator;

	private final SkippingCallCheck skippingCalls = new SkippingCallCheck();

	public CoordinatedJobSupport(JobDefinitionReader reader, Supplier<JobCoordinator> coordinator) {
		this.reader = reader;
		this.coordinator = SingletonSupplier.of(coordinator);
	}

	@Override
	public @Nullable MethodJob read(Class<?> type, Method method, OnMissed onMissed,
			Consumer<InvalidAnnotation> mistakes) {
		JobDefinition definition = this.reader.read(type, method, onMissed, mistakes);
		if (definition != null && JobDefinitionReader.hasSchedulerLock(method)) {
			definition = definition.besideShedLock();
		}
		return (definition != null) ? new CoordinatedJob(definition, this.coordinator) : null;
	}

	@Override
	public boolean isScheduledAndAsync(Class<?> type, Method method) {
		return JobDefinitionReader.isScheduledAndAsync(type, method);
	}

	@Override
	public boolean isInScheduledWork() {
		return JobCoordinator.isInScheduledWork();
	}

	@Override
	public boolean isInTaskFromCode() {
		return JobCoordinator.isInTaskFromCode();
	}

	@Override
	public CallLeaseSource sourceInTaskFromCode(MethodCall call, @Nullable LockName lock, CallLeaseSource unscheduled,
			RunLeaseSources scheduled) {
		return JobLeaseSource.of(this.coordinator.get().claimFromCode(call, lock), unscheduled, scheduled);
	}

	@Override
	public void checkSkippingCall(MethodCall call) {
		this.skippingCalls.check(call);
	}

	@Override
	public void granted(String role) {
		this.coordinator.get().granted(role);
	}

	@Override
	public boolean mayHaveItems() {
		return this.coordinator.get().mayHaveItems();
	}

	private record CoordinatedJob(JobDefinition definition, Supplier<JobCoordinator> coordinator) implements MethodJob {

		@Override
		public boolean isEnabled() {
			return this.definition.isEnabled();
		}

		@Override
		public void register(JobLock lock, BeanMethod method) {
			this.coordinator.get().add(this.definition, lock, method);
		}

		@Override
		public boolean hasOwnSchedule() {
			return this.coordinator.get().registry().hasOwnSchedule(this.definition);
		}

		@Override
		public CallLeaseSource source(MethodCall call, CallLeaseSource unscheduled, RunLeaseSources scheduled) {
			return JobLeaseSource.of(this.definition, call, this.coordinator, unscheduled, scheduled);
		}

	}

}
