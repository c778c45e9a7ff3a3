package io.quorumlock.spring.architecture;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.CanBeAnnotated;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.job.internal.RunScope;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.testkit.Project;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.StreamUtils;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The rules of the house.
 */
@Tag("gate")
class ArchitectureTests {

	private static final String AUTOCONFIGURE = "io.quorumlock.spring.autoconfigure";

	private static final String SCHEDULE = "io.quorumlock.spring.schedule";

	/** The main code of this module and of those in "spring", packaged or not. */
	private static final Pattern MAIN_CODE = Pattern
		.compile(".*/lock-spring[a-z-]*(/target/classes/|-\\d[^/]*(?<!-tests)\\.jar!).*");

	static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption((location) -> location.matches(MAIN_CODE))
		.importPackages("io.quorumlock.annotation", "io.quorumlock.job", "io.quorumlock.template",
				"io.quorumlock.spring");

	@Test
	void rulesSeeEachModule() throws IOException {
		try (Stream<Path> modules = Files.list(Project.ROOT.resolve("spring"))) {
			assertThat(modules).isNotEmpty()
				.allMatch((module) -> CLASSES.stream()
					.anyMatch((type) -> Files
						.exists(module.resolve("src/main/java/" + type.getName().replace('.', '/') + ".java"))));
		}
	}

	@Test
	void packagesHaveNoCycles() {
		// The API for jobs and its internal helper form one layer
		check(slices().matching("io.quorumlock.(**)")
			.should()
			.beFreeOfCycles()
			.ignoreDependency(ScheduledRun.class, RunScope.class)
			.ignoreDependency(ScheduledRun.class, RunScope.Carrier.class));
	}

