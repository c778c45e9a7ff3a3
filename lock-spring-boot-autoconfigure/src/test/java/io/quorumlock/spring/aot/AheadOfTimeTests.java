package io.quorumlock.spring.aot;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.autoconfigure.FormerNames;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockHealthContributorAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles.Kind;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.aot.hint.ExecutableHint;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeHint;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.InputStreamSource;
import org.springframework.core.test.tools.ClassFile;
import org.springframework.core.test.tools.CompileWithForkedClassLoader;
import org.springframework.core.test.tools.ResourceFile;
import org.springframework.core.test.tools.SourceFile;
import org.springframework.core.test.tools.TestCompiler;
import org.springframework.javapoet.ClassName;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for applications that are processed ahead of time.
 */
@Tag("slow")
class AheadOfTimeTests {

	@Test
	@CompileWithForkedClassLoader
	void processedApplicationLocksAndLeads() {
		try (RedisQuorum quorum = RedisQuorum.start(3)) {
			TestPropertyValues nodes = TestPropertyValues.of(TestTimeouts.properties())
				.and("lock.nodes=" + quorum.nodes());
			start(Application.class, nodes, (context) -> {
				assertThat(context.getBean("quorumLockManager")).isSameAs(context.getBean(LockManager.class));
				Voters.awaitAll(context.getBean(LockManager.class));
				Jobs jobs = context.getBean(Jobs.class);
				assertThat(jobs.pay(new Order(42))).isEqualTo("orders/42");
				assertThat(jobs.pay()).isEqualTo("orders/pay");
				assertThat(jobs.report()).as("nobody leads yet").isNull();
				context.getBean(LeaderElection.class).campaign("reports");
				Await.until("it leads", () -> "report".equals(jobs.report()));
				assertThat(context.getBeansOfType(HealthIndicator.class)
					.get("lockHealthContributor")
					.health()
					.getDetails()).containsEntry("nodesVoting", 3);
			});
		}
	}

	@Test
	@CompileWithForkedClassLoader
	void processedApplicationMayUseEachFormerBeanName() {
		try (RedisQuorum quorum = RedisQuorum.start(3)) {
			TestPropertyValues nodes = TestPropertyValues.of(TestTimeouts.properties())
				.and("lock.nodes=" + quorum.nodes());
			start(WithFormerNames.class, nodes, (context) -> {
				Voters.awaitAll(context.getBean(LockManager.class));
				assertThat(context.getBean(Jobs.class).pay(new Order(42))).isEqualTo("orders/42");
				assertThat(FormerNames.ALL).allMatch((name) -> context.getBean(name) instanceof FormerNames.HomeMade);
			});
		}
	}

	@Test
	void annotationsAreKept() {
		RuntimeHints hints = process();
		for (Class<?> annotation : List.of(DistributedLock.class, LeaderOnly.class)) {
			assertThat(RuntimeHintsPredicates.proxies().forInterfaces(annotation)).accepts(hints);
			assertThat(RuntimeHintsPredicates.reflection().onType(annotation)).accepts(hints);
		}
	}

