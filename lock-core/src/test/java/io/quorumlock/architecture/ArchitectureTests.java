package io.quorumlock.architecture;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import io.quorumlock.LeaseRequest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

@Tag("gate")
class ArchitectureTests {

	/** The packages of the engine, from the top down. */
	private static final List<String> ENGINE = List.of("legacy", "engine", "command", "order", "readwrite", "queue",
			"acquire", "lease", "session", "rollcall", "rollcall.legacy", "sync", "link", "settings");

	/** Made in one place each, and read by people field by field. */
	private static final Set<String> REPORTS = Set.of("NodeStatistics", "RoleStatus");

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.withImportOption((location) -> !location.contains("/io/quorumlock/testkit/"))
		.importPackages("io.quorumlock");

	/**
	 * So no two classes of different packages refer to each other in a circle, either.
	 */
	@Test
	void packagesHaveNoCycles() {
		check(slices().matching("io.quorumlock.(**)").should().beFreeOfCycles());
	}

	@Test
	void dependenciesGoDownOnly() {
		String quorum = "io.quorumlock.quorum.";
		LayeredArchitecture layers = layeredArchitecture().consideringOnlyDependenciesInLayers()
			.layer("campaign")
			.definedBy("io.quorumlock.election.campaign")
			.layer("term")
			.definedBy("io.quorumlock.election.term")
			.layer("election")
			.definedBy("io.quorumlock.election")
			.layer("manager")
			.definedBy("io.quorumlock.quorum");
		for (String part : ENGINE) {
			layers = layers.layer(part).definedBy(quorum + part);
		}
		layers = layers.layer("node")
			.definedBy("io.quorumlock.node")
			.layer("api")
			.definedBy("io.quorumlock", "io.quorumlock.internal");
		layers = layers.whereLayer("campaign").mayNotBeAccessedByAnyLayer();
		layers = layers.whereLayer("term").mayOnlyBeAccessedByLayers("campaign");
		layers = layers.whereLayer("election").mayOnlyAccessLayers("api");
		layers = layers.whereLayer("manager").mayOnlyBeAccessedByLayers("campaign", "term");
		for (int part = 0; part < ENGINE.size(); part++) {
			List<String> above = new ArrayList<>(List.of("campaign", "term", "manager"));
			above.addAll(ENGINE.subList(0, part));
			layers = layers.whereLayer(ENGINE.get(part)).mayOnlyBeAccessedByLayers(above.toArray(String[]::new));
		}
		layers = layers.layer("status")
			.definedBy("io.quorumlock.status")
			.whereLayer("status")
			.mayOnlyAccessLayers("api");
		check(layers.whereLayer("api").mayNotAccessAnyLayer());
	}

	@Test
	void nothingInTheCoreUsesTheAssembly() {
		String assembly = "io.quorumlock.assembly";
		check(noClasses().that()
			.resideOutsideOfPackage(assembly)
			.should()
			.dependOnClassesThat()
			.resideInAPackage(assembly));
	}

	@Test
	void noConstructorHasMoreThanSevenParameters() {
		assertThat(CLASSES.stream()
			.filter((type) -> !type.getSimpleName().endsWith("Settings") && !REPORTS.contains(type.getSimpleName()))
			// Users build a request with its "with" methods
			.filter((type) -> !type.isEquivalentTo(LeaseRequest.class))
			.flatMap((type) -> type.getConstructors().stream())
			.filter((constructor) -> constructor.getRawParameterTypes().size() > 7)).isEmpty();
	}

	@Test
	void coreKnowsNeitherSpringNorAnyServer() {
		check(noClasses().should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.springframework..", "io.lettuce..", "io.netty.."));
	}

	@Test
	void onlyTheTimePackageUsesClocksAndRandomness() {
		check(noClasses().that()
			.resideOutsideOfPackage("io.quorumlock.time")
			.should()
			.callMethod(System.class, "currentTimeMillis")
			.orShould()
			.callMethod(System.class, "nanoTime")
			.orShould()
			.callMethod(java.time.Instant.class, "now")
			.orShould()
			.callMethod(Thread.class, "sleep", long.class)
			.orShould()
			.callMethod(Math.class, "random")
			.orShould()
			.dependOnClassesThat()
			.areAssignableTo(java.util.Random.class));
	}

	@Test
	void everyPackageIsNullMarked() {
		assertThat(CLASSES.stream().map(JavaClass::getPackage).distinct()).isNotEmpty()
			.allMatch((each) -> each.isAnnotatedWith(NullMarked.class), "is @NullMarked");
		assertThat(CLASSES.stream().map(JavaClass::getPackage).map(JavaPackage::getName))
			.contains("io.quorumlock.quorum");
	}

	private static void check(ArchRule rule) {
		rule.check(CLASSES);
	}

}
