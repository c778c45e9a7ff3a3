package com.example.bank;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.example.bank.Bank.Result;
import com.example.bank.LockWay.Kind;
import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs every way to take a lock in every situation that can lose an update. The results
 * must be those in the table of the ways on the guarantees page. {@link Bank} has the
 * order of events in a race.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class EveryWayContract {

	private static final String COUNTED = "All count";

	private static final String REFUSED = "Refused";

	private static final String WARNED = "Warning";

	private static final String SILENT = "Silent";

	/** From the best to the worst. */
	private static final List<String> CELLS = List.of(COUNTED, REFUSED, WARNED, SILENT);

	/** The situations of each column. A cell has the worst of their results. */
	private static final List<List<Situation>> COLUMNS = List.of(List.of(Situation.READ_FIRST),
			List.of(Situation.IN_TRANSACTION, Situation.READ_IN_TRANSACTION),
			List.of(Situation.FROZEN_IN_TRANSACTION, Situation.FROZEN_BETWEEN_TRANSACTIONS),
			List.of(Situation.TWO_MANAGERS, Situation.READ_WITH_TWO_MANAGERS));

	private static final int FROZEN_COLUMN = 2;

	private final String database;

	private Bank oneManager;

	private Bank twoManagers;

	/** Takes the name with which the table marks a result of this database alone. */
	EveryWayContract(String database) {
		this.database = database;
	}

	/** Returns the address of a new, empty database. */
	abstract String newDatabase();

	@BeforeAll
	void startWithOneManager() {
		this.oneManager = Bank.withOneManager(newDatabase());
	}

	/** A method of its own, because a slow machine needs minutes to start each bank. */
	@BeforeAll
	void startWithTwoManagers() {
		this.twoManagers = Bank.withTwoManagers(newDatabase(), newDatabase());
	}

	@AfterAll
	void stop() {
		this.oneManager.close();
		this.twoManagers.close();
	}

	static List<Program> ways() {
		return Program.with(LockWay.class);
	}

	static List<Program> correctPrograms() {
		return Program.with(CorrectProgram.class);
	}

	@Test
	void tableHasTheRowsOfTheWays() throws IOException {
		assertThat(published().keySet()
			.stream()
			.filter((row) -> Program.HAS_REGISTRY || !row.startsWith("Spring Integration")))
			.containsExactlyInAnyOrderElementsOf(ways().stream().map(Program::row).collect(Collectors.toSet()));
	}

	@ParameterizedTest
	@MethodSource("ways")
	void wayHasItsPublishedResults(Program way) throws IOException {
		List<String> measured = COLUMNS.stream().map((column) -> cell(way, column)).toList();
		assertThat(measured).as("%s", way).isEqualTo(published().get(way.row()));
	}

	private String cell(Program way, List<Situation> column) {
		List<Result> results = column.stream().map((situation) -> measure(way, situation)).toList();
		String cell = results.stream()
			.map(EveryWayContract::outcome)
			.max(Comparator.comparing(CELLS::indexOf))
			.orElseThrow();
		// The library cannot know that the work of a future stays out of the caller's
		// transaction. Any other warning must be about a real danger
		if (cell.equals(WARNED) && way.kind() != Kind.ASYNCHRONOUS) {
			assertThat(results).as("%s", column).anyMatch((result) -> result.lost() > 0, "has lost an update");
		}
		return cell;
	}

	private Result measure(Program way, Situation situation) {
		Result result = (situation.hasTwoManagers() ? this.twoManagers : this.oneManager).measure(way, situation);
		assertThat(result.lost()).as("%s in %s: a refused call must not count", way, situation).isNotNegative();
		if (result.lost() > 0 && !result.wasWarned()) {
			assertThat(hasDocumentedLimit(way, situation))
				.as("%s in %s has lost an update, and had only the warnings %s", way, situation, result.warnings())
				.isTrue();
		}
		return result;
	}

	/**
	 * Whatever the table says, only these may lose an update without a warning.
	 * {@code @LeaderOnly} takes no lock: it does not keep its own calls apart, so it does
	 * not protect earlier reads either.
	 */
	private static boolean hasDocumentedLimit(Program way, Situation situation) {
		return way.kind() == Kind.ASYNCHRONOUS || way.kind() == Kind.SHEDLOCK
				|| (way.kind() == Kind.ROLE && way.row().startsWith("`@LeaderOnly`") && situation.readsBeforeTheLock());
	}

	private static String outcome(Result result) {
		if (result.lost() > 0) {
			return result.wasWarned() ? WARNED : SILENT;
		}
		if (result.refused() > 0) {
			return REFUSED;
		}
		return result.wasWarned() ? WARNED : COUNTED;
	}

	/** Returns the cells for this database by each way that the head of a row names. */
	private Map<String, List<String>> published() throws IOException {
		Map<String, List<String>> rows = new LinkedHashMap<>();
		Files.readAllLines(Project.ROOT.resolve("src/docs/guarantees.adoc"))
			.stream()
			.dropWhile((line) -> !line.startsWith("| Way to take the lock |"))
			.skip(1)
			.takeWhile((line) -> !line.equals("|==="))
			.filter((line) -> !line.isEmpty())
			.map((line) -> line.substring(2).split(" \\| ", -1))
			.forEach((row) -> {
				List<String> cells = Arrays.stream(row).skip(1).map(this::ofThisDatabase).toList();
				for (String way : row[0].split("; ", -1)) {
					assertThat(rows.put(way, cells)).as("another row of %s", way).isNull();
				}
			});
		return rows;
	}

	/** Reads a cell such as "All count (MySQL: Warning)". */
	private String ofThisDatabase(String cell) {
		return cell.replaceAll(".* \\(" + this.database + ": (.*)\\)", "$1").replaceAll(" \\(.*", "");
	}

	@ParameterizedTest
	@MethodSource("ways")
	void wayGetsNoWarningWithoutAWritingTransaction(Program way) {
		assertThat(this.oneManager.warningsOf(way.needsRole(), (branch) -> {
			way.run(branch, this.oneManager.newKey(), branch::read);
			way.run(branch, this.oneManager.newKey(),
					() -> branch.inTransaction((settings) -> settings.setReadOnly(true), branch::read));
			branch.inTransaction((settings) -> {
				settings.setReadOnly(true);
				// A snapshot is outdated for a reader too, and has its own warning
				settings.setIsolationLevelName("ISOLATION_READ_COMMITTED");
			}, () -> way.run(branch, this.oneManager.newKey(), branch::read));
		})).isEmpty();
	}

	/** The ways that never fence are the only ones that deserve a warning here. */
	@ParameterizedTest
	@MethodSource("ways")
	void wayGetsNoWarningForATransactionThatItProtects(Program way) throws IOException {
		boolean isUnprotected = published().get(way.row()).get(FROZEN_COLUMN).equals(WARNED);
		assertThat(warningsOfDeposit(way, way.needsRole())).hasSize(isUnprotected ? 1 : 0);
	}

	@ParameterizedTest
	@MethodSource("correctPrograms")
	void correctProgramGetsNoWarning(Program program) {
		assertThat(warningsOfDeposit(program, true)).isEmpty();
	}

	private List<String> warningsOfDeposit(Program program, boolean asLeader) {
		int before = this.oneManager.balance();
		List<String> warnings = this.oneManager.warningsOf(asLeader,
				(branch) -> program.run(branch, this.oneManager.newKey(), branch::deposit));
		assertThat(this.oneManager.balance()).isGreaterThan(before);
		return warnings;
	}

	@Test
	void codeThatAsksForTheTokenIsStillWarnedOfOutdatedEntities() {
		Program program = Program.named("asksForTheToken");
		Result result = this.oneManager.measure(program, Situation.READ_FIRST);
		assertThat(outcome(result)).isEqualTo(WARNED);
		assertThat(result.warnings()).singleElement().asString().contains("not refreshed").doesNotContain("fencing");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			acquire        | READ_FIRST                  | with LockTemplate  | run              |
			acquire        | READ_FIRST                  | method runUnder    | runUnder         |
			acquire        | FROZEN_BETWEEN_TRANSACTIONS | with LockTemplate  | run              |
			acquire        | FROZEN_BETWEEN_TRANSACTIONS | method runUnder    | runUnder         |
			acquire        | READ_COMMITTED              | until the commit   | run              |
			managerExecute | READ_COMMITTED              | until the commit   | run              |
			managerExecute | READ_COMMITTED              | inside the locked  | managerExecute   | PLAIN
			enter          | FROZEN_BETWEEN_TRANSACTIONS | runUnder           | enterAndRunUnder |
			enter          | FROZEN_BETWEEN_TRANSACTIONS | use @LeaderOnly    | leaderOnly       |
			enter          | IN_TRANSACTION              | transaction inside | enterAndRunUnder | PLAIN
			enter          | IN_TRANSACTION              | use @LeaderOnly    | leaderOnly       |
			run            | TWO_MANAGERS                | before the inner   | run              | LOCK_FIRST
			leaderOnly     | TWO_MANAGERS                | before the inner   | leaderOnly       | LOCK_FIRST
			""")
	void remedyHelps(String way, Situation situation, String remedy, String betterWay, Situation betterSituation) {
		Result before = measure(Program.named(way), situation);
		Result after = measure(Program.named(betterWay), (betterSituation != null) ? betterSituation : situation);
		assertThat(before.lost()).isPositive();
		assertThat(before.warnings()).anyMatch((warning) -> warning.contains(remedy), remedy);
		assertThat(after.lost()).isZero();
		assertThat(after.refused()).as("the rival's call succeeds").isLessThan(2);
		// With two databases, the library also says that one of them is not fenced
		assertThat(after.warnings()).allMatch((warning) -> warning.contains("'lock.fence-transactions'"));
	}

	@ParameterizedTest
	@CsvSource({ "acquire, PLAIN, commit", "acquire, IN_TRANSACTION, release", "run, TWO_MANAGERS, managers" })
	void levelOfItsLoggerEndsAWarning(String way, Situation situation, String kind) {
		Bank bank = situation.hasTwoManagers() ? this.twoManagers : this.oneManager;
		String logger = "io.quorumlock.unprotected." + kind;
		String advice = "'logging.level." + logger + "' to error";
		assertThat(bank.warningsOf(Program.named(way), situation)).anyMatch((warning) -> warning.contains(advice));
		LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
		logging.setLogLevel(logger, LogLevel.ERROR);
		try {
			assertThat(bank.warningsOf(Program.named(way), situation)).noneMatch((warning) -> warning.contains(advice));
		}
		finally {
			logging.setLogLevel(logger, null);
		}
	}

	@Test
	@Tag("slow")
	void immediateReleaseEndsTheWarningAboutTheCallersTransaction() {
		try (Bank bank = Bank.withOneManager(newDatabase(), "lock.transaction=immediate")) {
			assertThat(bank.warningsOf(Program.named("acquire"), Situation.IN_TRANSACTION)).isEmpty();
		}
	}

}
