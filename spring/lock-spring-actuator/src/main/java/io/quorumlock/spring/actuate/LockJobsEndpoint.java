package io.quorumlock.spring.actuate;

import java.util.List;

import io.quorumlock.election.CommandResult;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.JobStatus;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * {@link Endpoint @Endpoint} that shows the jobs, which are the scheduled methods that
 * run once for all instances. If its access is unrestricted, it can also start a run.
 */
@Endpoint(id = "lockjobs", defaultAccess = Access.READ_ONLY)
public class LockJobsEndpoint {

	private final JobCoordinator coordinator;

	private final JobRunForwarder runs;

	public LockJobsEndpoint(JobCoordinator coordinator, JobRunForwarder runs) {
		this.runs = runs;
		this.coordinator = coordinator;
	}

	/** Returns all jobs with their state and their last runs. */
	@ReadOperation
	public JobsDescriptor jobs() {
		return new JobsDescriptor(EndpointWait.awaitJobs(this.coordinator.readStatus()));
	}

	/**
	 * Returns a job with its state and its last runs.
	 * @return the job, or {@code null} if there is none of that name
	 */
	@ReadOperation
	public @Nullable JobStatus job(@Selector String name) {
		try {
			return EndpointWait.awaitJobs(this.coordinator.readStatus(name));
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

	/**
	 * Starts a run of a job on this instance or on the job's leader, whether or not the
	 * job is due. Does not wait for the run to end.
	 */
	@WriteOperation
	public void run(@Selector String name) {
		CommandOutcome outcome = request(name);
		if (outcome != null && !outcome.result().equals(CommandResult.FORWARDED.name())) {
			throw new InvalidEndpointRequestException(outcome.message(), outcome.message());
		}
	}

	private @Nullable CommandOutcome request(String name) {
		try {
			return this.runs.request(name);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidEndpointRequestException("There is no scheduled method '" + name + "'",
					String.valueOf(ex.getMessage()), ex);
		}
	}

	/** All jobs, sorted by name. */
	public record JobsDescriptor(List<JobStatus> jobs) implements OperationResponseBody {

	}

}
