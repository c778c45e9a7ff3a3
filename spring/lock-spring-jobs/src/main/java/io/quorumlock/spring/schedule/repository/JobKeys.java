package io.quorumlock.spring.schedule.repository;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.stored.ShortDigest;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import org.jspecify.annotations.Nullable;

/**
 * The keys under which the store keeps the state of a job.
 * <p>
 * The state is saved under the job's id, which survives a renaming of the class. It is
 * also saved under the class and method name, which is the only key that versions up to
 * 0.3 know. A reader reads all keys, and uses the value that was saved last. If the key
 * of the runs depends on the schedule, they are also saved under {@link #LAST_JOB}.
 *
 * @param id the explicit name, or else the name of the lock, or else the class and method
 * name
 * @param control the keys of the control locks, with which the pause and the schedule are
 * saved. The key for the id comes first
 * @param runs the keys of the last run, the history and the items. The key for the id
 * comes first
 * @param dependsOnSchedule whether another schedule changes the first key of the runs
 */
record JobKeys(String id, List<String> control, List<String> runs, boolean dependsOnSchedule) {

	/**
	 * The key of a lock for the runs of the job that has used it last, whatever its
	 * method and its schedule were. {@link StoredRuns} decides when they count. Versions
	 * up to 1.0-rc3 do not know this key.
	 */
	static final String LAST_JOB = "_last_job_";

	/**
	 * The prefix that keeps a job's keys apart from the application's own checkpoints.
	 */
	private static final String PREFIX = "_job_:";

	private static final Pattern CLASS_AND_METHOD = Pattern.compile("(.*\\.)?[A-Z][^.]*\\.[^.]+");

	/**
	 * Returns the keys of a job.
	 * @param lockName the name of the job's lock, or {@code null} if the job has no lock
	 * name to itself
	 */
	static JobKeys of(JobDefinition job, @Nullable String lockName) {
		String explicit = job.explicitName();
		if (explicit != null) {
			// A name that looks like a class and a method gets no prefix, so that a job
			// that was moved can take its former name and find its saved state
			List<String> keys = both(CLASS_AND_METHOD.matcher(explicit).matches() ? explicit : prefixed(explicit), job);
			return new JobKeys(explicit, keys, keys, false);
		}
		if (lockName == null) {
			return new JobKeys(job.method(), List.of(job.method()), List.of(job.method()), false);
		}
		// Instances with other profiles may run a different job under the same lock. The
		// digest makes sure that only jobs with equal schedules share their runs
		return new JobKeys(lockName, both(prefixed(lockName), job),
				both(prefixed(lockName + ":" + ShortDigest.of(job.signature())), job), true);
	}

	/**
	 * Returns the keys of a dynamic job. Its runs need no key of their own, because its
	 * lock has one. No method and no item can have these keys.
	 */
	static JobKeys of(DynamicJobName job) {
		return new JobKeys(job.id(), List.of(PREFIX + "@" + job.id()), List.of("_dynamic_job_"), false);
	}

	private static List<String> both(String key, JobDefinition job) {
		return Stream.of(key, job.method()).distinct().toList();
	}

	private static String prefixed(String id) {
		return PREFIX + ((PREFIX.length() + id.length() <= LockName.MAX_NAME_LENGTH) ? id : ShortDigest.of(id));
	}

	/** Returns all keys under which the last run and the history are saved. */
	List<String> allOfRuns() {
		return this.dependsOnSchedule ? Stream.concat(this.runs.stream(), Stream.of(LAST_JOB)).toList() : this.runs;
	}

	/** Returns the control keys that an instance of version 0.3 may use. */
	List<String> legacy() {
		return this.control.stream().filter((key) -> !key.startsWith(PREFIX)).toList();
	}

	/**
	 * Returns the control key for the id, which alone has the values that version 0.3
	 * does not know.
	 */
	String controlOfId() {
		return this.control.get(0);
	}

}
