package io.quorumlock.verification.jobs.simulation;

import java.lang.reflect.Method;
import java.util.List;

import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import net.bytebuddy.implementation.FixedValue;
import net.bytebuddy.implementation.Implementation;
import net.bytebuddy.implementation.StubMethod;
import net.bytebuddy.matcher.ElementMatchers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A rule of jobs that is left out on purpose, and the rule of the simulation that has to
 * notice. A mutant replaces the body of one method of the library, or of the store, while
 * it is applied.
 */
enum Mutant {

	FAILURE_IS_NOT_NOTED("run.ScheduledLease#failed", StubMethod.INSTANCE, "I14", JobKind.INVOICES, Fault.HANG),

	ROUND_ENDS_WITH_ITS_CALL("item.ItemRound#isActive", FixedValue.value(false), "I14", JobKind.SYNC, Fault.HANG),

	SAVE_IS_NOT_REPEATED("repository.RepeatedSave#isWorthRepeating", FixedValue.value(false), "Twice", JobKind.POLL,
			Fault.OUTAGE),

	CALLS_MAY_OVERLAP("polling.JobState#begin", FixedValue.value(true), "Overlap", JobKind.POLL, Fault.HANG),

	ITEMS_ARE_NOT_DECORATED("item.RoundCall#decorated", FixedValue.argument(1), "Thread", JobKind.POLL, Fault.HANG),

	MISSED_TIMES_ARE_NOT_NAMED("timing.JobTiming#missedBefore", FixedValue.nullValue(), "Lost", JobKind.INVOICES,
			Fault.OUTAGE),

	SKIPPED_TIMES_ARE_NOT_SHOWN("timing.JobTiming#firstWithoutRun", FixedValue.nullValue(), "Lost", JobKind.REMINDERS,
			Fault.OUTAGE),

	NOTHING_IS_OVERDUE("timing.JobTiming#overdue", FixedValue.nullValue(), "Overdue", JobKind.REMINDERS, Fault.OUTAGE),

	SCHEDULE_APPLIES_TO_THE_PAST("repository.ScheduleRecorder#inForceSince", FixedValue.nullValue(), "Past",
			JobKind.INVOICES, Fault.RESCHEDULE),

	JOB_IS_KNOWN_BY_ITS_CLASS("repository.JobStateRepository#identifyBy", StubMethod.INSTANCE, "Twice",
			JobKind.INVOICES, Fault.RENAME),

	RUNS_ARE_NOT_INHERITED("repository.StoredRuns#canBeInherited", FixedValue.value(false), "Twice", JobKind.INVOICES,
			Fault.REWRITE),

	PAUSE_LETS_QUEUED_ITEMS_RUN("item.ItemQueue#mayBegin", FixedValue.value(true), "Pause", JobKind.POLL, Fault.PAUSE),

	REPLACED_TASK_IS_NOT_FOLLOWED("polling.CurrentSchedule#changeTo", StubMethod.INSTANCE, "Past", JobKind.INVOICES,
			Fault.REFRESH),

	SWITCHING_OFF_IS_NOT_RECORDED("run.JobCoordinator#registerDisabled", StubMethod.INSTANCE, "Past", JobKind.INVOICES,
			Fault.REFRESH),

	REFRESH_APPLIES_TO_THE_PAST("polling.CurrentSchedule#renewRegister", StubMethod.INSTANCE, "Past", JobKind.INVOICES,
			Fault.REFRESH),

	REFRESH_KEEPS_THE_PREVIOUS_KEYS("repository.JobStateRepository#follow", StubMethod.INSTANCE, "Twice",
			JobKind.INVOICES, Fault.REFRESH, Fault.RENAME),

	RUNS_ARE_LOST_WITH_THE_LOCKS("simulation.SimulatedStore#keepsRuns", FixedValue.value(false), "Forgotten",
			JobKind.INVOICES, Fault.BLACKOUT),

	PAUSE_IS_LOST_WITH_THE_LOCKS("simulation.SimulatedStore#keepsPauses", FixedValue.value(false), "Pause",
			JobKind.INVOICES, Fault.PAUSE, Fault.BLACKOUT),

	LOST_PAUSE_IS_NOT_RESTORED("repository.JobPauses#repair", StubMethod.INSTANCE, "Pause", JobKind.INVOICES,
			Fault.PAUSE, Fault.CRASH, Fault.RESTART);

	private final String method;

	@SuppressWarnings("ImmutableEnumChecker")
	private final Implementation body;

	private final String rule;

	private final JobKind job;

	@SuppressWarnings("ImmutableEnumChecker")
	private final List<Fault> faults;

	Mutant(String method, Implementation body, String rule, JobKind job, Fault... faults) {
		this.method = method;
		this.body = body;
		this.rule = rule;
		this.job = job;
		this.faults = List.of(faults);
	}

	/** Returns the first word of the violation that the mutant causes. */
	String rule() {
		return this.rule;
	}

	/** Returns a story with only what it takes to notice the mutant. */
	Story story(long seed) {
		return new Story(seed, List.of(this.job), this.faults, 1);
	}

	/** Changes the library, and returns what changes it back. */
	AutoCloseable apply() throws ClassNotFoundException {
		String[] names = this.method.split("#", 2);
		Class<?> type = names[0].equals("simulation.SimulatedStore") ? SimulatedStore.class
				: Class.forName("io.quorumlock.spring.schedule." + names[0]);
		assertThat(type.getDeclaredMethods()).extracting(Method::getName).contains(names[1]);
		BlockingCalls.install();
		ClassReloadingStrategy loading = ClassReloadingStrategy.fromInstalledAgent();
		new ByteBuddy().with(Implementation.Context.Disabled.Factory.INSTANCE)
			.redefine(type)
			.method(ElementMatchers.named(names[1]))
			.intercept(this.body)
			.make()
			.load(type.getClassLoader(), loading);
		return () -> loading.reset(type);
	}

}
