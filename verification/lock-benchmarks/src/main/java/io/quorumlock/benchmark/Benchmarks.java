package io.quorumlock.benchmark;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.quorumlock.benchmark.contestant.Field;
import io.quorumlock.benchmark.faults.Faults;
import io.quorumlock.benchmark.footprint.Footprint;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Turns;
import io.quorumlock.benchmark.operation.OperatingCost;
import io.quorumlock.benchmark.operation.Scale;
import io.quorumlock.benchmark.overload.Overloads;
import io.quorumlock.benchmark.portable.PortableComparison;
import io.quorumlock.benchmark.quorum.QuorumComparison;
import io.quorumlock.benchmark.sidebyside.SideBySide;
import io.quorumlock.benchmark.transaction.Transactions;
import io.quorumlock.benchmark.versions.LibraryVersion;
import org.slf4j.LoggerFactory;

import org.springframework.util.Assert;

/**
 * Measures calls within one process, and this library side by side with others. System
 * properties select: {@code benchmark}, a regular expression, and {@code workloads}.
 */
final class Benchmarks {

	/** Measures only the sections of the page "faults" that are about overload. */
	private static final String OVERLOAD = "overload";

	private static final String QUORUM = "quorum";

	private static final String TRANSACTIONS = "transactions";

	private static final String PORTABLE = "portable";

	private Benchmarks() {
	}

	/**
	 * Measures, and then ends the JVM, as clients of other libraries may still be
	 * running.
	 * @param arguments none
	 */
	public static void main(String[] arguments) {
		int status = 1;
		try {
			measure();
			status = 0;
		}
		catch (Exception | Error ex) {
			LoggerFactory.getLogger(Benchmarks.class).error("The measurement has failed", ex);
		}
		System.exit(status);
	}

	private static void measure() throws Exception {
		String benchmark = System.getProperty("benchmark", "");
		String workloads = System.getProperty("workloads", "");
		boolean everything = benchmark.isEmpty() && workloads.isEmpty();
		Report report = report(workloads);
		if (everything || !benchmark.isEmpty()) {
			SingleCalls.run(benchmark, report);
		}
		if (workloads.equals(QUORUM)) {
			QuorumComparison.run(property("situations", ""), turns(), report);
		}
		else if (workloads.equals(TRANSACTIONS)) {
			Transactions.run(property("stores", ""), turns(), report);
		}
		else if (workloads.equals(PORTABLE)) {
			PortableComparison.run(property("stores", ""), turns(), report);
		}
		else if (workloads.equals("sizes")) {
			Sizes.run(report);
		}
		else if (workloads.equals("footprint")) {
			Footprint.run(property("stores", ""), Integer.parseInt(property("rounds", "12")), report);
		}
		else if (workloads.equals("faults")) {
			Faults.run(Field.selected(), report);
		}
		else if (workloads.equals(OVERLOAD)) {
			Overloads.run(Field.selected(), report);
		}
		else if (!OperatingCost.selected(workloads).isEmpty()) {
			for (OperatingCost workload : OperatingCost.selected(workloads)) {
				workload.run(report);
			}
		}
		else if (everything || !workloads.isEmpty()) {
			SideBySide.run(workloads, turns(), report);
		}
	}

	private static Turns turns() {
		return new Turns(Integer.parseInt(property("rounds", "7")),
				Duration.ofMillis((long) (1000 * Double.parseDouble(property("seconds", "1")))));
	}

	private static Report report(String workloads) {
		ResultPage page = switch (workloads) {
			case "faults", OVERLOAD -> ResultPage.FAULTS;
			case QUORUM -> ResultPage.QUORUM;
			case TRANSACTIONS -> ResultPage.TRANSACTIONS;
			case PORTABLE -> ResultPage.PORTABLE;
			case "sizes" -> ResultPage.SIZES;
			case "footprint" -> ResultPage.FOOTPRINT;
			default -> OperatingCost.selected(workloads).isEmpty() ? ResultPage.SIDE_BY_SIDE : ResultPage.OPERATION;
		};
		Path target = Path.of(property("target", "target")).resolve(page.file());
		Path published = Path.of(property("results", "verification/lock-benchmarks/results")).resolve(page.file());
		boolean publish = List.of("", "true").contains(System.getProperty("publish", "false"));
		Assert.isTrue(!publish || LibraryVersion.baseline().isEmpty(), "Leave out either -Dpublish or -Dbaseline");
		Assert.isTrue(!publish || Scale.isFull(), "Leave out either -Dpublish or -Dscale");
		Assert.isTrue(!publish || Keys.selected() == Keys.NEW, "Leave out either -Dpublish or -Dkeys");
		boolean isPartial = workloads.equals(OVERLOAD)
				|| (page == ResultPage.QUORUM && !property("situations", "").isEmpty())
				|| (page == ResultPage.OPERATION && !workloads.equals("operation"))
				|| ((page == ResultPage.TRANSACTIONS || page == ResultPage.PORTABLE || page == ResultPage.FOOTPRINT)
						&& !property("stores", "").isEmpty())
				|| (page == ResultPage.SIDE_BY_SIDE && !workloads.isEmpty())
				|| (workloads.equals("faults") && Field.selected() == Field.MONGODB_AND_ETCD);
		Report report = new Report(publish ? List.of(target, published) : List.of(target), page.head(),
				publish && isPartial);
		report.fact("Processor cores", Integer.toString(Runtime.getRuntime().availableProcessors()));
		report.fact("Java", Runtime.version().toString());
		report.fact("Operating system", System.getProperty("os.name") + " " + System.getProperty("os.version"));
		return report;
	}

	private static String property(String name, String defaultValue) {
		String value = System.getProperty(name, "");
		return value.isEmpty() ? defaultValue : value;
	}

}