	@Test
	void annotatedMethodsAreKeptWithWhatKeysRead() throws Exception {
		RuntimeHints hints = process();
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(Jobs.class.getMethod("pay", Order.class)))
			.accepts(hints);
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(Jobs.class.getMethod("report")))
			.accepts(hints);
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(Order.class.getMethod("id"))).accepts(hints);
	}

	@Test
	void annotatedMethodsBehindInterfacesAreKept() throws Exception {
		RuntimeHints hints = process("spring.aop.proxy-target-class=false");
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(PaperReports.class.getMethod("write")))
			.accepts(hints);
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(PaperReports.class.getMethod("file")))
			.accepts(hints);
	}

	@Test
	void fallbacksAndMethodsOfAnnotatedTypesAreKept() {
		TypeHint hint = process().reflection().getTypeHint(LeaderJobs.class);
		assertThat(hint).isNotNull();
		assertThat(hint.methods()).extracting(ExecutableHint::getName)
			.contains("write", "writeInstead", "order", "orderInstead")
			.doesNotContain("unrelated");
	}

	@Test
	void rootOfKeyExpressionsIsKept() throws Exception {
		Class<?> root = Class.forName(LockRuntimeHints.KEY_ROOT.getName());
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(root.getMethod("getMethodName")))
			.accepts(process());
	}

	private static RuntimeHints process(String... properties) {
		DefaultGenerationContext generation = generation(new InMemoryGeneratedFiles());
		process(Application.class, TestPropertyValues.of(properties).and("lock.nodes=redis://nowhere.invalid"),
				generation);
		return generation.getRuntimeHints();
	}

	private static ClassName process(Class<?> application, TestPropertyValues properties,
			DefaultGenerationContext generation) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			properties.applyTo(context);
			context.register(application);
			ClassName initializer = new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
			generation.writeGeneratedContent();
			return initializer;
		}
	}

	private static void start(Class<?> application, TestPropertyValues properties,
			Consumer<GenericApplicationContext> test) {
		InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
		ClassName initializer = process(application, properties, generation(files));
		compiler(files).compile((compiled) -> {
			try (GenericApplicationContext context = new GenericApplicationContext()) {
				properties.applyTo(context);
				initializer(compiled.getInstance(ApplicationContextInitializer.class, initializer.toString()))
					.initialize(context);
				context.refresh();
				test.accept(context);
			}
			// Here, because compiling the application once more would take seconds
			try (GenericApplicationContext context = new GenericApplicationContext()) {
				initializer(compiled.getInstance(ApplicationContextInitializer.class, initializer.toString()))
					.initialize(context);
				properties.and("lock.nodes=datasource").applyTo(context);
				assertThatRuntimeException().isThrownBy(context::refresh)
					.withMessageContaining("processed ahead of time for locks in Redis");
			}
		});
	}

	private static DefaultGenerationContext generation(InMemoryGeneratedFiles files) {
		return new DefaultGenerationContext(new NameGenerator(ClassName.get("com.example", "Generated")), files);
	}

	private static TestCompiler compiler(InMemoryGeneratedFiles files) {
		return TestCompiler.forSystem()
			.withSources(all(files, Kind.SOURCE, (name, content) -> SourceFile.of(content)))
			.withResources(all(files, Kind.RESOURCE, (name, content) -> ResourceFile.of(name, content)))
			.withClasses(all(files, Kind.CLASS, (name, content) -> ClassFile.of(ClassFile.toClassName(name), content)));
	}

	private static <T> List<T> all(InMemoryGeneratedFiles files, Kind kind,
			BiFunction<String, InputStreamSource, T> file) {
		return files.getGeneratedFiles(kind)
			.entrySet()
			.stream()
			.map((entry) -> file.apply(entry.getKey(), entry.getValue()))
			.toList();
	}

	@SuppressWarnings("unchecked")
	private static ApplicationContextInitializer<GenericApplicationContext> initializer(
			ApplicationContextInitializer<?> generated) {
		return (ApplicationContextInitializer<GenericApplicationContext>) generated;
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ AopAutoConfiguration.class, DataRedisAutoConfiguration.class,
			LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
			LockHealthContributorAutoConfiguration.class })
	static class Application {

		@Bean
		Jobs jobs() {
			return new Jobs();
		}

		@Bean
		LeaderJobs leaderJobs() {
			return new LeaderJobs();
		}

		@Bean
		PaperReports reports() {
			return new PaperReports();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ Application.class, FormerNames.class })
	static class WithFormerNames {

	}

	static class Jobs {

		@DistributedLock(name = "orders", key = "#order.id")
		public String pay(Order order) {
			return Lease.current().lock().toString();
		}

		@DistributedLock(name = "orders", key = "#root.methodName")
		public String pay() {
			return Lease.current().lock().toString();
		}

		@LeaderOnly("reports")
		public String report() {
			return "report";
		}

	}

	@LeaderOnly(role = "reports", onFollower = OnFollower.THROW, fallbackMethod = "writeInstead")
	static class LeaderJobs {

		public void write() {
		}

		void writeInstead() {
		}

		@LeaderOnly("reports")
		@DistributedLock(name = "orders", fallbackMethod = "orderInstead")
		public void order() {
		}

		void orderInstead() {
		}

		void unrelated() {
		}

	}

	public interface Reports {

		void write();

		void file();

	}

	static class PaperReports implements Reports {

		@Override
		@LeaderOnly("reports")
		public void write() {
		}

		@Override
		@DistributedLock("shelf")
		public void file() {
		}

	}

	public record Order(long id) {

	}

}
