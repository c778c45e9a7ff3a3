package com.example.idle;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.sql.DataSource;

import com.mongodb.reactivestreams.client.MongoClient;
import com.mongodb.reactivestreams.client.MongoClients;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.FreePorts;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.EmptyTargetSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.r2dbc.OptionsCapableConnectionFactory;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests a context whose store the library has detected, but cannot reach because a
 * dependency is missing. All addresses are those of closed ports. The class is outside of
 * the packages of the library, so that its beans count as those of an application.
 */
@Tag("slow")
class MissingDriverTests {

	private static final String HOST = "127.0.0.1:" + FreePorts.next();

	@ParameterizedTest
	@EnumSource
	void contextThatNeedsNoLockStartsWithoutAWarningAndRefusesEveryUse(Missing missing) {
		try (RecordedLog log = new RecordedLog("io.quorumlock")) {
			missing.runner().run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(log.lines()).filteredOn((line) -> !line.startsWith("DEBUG"))
					.singleElement()
					.asString()
					.startsWith("INFO Locks: no store")
					.contains("is missing");
				assertRefuses(context, missing.advice());
			});
		}
	}

	@ParameterizedTest
	@EnumSource
	void beanThatUsesLocksStopsTheStart(Missing missing) {
		for (Class<?> bean : List.of(Locked.class, Led.class, WithManager.class)) {
			ApplicationContextRunner runner = missing.runner().withBean(bean);
			assertFails(runner, missing.advice());
			assertFails(runner.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())),
					missing.advice());
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			JDBC_DRIVER  | lock.startup-check=fail                | 'lock.jdbc.url' is not set
			JDBC_DRIVER  | lock.nodes=datasource                  | 'lock.jdbc.url' is not set
			JDBC_DRIVER  | lock.nodes=redis://HOST,datasource     | 'lock.jdbc.url' is not set
			JDBC_DRIVER  | lock.jdbc.url=jdbc:h2:mem:named        | no JDBC driver accepts that URL
			MONGO_DRIVER | lock.startup-check=fail                | 'lock.nodes' is not set
			MONGO_DRIVER | lock.nodes=mongodb                     | 'lock.nodes' is 'mongodb'
			MONGO_DRIVER | lock.nodes=redis://HOST,mongodb://HOST | 'lock.nodes' is 'mongodb'
			MONGO_MODULE | lock.nodes=mongodb                     | 'lock.nodes' is 'mongodb'
			""")
	void propertyThatAsksForAStoreStopsTheStart(Missing missing, String property, String problem) {
		assertFails(missing.runner().withPropertyValues(property.replace("HOST", HOST)), problem, missing.advice());
	}

	@ParameterizedTest
	@CsvSource({ "r2dbc:mssql://127.0.0.1/shop, on which locks do not work",
			"r2dbc:postgresql://127.0.0.1/shop?unheardOf=1, unheardOf" })
	void r2dbcDatabaseThatLocksCannotUseStopsOnlyAContextThatNeedsThem(String url, String advice) {
		ApplicationContextRunner runner = withR2dbc(library(), url);
		runner.run((context) -> assertRefuses(context, advice));
		assertFails(runner.withBean(Locked.class), advice);
	}

	@Test
	void locksDoNotMoveFromR2dbcToMongoDb() {
		withMongo(Missing.JDBC_DRIVER.runner()).run((context) -> assertRefuses(context, Missing.JDBC_DRIVER.advice()));
	}

	@Test
	void locksDoNotMoveFromRedisToTheDataSource(@TempDir Path lightStarter) throws IOException {
		Path marker = lightStarter.resolve(NoStorePolicy.LIGHT_STARTER);
		Files.createDirectories(marker.getParent());
		Files.createFile(marker);
		try (URLClassLoader loader = new URLClassLoader(new URL[] { lightStarter.toUri().toURL() },
				new FilteredClassLoader("io.lettuce."))) {
			library().withClassLoader(loader)
				.withBean(DataRedisConnectionDetails.class, () -> unused(DataRedisConnectionDetails.class))
				.withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:unused"))
				.run((context) -> assertRefuses(context, "the client for Redis is missing"));
		}
	}

	private static void assertRefuses(ApplicationContext context, String advice) {
		assertThatRuntimeException()
			.isThrownBy(() -> context.getBean(LockManager.class).tryAcquire(LeaseRequest.of("report")))
			.withMessageStartingWith("Property")
			.withMessageContaining(advice);
		assertThatRuntimeException().isThrownBy(() -> context.getBean(LeaderElection.class).campaign("reports"))
			.withMessageContaining(advice);
	}

	private static void assertFails(ApplicationContextRunner runner, String... words) {
		runner.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContainingAll(words));
	}

	private static ApplicationContextRunner library() {
		Class<?>[] configurations = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.matches("io\\.quorumlock\\.spring\\.autoconfigure\\.(?!actuate).*"))
			.map((name) -> ClassUtils.resolveClassName(name, null))
			.toArray(Class<?>[]::new);
		return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(configurations));
	}

	private static ApplicationContextRunner withR2dbc(ApplicationContextRunner runner, String url) {
		return runner.withBean(ConnectionFactory.class,
				() -> new OptionsCapableConnectionFactory(ConnectionFactoryOptions.parse(url),
						unused(ConnectionFactory.class)));
	}

	private static ApplicationContextRunner withMongo(ApplicationContextRunner runner) {
		return runner.withBean(MongoClient.class, () -> MongoClients.create("mongodb://" + HOST));
	}

	private static <T> T unused(Class<T> type) {
		return ProxyFactory.getProxy(type, EmptyTargetSource.INSTANCE);
	}

	/** The dependency that an application lacks. */
	enum Missing {

		JDBC_DRIVER("org.h2", "com.h2database:h2"),

		MONGO_DRIVER("com.mongodb.client.MongoClient", "org.mongodb:mongodb-driver-sync"),

		MONGO_MODULE("io.quorumlock.mongodb.", "io.quorumlock:lock-mongodb");

		private final String classes;

		private final String dependency;

		Missing(String classes, String dependency) {
			this.classes = classes;
			this.dependency = dependency;
		}

		ApplicationContextRunner runner() {
			ApplicationContextRunner runner = library().withClassLoader(new FilteredClassLoader(this.classes));
			return (this == JDBC_DRIVER) ? withR2dbc(runner, "r2dbc:h2:mem:///driverless") : withMongo(runner);
		}

		String advice() {
			return "Add the dependency '" + this.dependency + "'";
		}

	}

	record WithManager(LockManager locks) {
	}

	public static class Locked {

		@DistributedLock("report")
		public void report() {
		}

	}

	public static class Led {

		@LeaderOnly("reports")
		public void report() {
		}

	}

}
