package io.quorumlock.benchmark.operation;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.transaction.EntityRefresh;

import org.springframework.util.Assert;

/** The workloads of the page on the costs of operation. Each writes one table. */
public enum OperatingCost {

	CALL_SIZES(CallSizes::measure), OPEN_SNAPSHOT(OpenSnapshot::measure), REDIS_MEMORY(RedisMemory::measure),
	FENCE_CLEANUP(FenceCleanupRate::measure), MANY_JOBS(ManyJobs::measure), FLEET_TRAFFIC(FleetTraffic::measure),
	ENTITY_REFRESH(EntityRefresh::measure), VOTE_CHECKS(VoteChecks::measure), NODE_SYNC(NodeSyncCost::measure),
	FROZEN_PRIMARY(FrozenPrimary::measure), QUORUM_TRAFFIC(QuorumTraffic::measure);

	/** What the page says above its tables. */
	public static final String METHOD = """
			Each table has the name of its workload as its heading.
			[Results](../../../src/docs/results.md#recovery) describes the methods.
			""";

	@SuppressWarnings("ImmutableEnumChecker")
	private final Callable<Figures> measurement;

	OperatingCost(Callable<Figures> measurement) {
		this.measurement = measurement;
	}

	/** Returns the workloads that the option names, or none if it is for another page. */
	public static List<OperatingCost> selected(String workloads) {
		if (workloads.equals("operation")) {
			return List.of(values());
		}
		List<String> names = List.of(workloads.split(",", -1));
		List<OperatingCost> selected = Stream.of(values()).filter((each) -> names.contains(each.option())).toList();
		Assert.isTrue(selected.isEmpty() || selected.size() == names.size(),
				() -> "Choose workloads from " + Stream.of(values()).map(OperatingCost::option).toList());
		return selected;
	}

	/** Measures, and adds the table to the report. */
	public void run(Report report) throws Exception {
		report.add("\n## " + option() + "\n" + this.measurement.call().toMarkdown());
	}

	private String option() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
