package io.quorumlock.job;

/**
 * A job that this instance has scheduled with {@link Jobs#schedule}. Thread-safe.
 */
public interface ScheduledJob {

	/**
	 * Returns the name under which the log, the endpoint and {@link Jobs} know the job.
	 * @return the name with its key, such as {@code billing@42}, or the name alone if the
	 * job has no key
	 */
	String name();

	/**
	 * Stops scheduling the job on this instance. A run that has begun continues, and so
	 * do the other instances, until they cancel the job too. To stop the job on all
	 * instances at once, {@linkplain Jobs#pause(String) pause} it.
	 * <p>
	 * If the job has been scheduled again, only the object from the latest call can
	 * cancel it. You can therefore schedule a job first, and cancel its predecessor
	 * afterwards.
	 * @return {@code false} if the job had already been cancelled or scheduled again, so
	 * that this call has had no effect
	 */
	boolean cancel();

}
