package io.quorumlock.jdbc;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorumlock.time.Waits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

/**
 * Transport and storage, and nothing of the protocol but what {@link JdbcLocks} puts
 * together.
 */
@Tag("gate")
class JdbcArchitectureTests {

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.quorumlock.jdbc");

	@Test
	void nodesKnowNothingOfTheEngine() {
		noClasses().that()
			.doNotHaveSimpleName("JdbcLocks")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.quorumlock.assembly..", "io.quorumlock.quorum..", "io.quorumlock.election..",
					"org.springframework..")
			.check(CLASSES);
	}

	@Test
	void storeAndFenceKnowNothingOfConnectionsToNodes() {
		noClasses().that()
			.resideInAnyPackage("io.quorumlock.jdbc.store", "io.quorumlock.jdbc.fence")
			.should()
			.dependOnClassesThat(resideInAnyPackage("io.quorumlock.jdbc", "io.quorumlock.jdbc.node",
					"io.quorumlock.node.connection", "io.quorumlock.time")
				.and(not(belongToAnyOf(Waits.class))))
			.check(CLASSES);
	}

	@Test
	void locksKnowNothingOfTheFence() {
		noClasses().that()
			.resideOutsideOfPackage("io.quorumlock.jdbc.fence")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.quorumlock.jdbc.fence")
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
