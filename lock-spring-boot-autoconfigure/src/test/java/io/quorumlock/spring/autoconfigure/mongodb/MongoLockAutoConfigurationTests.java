package io.quorumlock.spring.autoconfigure.mongodb;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.properties.NodeTimings;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.mongodb.autoconfigure.DataMongoAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.boot.mongodb.autoconfigure.MongoConnectionDetails;
import org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.mongodb.config.AbstractMongoClientConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests when MongoDB is chosen, and which. All addresses are those of closed ports. */
@Tag("gate")
class MongoLockAutoConfigurationTests {

	private static final String NODES = "io.quorumlock.lockMongoNodes";

	private static final String HOST = "127.0.0.1:" + FreePorts.next();

	private final ApplicationContextRunner bare = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MongoLockAutoConfiguration.class, JdbcLockAutoConfiguration.class,
				LockAutoConfiguration.class))
		.withPropertyValues("lock.startup-check=none", "spring.mongodb.uri=mongodb://" + HOST + "/shop");

	private final ApplicationContextRunner boot = this.bare.withConfiguration(AutoConfigurations
		.of(MongoAutoConfiguration.class, DataMongoAutoConfiguration.class, RedisLockAutoConfiguration.class));

	@Test
	void mongoDbOfTheApplicationIsChosenWithTheLongerTimeouts() {
		assertThat(startupLine(this.boot)).startsWith("Locks: mongodb, because the application has MongoDB")
			.contains("The collection is 'shop.lock_records' on " + HOST);
		this.boot.run((context) -> assertThat(context.getBean(LockSettings.class).nodeTimeout())
			.isEqualTo(NodeTimings.DATABASE.timeout()));
	}

	@Test
	void redisAndADataSourceAndAnOwnLockManagerComeFirst() {
		Stream
			.of(this.boot.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class)),
					this.boot.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class))
						.withPropertyValues("spring.data.redis.port=" + FreePorts.next()),
					this.boot.withBean(FakeLockManager.class))
			.forEach((runner) -> runner
				.run((context) -> assertThat(context).hasSingleBean(LockManager.class).doesNotHaveBean(NODES)));
	}

	@Test
	void applicationThatRunsWithoutAStoreGetsOneOnlyIfItUsesLocks() {
		ApplicationContextRunner runner = this.boot.withClassLoader(new FilteredClassLoader("io.lettuce."));
		runner.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(LockManager.class));
		runner.withBean(Locked.class).run((context) -> assertThat(context).hasBean(NODES));
		runner.withBean(Injected.class).run((context) -> assertThat(context).hasBean(NODES));
	}

	@Test
	void reactiveApplicationIsToldWhichDriverToAdd() {
		ApplicationContextRunner reactive = this.bare
			.withConfiguration(AutoConfigurations.of(MongoReactiveAutoConfiguration.class))
			.withBean("quickStop", MongoClientSettings.class,
					() -> MongoClientSettings.builder()
						.applyConnectionString(new ConnectionString("mongodb://" + HOST))
						.transportSettings(com.mongodb.connection.TransportSettings.nettyBuilder().build())
						.build());
		assertThat(failure(reactive.withClassLoader(new FilteredClassLoader(MongoClient.class)).withBean(Locked.class)))
			.contains("Add the dependency 'org.mongodb:mongodb-driver-sync'");
		assertThat(startupLine(reactive.withPropertyValues("lock.mongodb.database=shop"))).contains("on " + HOST);
	}

	@Test
	void connectionDetailsAndCustomizersCount() {
		String other = "127.0.0.1:" + FreePorts.next();
		MongoConnectionDetails details = () -> new ConnectionString("mongodb://" + other + "/started");
		assertThat(startupLine(this.boot.withBean(MongoConnectionDetails.class, () -> details)))
			.contains("'started.lock_records' on " + other);
		MongoClientSettingsBuilderCustomizer customizer = (builder) -> builder
			.applyConnectionString(new ConnectionString("mongodb://" + other));
		assertThat(startupLine(this.boot.withBean(MongoClientSettingsBuilderCustomizer.class, () -> customizer)))
			.contains("'shop.lock_records' on " + other);
	}

	@Test
	void configurationInCodeCounts() {
		assertThat(startupLine(this.boot.withUserConfiguration(InCode.class)))
			.contains("'coded.lock_records' on " + HOST);
	}

	@Test
	void clientAloneNeedsADatabase() {
		ApplicationContextRunner runner = this.bare
			.withConfiguration(AutoConfigurations.of(MongoAutoConfiguration.class))
			.withBean(MongoClient.class, () -> MongoClients.create("mongodb://" + HOST));
		assertThat(startupLine(runner)).contains("'shop.lock_records'");
		assertThat(failure(runner.withPropertyValues("spring.mongodb.uri=mongodb://localhost/test")))
			.startsWith("Property 'lock.mongodb.database' is not set");
	}

	@Test
	void uriNeedsNoBeans() {
		String second = "127.0.0.1:" + FreePorts.next();
		assertThat(startupLine(this.bare.withPropertyValues("lock.mongodb.collection=leases",
				"lock.nodes=mongodb://user:p1anted@" + HOST + "," + second + "/locks")))
			.startsWith("Locks: mongodb:" + HOST + ", because 'lock.nodes' says so")
			.contains("'locks.leases' on " + HOST + "," + second)
			.doesNotContain("p1anted");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			mongodb                             | has no MongoClient
			mongodb://user:p1anted@a@HOST/shop  | does not accept that URI
			mongodb://user:p1anted              | does not accept that URI
			mongodb://user:p1anted@HOST         | no database is known
			mongodb://HOST/local                | cannot be kept in a database of that name
			mongodb://HOST/a,mongodb://HOST/b   | listed twice
			""")
	void mistakeIsReportedWithoutSecrets(String nodes, String reason) {
		assertThat(failure(this.bare.withPropertyValues("lock.nodes=" + nodes.replace("HOST", HOST)))).contains(reason)
			.doesNotContain("p1anted");
	}

	private static String startupLine(ApplicationContextRunner runner) {
		try (RecordedLog log = new RecordedLog(ConnectedNodes.class.getName())) {
			runner.run((context) -> assertThat(context).hasNotFailed());
			return log.lines()
				.stream()
				.map((line) -> line.substring(line.indexOf("Locks:")))
				.collect(Collectors.joining());
		}
	}

	private static String failure(ApplicationContextRunner runner) {
		AtomicReference<Throwable> failure = new AtomicReference<>();
		runner.run((context) -> failure.set(context.getStartupFailure()));
		assertThat(failure.get()).hasRootCauseInstanceOf(InvalidLockPropertyException.class);
		return NestedExceptionUtils.getMostSpecificCause(failure.get()).getMessage();
	}

	public static class Locked {

		@DistributedLock("report")
		public void report() {
		}

	}

	record Injected(LockManager locks) {
	}

	@Configuration(proxyBeanMethods = false)
	static class InCode extends AbstractMongoClientConfiguration implements DisposableBean {

		/** The clients are no beans, so Spring does not close them. */
		private final List<MongoClient> clients = new ArrayList<>();

		@Override
		protected MongoClient createMongoClient(MongoClientSettings settings) {
			MongoClient client = super.createMongoClient(settings);
			this.clients.add(client);
			return client;
		}

		@Override
		public void destroy() {
			this.clients.forEach(MongoClient::close);
		}

		@Override
		protected String getDatabaseName() {
			return "coded";
		}

		@Override
		protected void configureClientSettings(MongoClientSettings.Builder builder) {
			builder.applyConnectionString(new ConnectionString("mongodb://" + HOST));
		}

		@Override
		protected Collection<String> getMappingBasePackages() {
			return List.of();
		}

	}

}
