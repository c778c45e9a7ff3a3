package io.quorumlock.benchmark;

import io.quorumlock.benchmark.faults.Faults;
import io.quorumlock.benchmark.footprint.Footprint;
import io.quorumlock.benchmark.operation.OperatingCost;
import io.quorumlock.benchmark.portable.PortableComparison;
import io.quorumlock.benchmark.quorum.QuorumComparison;
import io.quorumlock.benchmark.sidebyside.SideBySide;
import io.quorumlock.benchmark.transaction.Transactions;

/** The pages in the folder {@code results}. */
enum ResultPage {

	QUORUM("quorum.md", "A lock on a quorum of Redis nodes", " -Dworkloads=quorum", QuorumComparison.METHOD),

	TRANSACTIONS("transactions.md", "A transaction under each kind of lock", " -Dworkloads=transactions",
			Transactions.METHOD),

	SIDE_BY_SIDE("side-by-side.md", "Speed beside other libraries", "", SideBySide.METHOD),

	PORTABLE("portable.md", "The portable store beside ShedLock", " -Dworkloads=portable", PortableComparison.METHOD),

	FAULTS("faults.md", "Locks under faults and overload", " -Dworkloads=faults", Faults.METHOD),

	SIZES("sizes.md", "Large numbers of locks", " -Dworkloads=sizes", Sizes.METHOD),

	OPERATION("operation.md", "The costs of operation", " -Dworkloads=operation", OperatingCost.METHOD),

	FOOTPRINT("footprint.md", "The cost of adding a lock library", " -Dworkloads=footprint", Footprint.METHOD);

	private final String file;

	private final String head;

	ResultPage(String file, String title, String options, String method) {
		this.file = file;
		this.head = """
				# %s

				This page is written by `mvn -q -pl :lock-benchmarks -am verify -Pbenchmark -Dpublish%s`.

				%s
				The figures were measured with:

				""".formatted(title, options, method);
	}

	String file() {
		return this.file;
	}

	/** Returns the text up to the list of facts about the machine. */
	String head() {
		return this.head;
	}

}
