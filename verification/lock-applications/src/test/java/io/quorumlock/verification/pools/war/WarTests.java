package io.quorumlock.verification.pools.war;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** A WAR with a JNDI {@code DataSource}. Both Tomcat and the WAR have the driver. */
@RealTime
class WarTests {

	private static final String OF_LIBRARY = "lock-(core|jdbc|redis|spring[a-z-]*)";

	private static final Pattern OF_SERVER = Pattern
		.compile("(tomcat-(embed-core|dbcp|jdbc|juli)|jakarta.annotation-api|postgresql)-\\d.*");

	private static final Pattern OF_WAR = Pattern.compile("(spring-(aop|beans|core|context|expression|jcl|tx|jdbc|web|"
			+ "boot|boot-(autoconfigure|jdbc|sql|transaction|persistence|servlet|web-server))|" + OF_LIBRARY
			+ "|micrometer-(commons|observation)|commons-logging|jspecify|slf4j-api|logback-\\w+|resilience4j-\\w+|"
			+ "postgresql)-\\d.*(?<!-tests).jar");

	@TempDir
	private Path directory;

	/**
	 * The JDK keeps the class loader of the last deployment in a cache for records. Up to
	 * Java 23, the driver's timer keeps the loader that has first used a query timeout,
	 * for as long as a pool of the server keeps that connection.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			org.apache.tomcat.dbcp.dbcp2.BasicDataSourceFactory | false | [12]
			org.apache.tomcat.jdbc.pool.DataSourceFactory       | false | [12]
			org.apache.tomcat.dbcp.dbcp2.BasicDataSourceFactory | true  | 2
			""")
	void locksWorkAndRedeploymentsLeaveNothingBehind(String pool, boolean isGlobal, String freed) throws IOException {
		writeWar();
		Path log = this.directory.resolve("tomcat.log");
		try (PostgresDatabase database = PostgresDatabase.create();
				ChildJvm tomcat = command(database, pool, isGlobal).errorsTo(Redirect.to(log.toFile()))
					.start("tomcat")) {
			database.execute("create table orders (id serial)");
			for (int i = 0; i < 3; i++) {
				assertThat(tomcat.ask("deploy")).isEqualTo("STARTED");
				assertThat(Files.readString(log)).doesNotContain("cannot be used for locks");
				assertThat(tomcat.ask("request")).isEqualTo("placed");
				assertThat(tomcat.ask("undeploy")).isEqualTo("undeployed");
			}
			assertThat(database.query("select count(*) from orders")).containsExactly("3");
			assertThat(database.query("select name from lock_fence")).anyMatch((name) -> name.contains("größe"));
			Await.until("the class loaders are gone", () -> tomcat.ask("loaders"),
					(remaining) -> !remaining.matches(".*" + freed + ".*"));
			String output = Files.readString(log);
			assertThat(output).doesNotContain("CompletableFutureDelayScheduler", "listening for messages");
			// On a slow machine, the thread may end too late now and then
			assertThat(output.lines().filter((line) -> line.contains("thread named [lock-timer]"))).hasSizeLessThan(3);
		}
	}

	private ChildJvm.Builder command(PostgresDatabase database, String pool, boolean isGlobal) {
		List<String> options = new ArrayList<>(ChildJvm.QUICK);
		options.addAll(List.of("-XX:SoftRefLRUPolicyMSPerMB=0", "-Dfile.encoding=UTF-8",
				"--add-opens=java.base/java.lang=ALL-UNNAMED", "--add-opens=java.base/java.io=ALL-UNNAMED",
				"--add-opens=java.base/java.util.concurrent=ALL-UNNAMED", "-Dspring.application.name=shop",
				"-Dspring.datasource.jndi-name=java:comp/env/jdbc/shop"));
		Stream.of(TestTimeouts.properties()).forEach((property) -> options.add("-D" + property));
		return ChildJvm.of(TomcatServer.class)
			.options(options)
			.arguments(this.directory.toString(), database.url(), pool, String.valueOf(isGlobal))
			.classPath(Stream.concat(Stream.of(this.directory.resolve("shop/WEB-INF/classes")), jars(OF_SERVER))
				.map(Path::toString)
				.collect(Collectors.joining(File.pathSeparator)));
	}

	private void writeWar() throws IOException {
		Path lib = Files.createDirectories(this.directory.resolve("shop/WEB-INF/lib"));
		for (Path jar : jars(OF_WAR).toList()) {
			Files.copy(jar, lib.resolve(jar.getFileName()));
		}
		// Unless the build has packaged them, the modules of the library are directories
		for (Path classes : classPath().filter((entry) -> entry.endsWith("target/classes")).toList()) {
			Path jar = lib.resolve(classes.getParent().getParent().getFileName() + ".jar");
			if (jar.getFileName().toString().matches(OF_LIBRARY + ".jar")) {
				ToolProvider.findFirst("jar")
					.orElseThrow()
					.run(System.out, System.err, "c0f", jar.toString(), "-C", classes.toString(), ".");
			}
		}
		String folder = Shop.class.getPackageName().replace('.', '/');
		FileSystemUtils.copyRecursively(Path.of("target/test-classes", folder),
				this.directory.resolve("shop/WEB-INF/classes").resolve(folder));
	}

	private static Stream<Path> jars(Pattern names) {
		return classPath().filter((entry) -> names.matcher(entry.getFileName().toString()).matches());
	}

	private static Stream<Path> classPath() {
		return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> !entry.isEmpty())
			.map(Path::of);
	}

}
