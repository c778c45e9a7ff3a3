package io.quorumlock.testkit.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applies the {@link TimeRules} to the tests of all modules, and tests the rules.
 */
@Tag("gate")
class TimeRulesTests {

	private static final Path ROOT = Project.ROOT;

	@Test
	void onlyRealTimeTestsDependOnTheSpeedOfTheMachine() throws IOException {
		List<Path> sources = TestSources.all();
		List<String> offences = new ArrayList<>();
		for (Path file : sources) {
			String source = Files.readString(file);
			if (!isExampleApplication(file, source)) {
				TimeRules.offences(source).forEach((offence) -> offences.add(ROOT.relativize(file) + ":" + offence));
			}
		}
		assertThat(sources).anyMatch((file) -> file.endsWith("SimulationTests.java"))
			.anyMatch((file) -> file.toString().endsWith(".kt"));
		assertThat(offences).withFailMessage(() -> String.join("\n", offences)).isEmpty();
	}

	@Test
	void onlyRealTimeTestsUseRealTimeHelpers() throws IOException {
		Map<Path, String> code = new TreeMap<>();
		Map<Pattern, Path> helpers = new HashMap<>();
		for (Path file : TestSources.all()) {
			String source = Files.readString(file);
			code.put(file, TimeRules.ordinaryCode(source));
			TimeRules.realTimeHelpers(source).forEach((use) -> helpers.put(use, file));
		}
		List<String> offences = new ArrayList<>();
		helpers.forEach((use, helper) -> {
			Path module = Project.moduleOf(helper);
			// The core and the modules in "spring" share their test classes with others
			boolean isShared = module.endsWith("lock-core") || module.getParent().endsWith("spring");
			code.forEach((file, text) -> {
				if ((isShared || file.startsWith(module)) && use.matcher(text).find()) {
					offences.add(ROOT.relativize(file) + " uses " + helper.getFileName() + " outside @RealTime");
				}
			});
		});
		assertThat(helpers.values()).anyMatch((file) -> file.endsWith("MarkerContract.java"));
		assertThat(offences).isEmpty();
	}

	/** The examples of the reference, and programs that stay as they were written. */
	private static boolean isExampleApplication(Path file, String source) {
		return file.toString().contains(Path.of("com", "example").toString())
				&& (!source.contains("@Test") || Project.moduleOf(file).endsWith("lock-compatibility"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			long start = System.nanoTime();                      | reads the clock
			Instant.now()                                        | reads the clock
			LongSupplier clock = System::currentTimeMillis;      | reads the clock
			Ticker.system().nanos()                              | reads the clock
			@Timeout(30)                                         | time limit
			future.get(10, TimeUnit.SECONDS);                    | time limit
			queue.poll(limit.toMillis(), MILLISECONDS);          | time limit
			assertThat(future).succeedsWithin(WAIT);             | time limit
			mono.block(Duration.ofSeconds(5));                   | time limit
			thread.join(500);                                    | time limit
			thread.join(TimeUnit.SECONDS.toMillis(10));          | time limit
			mono.block(timeout);                                 | time limit
			future.get(TestTimeouts.MILLIS / 100, MILLISECONDS);     | time limit
			verify(mock, after(100).never()).run();              | time limit
			WebTestClient.bindToController(orders).build();      | time limit
			ChildJvm.of(Child.class).start("child");             | starts a JVM
			Thread.sleep(10);                                    | sleeps
			new Random().nextInt();                              | without a seed
			""")
	void offenceIsReportedWithItsLine(String code, String advice) {
		assertThat(TimeRules.offences("class A {\n\t" + code + "\n}\n")).singleElement()
			.asString()
			.startsWith("2: ")
			.contains(advice);
	}

	@ParameterizedTest
	@ValueSource(strings = { "future.get();", "latch.await(TestTimeouts.MILLIS, TimeUnit.MILLISECONDS);",
			"assertThat(future).succeedsWithin(TestTimeouts.LIMIT);", "lock.tryLock(0, TimeUnit.SECONDS);",
			"Await.until(\"a, b\", () -> has(a, b));", "new Random(Cases.seed());", "new Engine(Ticker.system());",
			"// System.nanoTime()", "log(\"Thread.sleep(1)\");",
			"@RealTime\nclass A {\n\tlong t = System.nanoTime();\n}",
			"// Holds at any speed: it is only printed\nprint(System.nanoTime());\n" })
	void harmlessCodeIsAccepted(String code) {
		assertThat(TimeRules.offences(code)).isEmpty();
	}

	@Test
	void exemptionEndsWithItsMethodOrStatement() {
		assertThat(TimeRules.offences("""
				class A {
					@RealTime
					void real() {
						Thread.sleep(1);
					}
					void other() {
						// Holds at any speed: nothing depends on it
						Thread.sleep(2);
						Thread.sleep(3);
					}
				}
				""")).singleElement().asString().startsWith("9: ");
	}

}