	/**
	 * Such a package can be read, changed and left out without the rest of the module.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "listener", "datasource..", "actuate..", "actuate.console", "reads.jpa" })
	void onlyTheWiringDependsOnAnIntegration(String integration) {
		String leaf = "io.quorumlock.spring." + integration;
		check(noClasses().that()
			.resideOutsideOfPackages(leaf, AUTOCONFIGURE + "..", "io.quorumlock.spring.aot")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(leaf));
	}

	@Test
	void dependenciesBetweenThePackagesOfAnnotatedMethodsPointDown() {
		String spring = "io.quorumlock.spring.";
		check(layeredArchitecture().consideringOnlyDependenciesInLayers()
			.layer("meaning")
			.definedBy(spring + "lock", spring + "lock.advice", spring + "lock.key", spring + "leader",
					spring + "transaction", spring + "reads")
			.layer("call")
			.definedBy(spring + "method.call", spring + "method.job")
			.layer("method")
			.definedBy(spring + "method")
			.whereLayer("call")
			.mayOnlyBeAccessedByLayers("meaning")
			.whereLayer("method")
			.mayNotAccessAnyLayer());
	}

	@Test
	void eachLayerOfJobsUsesOnlyTheLayersBelowIt() {
		List<String> layers = Stream
			.of("legacy", "scheduler", "stored", "timing", "repository", "polling", "run", "item")
			.map((layer) -> SCHEDULE + "." + layer)
			.toList();
		check(classes().that()
			.resideInAPackage(SCHEDULE + "..")
			.and()
			.doNotHaveSimpleName("package-info")
			.should()
			.resideInAnyPackage(layers.toArray(String[]::new)));
		for (int i = 1; i < layers.size(); i++) {
			check(noClasses().that()
				.resideInAPackage(layers.get(i - 1))
				.should()
				.dependOnClassesThat()
				.resideInAnyPackage(layers.subList(i, layers.size()).toArray(String[]::new)));
		}
	}

	@Test
	void onlyTheRepositoryKnowsWhereTheValuesOfAJobAre() {
		check(noClasses().that()
			.resideInAPackage(SCHEDULE + "..")
			.and()
			.resideOutsideOfPackage(SCHEDULE + ".repository")
			.should()
			.accessTargetWhere(DescribedPredicate.describe("a key of a job is used", (access) -> access.getTarget()
				.getFullName()
				.matches(".*\\.(JobKeys\\..*|(checkpoint|ofJob|JobStore\\.(query|locked|controlLock))\\(.*)"))));
	}

	@Test
	void nothingDependsOnTheWiring() {
		check(noClasses().that()
			.resideOutsideOfPackage(AUTOCONFIGURE + "..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("..autoconfigure.."));
	}

	// So that another store can be added beside it
	@Test
	void nothingDependsOnTheWiringOfRedis() {
		check(noClasses().that()
			.resideOutsideOfPackage(AUTOCONFIGURE + ".redis")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(AUTOCONFIGURE + ".redis"));
	}

	@Test
	void annotationsDependOnNoOtherPackage() {
		check(noClasses().that()
			.resideInAPackage(DistributedLock.class.getPackageName())
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.quorumlock.spring.."));
	}

	@Test
	void autoConfigurationsShareNoPackageWithOtherClasses() {
		check(classes().that()
			.areAnnotatedWith(Configuration.class)
			.or()
			.areMetaAnnotatedWith(Configuration.class)
			.should()
			.resideInAPackage(AUTOCONFIGURE + ".."));
	}

	@Test
	void autoConfigurationsArePublicFinalAndWithoutPublicMembers() {
		DescribedPredicate<CanBeAnnotated> autoConfiguration = CanBeAnnotated.Predicates
			.annotatedWith(AutoConfiguration.class);
		check(classes().that(autoConfiguration).should().bePublic().andShould().haveModifier(JavaModifier.FINAL));
		check(methods().that().areDeclaredInClassesThat(autoConfiguration).should().notBePublic());
		check(fields().that()
			.areDeclaredInClassesThat(autoConfiguration)
			.should()
			.notBePublic()
			.allowEmptyShould(true));
	}

	// Spring Boot derives the name of a health contributor from that of its bean
	@Test
	void namesOfBeansCannotClashWithThoseOfAnApplication() {
		assertThat(CLASSES.stream().flatMap((type) -> type.getMethods().stream()))
			.filteredOn((method) -> method.isAnnotatedWith(Bean.class))
			.filteredOn((method) -> !method.getName().endsWith("HealthContributor"))
			.isNotEmpty()
			.allSatisfy((method) -> {
				Bean bean = method.getAnnotationOfType(Bean.class);
				assertThat(Stream.concat(Stream.of(bean.name()), Stream.of(bean.value()))).as(method.getFullName())
					.isNotEmpty()
					.allMatch((name) -> name.matches("io\\.quorumlock\\.\\w+"));
			});
	}

	// Spring warns at each start if it cannot load a class that @Import names
	@Test
	void importedClassesNeedNoOptionalLibraryToBeLoaded() {
		assertThat(CLASSES.stream()
			.filter((type) -> type.isAnnotatedWith(Import.class))
			.flatMap((type) -> Stream.of(type.getAnnotationOfType(Import.class).value()))
			.flatMap((imported) -> CLASSES.get(imported).getAllClassesSelfIsAssignableTo().stream())
			.map(JavaClass::getName)).isNotEmpty()
			.allMatch((name) -> name
				.matches("(java|io\\.quorumlock|org\\.springframework\\.(beans|boot|context|core))\\..*"));
	}

	@Test
	void otherConfigurationsArePackagePrivate() {
		check(classes().that().areAnnotatedWith(Configuration.class).should().bePackagePrivate());
	}

	@Test
	void autoConfigurationsAreListed() throws IOException {
		List<String> existing = CLASSES.stream()
			.filter((each) -> each.isAnnotatedWith(AutoConfiguration.class))
			.map(JavaClass::getName)
			.sorted()
			.toList();
		String path = "/META-INF/spring/" + AutoConfiguration.class.getName() + ".imports";
		try (InputStream stream = LockAutoConfiguration.class.getResourceAsStream(path)) {
			String[] listed = StreamUtils.copyToString(stream, StandardCharsets.UTF_8).trim().split("\\R");
			assertThat(Arrays.asList(listed)).isEqualTo(existing);
		}
	}

	@Test
	void onlyNodeAddressesKnowLettuce() {
		check(noClasses().that()
			.haveNameNotMatching(".*\\.(NodeAddress|ClientSettings|Application(Factory|Credentials|Resolver))(\\$.*)?")
			// Names the class in its condition
			.and()
			.doNotHaveSimpleName("RedisLockAutoConfiguration")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.lettuce.."));
	}

	@Test
	void onlyOtherDataAndTheServersAddressNeedSpringDataRedis() {
		check(noClasses().that()
			.haveNameNotMatching(
					".*\\.(RedisAuditEventRepository|FencedRedis|UnusedRedisProbe|FactoryConnectionDetails)")
			.and()
			.haveNameNotMatching(".*\\.ApplicationFactory(\\$.*)?")
			// Looks at the application's own cache
			.and()
			.doNotHaveSimpleName("RedisCacheWriters")
			// Name its classes in their conditions
			.and()
			.haveNameNotMatching(".*(RedisAudit|FencedRedis|DataRedis|OtherRedisAuto)Configuration")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.springframework.data.redis.."));
	}

	@Test
	void onlyTheRefreshOfEntitiesNeedsJpa() {
		check(noClasses().that()
			.resideOutsideOfPackage("..reads.jpa")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("jakarta.persistence..", "org.hibernate..", "org.springframework.orm.."));
	}

	// The others are loaded in applications without Kotlin
	@Test
	void onlyTheClassesForCoroutinesNeedKotlin() {
		check(noClasses().that()
			.haveNameNotMatching(".*\\.(LeaseElement|ReactorLeases|SuspendingExecution|CoroutineWork)(\\$.*)?")
			.and()
			// Has an annotation that only the Kotlin compiler reads
			.doNotHaveSimpleName("LockTemplate")
			.and()
			.haveNameNotMatching(".*\\.KotlinNullability\\$Reflection")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("kotlin..", "kotlinx.."));
	}

	@Test
	void clocksAndRandomnessComeFromTheCore() {
		check(noClasses().should()
			.callMethod(System.class, "currentTimeMillis")
			.orShould()
			.callMethod(System.class, "nanoTime")
			.orShould()
			.callMethod(Instant.class, "now")
			.orShould()
			.callMethod(Thread.class, "sleep", long.class)
			.orShould()
			.callMethod(Math.class, "random")
			.orShould()
			.dependOnClassesThat()
			.areAssignableTo(java.util.Random.class));
	}

	@Test
	void timeAndRandomnessComeFromTheTimeSource() {
		check(noClasses().that()
			.doNotHaveSimpleName("SystemTimeSource")
			// Its static methods are called outside of any application, as in a unit test
			.and()
			.doNotHaveSimpleName("ScheduledRun")
			// Applications create it with a constructor that has no clock
			.and()
			.doNotHaveSimpleName("FencedRedis")
			// Instances must differ in their ids even if a test gives them the same seed
			.and()
			.doNotHaveSimpleName("InstanceId")
			.should()
			.callMethod(Ticker.class, "system")
			.orShould()
			.callMethod(Entropy.class, "system"));
	}

	@Test
	void timersComeFromTheTimeSource() {
		check(noClasses().that()
			.doNotHaveSimpleName("SystemTimeSource")
			// They limit or repeat blocking calls to real servers and listener containers
			.and()
			.haveNameNotMatching(".*\\.(NodeInspection|OtherStoreDetector|ControlThread)(\\$.*)?")
			.should()
			.callCodeUnitWhere(DescribedPredicate.describe("a timer is created or set", (call) -> {
				JavaClass owner = call.getTargetOwner();
				return owner.isAssignableTo(ScheduledExecutorService.class) || owner.isEquivalentTo(Timer.class)
						|| (owner.isAssignableTo(TaskScheduler.class) && call.getName().equals("<init>")
								&& owner.getPackageName().endsWith(".concurrent"))
						|| call.getName().matches("completeOnTimeout|orTimeout|delayedExecutor");
			})));
	}

	@Test
	void everyPackageIsNullMarked() {
		assertThat(CLASSES.stream().map(JavaClass::getPackage).distinct()).hasSizeGreaterThan(4)
			.allMatch((each) -> each.isAnnotatedWith(NullMarked.class), "is @NullMarked");
	}

	private static void check(ArchRule rule) {
		rule.check(CLASSES);
	}

}
