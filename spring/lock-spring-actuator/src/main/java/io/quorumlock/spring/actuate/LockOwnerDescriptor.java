package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.util.List;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.status.NodeOwnerReport;
import io.quorumlock.status.NodeOwnerReport.State;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The holder of a lock, as each node of the store reports it.
 */
public record LockOwnerDescriptor(String lock, List<NodeDescriptor> nodes) implements OperationResponseBody {

	static LockOwnerDescriptor of(LockName lock, List<NodeOwnerReport> reports) {
		return new LockOwnerDescriptor(lock.toString(), reports.stream().map(NodeDescriptor::of).toList());
	}

	/** The report of one node, as the endpoint shows it. */
	public record NodeDescriptor(String node, State state, @Nullable String holder, @Nullable Long token,
			@Nullable Duration remaining) {

		static NodeDescriptor of(NodeOwnerReport report) {
			FencingToken token = report.token();
			return new NodeDescriptor(report.node(), report.state(), report.holder(),
					(token != null) ? token.value() : null, report.remaining());
		}

	}

}
