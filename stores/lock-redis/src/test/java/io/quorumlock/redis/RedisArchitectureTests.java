package io.quorumlock.redis;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

/**
 * Transport and storage, and nothing of the protocol but what {@link RedisLocks} puts
 * together.
 */
@Tag("gate")
class RedisArchitectureTests {

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.quorumlock.redis");

	@Test
	void nodesKnowNothingOfTheEngine() {
		noClasses().that()
			.haveNameNotMatching(".*\\.RedisLocks(\\$.*)?")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.quorumlock.assembly..", "io.quorumlock.quorum..", "io.quorumlock.election..",
					"io.quorumlock.event..", "org.springframework..")
			.check(CLASSES);
	}

	@Test
	void dependenciesPointDown() {
		String redis = "io.quorumlock.redis";
		layeredArchitecture().consideringOnlyDependenciesInLayers()
			.layer("entry")
			.definedBy(redis, redis + ".client")
			.layer("connection")
			.definedBy(redis + ".connection")
			.layer("nodeset")
			.definedBy(redis + ".nodeset", redis + ".registry")
			.layer("server")
			.definedBy(redis + ".server", redis + ".script")
			.whereLayer("entry")
			.mayNotBeAccessedByAnyLayer()
			.whereLayer("connection")
			.mayOnlyBeAccessedByLayers("entry")
			.whereLayer("server")
			.mayNotAccessAnyLayer()
			.check(CLASSES);
	}

	@Test
	void timeComesFromOutside() {
		noClasses().should()
			.callMethod(System.class, "currentTimeMillis")
			.orShould()
			.callMethod(System.class, "nanoTime")
			.orShould()
			.callMethod(Thread.class, "sleep", long.class)
			.check(CLASSES);
	}

}
