package io.quorumlock.election.campaign;

/**
 * The jobs that other instances may ask this instance to run while it leads their role.
 * Internal: may change in any version.
 */
public interface LeaderJobs {

	/**
	 * Returns whether the role has such a job on this instance. This method runs on the
	 * engine's thread, and must not block.
	 */
	boolean has(String role, String job);

	/** Starts a run, if the role has such a job. Runs on the callback executor. */
	void run(String role, String job);

}
