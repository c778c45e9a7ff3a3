package io.quorumlock.spring.actuate;

import java.util.List;

import io.quorumlock.spring.schedule.JobStatus;
import io.quorumlock.spring.schedule.ScheduledRuns;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * {@link Endpoint @Endpoint} that shows the scheduled methods that run once for all
 * instances and, where access is unrestricted, runs them.
 */
@Endpoint(id = "lockjobs", defaultAccess = Access.READ_ONLY)
public class LockJobsEndpoint {

	private final ScheduledRuns runs;

	public LockJobsEndpoint(ScheduledRuns runs) {
		this.runs = runs;
	}

	/** Returns all methods with their last run. */
	@ReadOperation
	public JobsDescriptor jobs() {
		return new JobsDescriptor(this.runs.status());
	}

	/**
	 * Returns a method with its last run.
	 * @return the method, {@code null} if there is none of that name
	 */
	@ReadOperation
	public @Nullable JobStatus job(@Selector String name) {
		return this.runs.status().stream().filter((job) -> job.name().equals(name)).findFirst().orElse(null);
	}

	/**
	 * Runs a method on this instance, whether it is due or not, unless an instance runs
	 * it already. A method of a role runs only if this instance is the leader. Does not
	 * wait for its end.
	 * @throws InvalidEndpointRequestException if there is no method of that name
	 */
	@WriteOperation
	public void run(@Selector String name) {
		if (!this.runs.runNow(name)) {
			throw new InvalidEndpointRequestException("There is no scheduled method '" + name + "'",
					"Known methods: " + this.runs.status().stream().map(JobStatus::name).toList());
		}
	}

	/**
	 * The methods.
	 *
	 * @param jobs the methods, in the order of their names
	 */
	public record JobsDescriptor(List<JobStatus> jobs) implements OperationResponseBody {

	}

}
