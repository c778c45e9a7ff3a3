package io.quorumlock.spring.autoconfigure.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.node.JdbcLeaseNode;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.properties.NodeTimings;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Adds a store that the library does not know, through {@link StoreType} and
 * {@link StoreConnector} alone. The type is listed in the {@code spring.factories} of the
 * tests.
 */
@Tag("gate")
class MadeUpStoreTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AbacusAutoConfiguration.class, JdbcLockAutoConfiguration.class,
				RedisLockAutoConfiguration.class, LockAutoConfiguration.class))
		.withPropertyValues("spring.application.name=shop", "lock.restart-guard=0", "lock.nodes=abacus://one");

	@Test
	void storeGetsTheLongerTimeouts() {
		this.runner.run((context) -> {
			LeaseNodes nodes = context.getBean(LeaseNodes.class);
			assertThat(nodes.nodes()).extracting(LeaseNode::name).containsExactly("abacus://one");
			assertThat(nodes.settings().nodeTimeout()).isEqualTo(NodeTimings.DATABASE.timeout());
		});
	}

	@Test
	void storeVotesBesideRedisAndTheDatabase() {
		this.runner.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
			.withPropertyValues(TestTimeouts.properties())
			.withPropertyValues("lock.nodes=abacus://one,datasource,redis://127.0.0.1:" + FreePorts.next())
			.run((context) -> {
				context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
				assertThat(context.getBean(LeaseNodes.class).nodes()).hasSize(3);
				assertThat(context.getBean(LeaseNodes.class).settings().quorum()).isEqualTo(2);
			});
	}

	@Test
	void storeIsChosenOnlyIfNoOtherStoreIsPreferred() {
		ApplicationContextRunner unlisted = new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AbacusAutoConfiguration.class, JdbcLockAutoConfiguration.class,
					RedisLockAutoConfiguration.class, LockAutoConfiguration.class))
			.withBean("abacus", String.class, () -> "beads");
		unlisted.run((context) -> assertThat(context.getBean(LeaseNodes.class).nodes()).extracting(LeaseNode::name)
			.containsExactly("abacus://one"));
		unlisted.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
			.run((context) -> assertThat(context).hasBean("lockDatabaseNode").doesNotHaveBean("lockAbacus"));
	}

	@ParameterizedTest
	@EnumSource(Kind.class)
	void adviceIsThatOfTheStoreOrFitsAnyStore(Kind kind) {
		FailureAnalysis analysis = new UnusableNodesFailureAnalyzer().analyze(new UnusableNodesException(1, 1,
				Map.of("one", new NodeProblem(kind, "it is broken")), Map.of("one", new Abacus())));
		assertThat(analysis.getDescription()).startsWith("An abacus cannot be used for locks");
		if (kind != Kind.UNSUPPORTED) {
			assertThat(analysis.getAction()).doesNotContainIgnoringCase("redis").doesNotContain("jdbc");
		}
		assertThat(analysis.getAction().contains("Oil the rods")).isEqualTo(kind == Kind.REFUSED);
	}

	@Test
	void misspelledPropertiesOfTheStoreAreReported() throws ClassNotFoundException {
		try (Warnings warnings = new Warnings(
				Class.forName("io.quorumlock.spring.autoconfigure.UnknownPropertyCheck"))) {
			this.runner.withPropertyValues("lock.abacus.rods=3", "lock.abacus.rodz=4")
				.run((context) -> assertThat(warnings.messages()).containsExactly(
						"Properties without an effect are set. 'lock.abacus.rodz': did you mean 'lock.abacus.rods'?"));
		}
	}

	@Test
	void storeWithoutItsAutoConfigurationIsNotTakenForRedis() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(RedisLockAutoConfiguration.class, LockAutoConfiguration.class))
			.withPropertyValues("lock.nodes=abacus://:p1anted@one")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("the auto-configuration for an abacus is not active")
				.hasMessageNotContaining("p1anted"));
	}

	@Test
	void storeIsRecommendedToAnApplicationWithoutOne() {
		FailureAnalysis analysis = new UnusableNodesFailureAnalyzer().analyze(new UnusableNodesException(1, 1,
				Map.of("one", new NodeProblem(Kind.UNSUPPORTED, "it is too old")), Map.of("one", new Abacus())));
		assertThat(analysis.getAction()).contains("For locks in an abacus, list 'abacus://…' in 'lock.nodes'");
	}

	@Test
	void nodesOfTheApplicationGetTheLongerTimeouts() {
		this.runner.withBean(LeaseNodes.class, () -> mock(LeaseNodes.class))
			.withBean(FakeLockManager.class)
			.run((context) -> assertThat(context.getBean(LockSettings.class).nodeTimeout())
				.isEqualTo(NodeTimings.DATABASE.timeout()));
	}

	record AbacusProperties(int rods) {
	}

	static class Abacus implements StoreType {

		@Override
		public String description() {
			return "an abacus";
		}

		@Override
		public String subject() {
			return "An abacus";
		}

		@Override
		public String beanName() {
			return "lockAbacus";
		}

		@Override
		public String example() {
			return "abacus://…";
		}

		@Override
		public boolean claims(String entry) {
			return entry.startsWith("abacus://");
		}

		@Override
		public Optional<StoreReason> reason(ConfigurableListableBeanFactory beans, Environment environment) {
			return beans.containsBean("abacus") ? Optional.of(StoreReason.LAST_RESORT) : Optional.empty();
		}

		@Override
		public String remedy(NodeProblem problem) {
			return (problem.kind() == Kind.REFUSED) ? "Oil the rods" : null;
		}

		@Override
		public Map<String, Class<?>> properties() {
			return Map.of("lock.abacus", AbacusProperties.class);
		}

	}

	/** Keeps its locks in a database in memory, which stands for the new module. */
	@AutoConfiguration(before = LockAutoConfiguration.class, after = StoreChoiceAutoConfiguration.class)
	@ConditionalOnStore(Abacus.class)
	@Lazy
	static class AbacusAutoConfiguration {

		@Bean
		StoreConnector lockAbacus() {
			return (context) -> {
				JdbcLeaseNode node = new JdbcLeaseNode("abacus://one",
						new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"),
						JdbcNodeSettings.defaults(), context.guard(), context.ticker(), context.timers());
				node.start().toCompletableFuture().join();
				return new StoreConnector.Connection(List.of(node), "", node::close);
			};
		}

	}

}
