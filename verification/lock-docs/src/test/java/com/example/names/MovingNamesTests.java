package com.example.names;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.PrivateNetwork;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.SpringBootVersion;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes three instances of the README's service through each {@link Situation}, under
 * contended load and behind real name servers. {@code -Dsituations} chooses some of them.
 */
@RealTime
@Installed(PrivateNetwork.PROGRAM)
class MovingNamesTests {

	private static final Path LOGS = Path.of("target", "names").toAbsolutePath();

	/** The jars that only the other examples of this module need. */
	private static final Pattern OTHER_LIBRARIES = Pattern
		.compile("redisson|lock4j|shedlock|spring-.*(security|kafka|batch|integration|jdbc|data-|-sql)"
				+ "|resilience4j-spring|HikariCP");

	private static ChildJvm runner;

	@BeforeAll
	static void startRunner() {
		runner = ChildJvm.of(SituationRunner.class)
			.wrappedIn(PrivateNetwork.create(LOGS.resolve("runner")))
			.options(ChildJvm.SMALL)
			.options("-Dredis.server=" + RedisBinary.preferred().path())
			.classPath(classPathOfTheService())
			.arguments(LOGS.toString())
			.errorsAsOutput()
			.start("runner", MovingNamesTests::printUnlessVerdict);
	}

	@AfterAll
	static void stopRunner() {
		if (runner != null) {
			runner.close();
		}
	}

	@ParameterizedTest
	@MethodSource("situations")
	void locksStayExclusiveAndAllNodesVoteAgain(Situation situation) {
		assertThat(runner.ask(situation.name())).as("-Dsituations=%s, with logs in %s", situation, LOGS)
			.isEqualTo(SituationRunner.PASSED);
	}

	static Stream<Situation> situations() {
		String chosen = System.getProperty("situations", "");
		return chosen.isEmpty() ? Stream.of(Situation.values())
				: Stream.of(chosen.split(",", -1)).map(Situation::valueOf);
	}

	private static boolean printUnlessVerdict(String line) {
		if (line.startsWith(SituationRunner.VERDICT)) {
			return false;
		}
		System.out.println(line);
		return true;
	}

	/**
	 * Redisson brings Netty's resolver, which would hide how Lettuce looks names up on
	 * Spring Boot 3.5. On Spring Boot 4, Lettuce itself depends on that resolver.
	 */
	private static String classPathOfTheService() {
		List<String> entries = Arrays.asList(System.getProperty("java.class.path").split(File.pathSeparator, -1));
		boolean isBoot3 = SpringBootVersion.getVersion().startsWith("3.");
		return entries.stream().filter((entry) -> {
			String library = new File(entry.replace("/target/classes", "")).getName();
			return !OTHER_LIBRARIES.matcher(library).find() && !(isBoot3 && library.startsWith("netty-resolver-dns"));
		}).collect(Collectors.joining(File.pathSeparator));
	}

}
