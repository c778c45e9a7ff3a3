package io.quorumlock.sample.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.Architectures;
import io.quorumlock.test.SelfInvocations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Who may know whom: the order service, which users copy, knows nothing of the show
 * around it.
 */
@Tag("gate")
class ArchitectureTests {

	private static final String ROOT = "io.quorumlock.sample";

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(new ImportOption.DoNotIncludeTests())
		.withImportOption(new ImportOption.DoNotIncludeJars())
		.importPackages(ROOT);

	@Test
	void dependenciesOnlyGoDown() {
		Architectures.layeredArchitecture()
			.consideringOnlyDependenciesInAnyPackage(ROOT + "..")
			.layer("launcher")
			.definedBy(ROOT + ".launcher")
			.layer("control")
			.definedBy(ROOT + ".control")
			.layer("instance")
			.definedBy(ROOT + ".instance")
			.layer("orders")
			.definedBy(ROOT + ".orders")
			.layer("report")
			.definedBy(ROOT + ".report")
			.layer("console")
			.definedBy(ROOT)
			.whereLayer("launcher")
			.mayNotBeAccessedByAnyLayer()
			.whereLayer("control")
			.mayOnlyBeAccessedByLayers("launcher")
			.whereLayer("instance")
			.mayOnlyBeAccessedByLayers("control", "launcher")
			.whereLayer("orders")
			.mayOnlyBeAccessedByLayers("instance")
			.whereLayer("report")
			.mayOnlyBeAccessedByLayers("instance", "control", "launcher")
			.ensureAllClassesAreContainedInArchitecture()
			.check(CLASSES);
	}

	@Test
	void noLockedMethodIsCalledOnThis() {
		assertThatNoException().isThrownBy(
				() -> SelfInvocations.assertNone(CLASSES.stream().map(JavaClass::reflect).toArray(Class<?>[]::new)));
	}

}
