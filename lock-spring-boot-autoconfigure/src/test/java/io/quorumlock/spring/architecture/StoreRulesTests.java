package io.quorumlock.spring.architecture;

import java.util.stream.Stream;

import io.quorumlock.spring.autoconfigure.store.StoreType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

/**
 * Holds that only a store's own packages know it, so that a new store changes no other
 * class. The rule applies to every {@link StoreType} by itself.
 */
@Tag("gate")
class StoreRulesTests {

	private static final String SPRING = "io.quorumlock.spring.";

	@ParameterizedTest
	@MethodSource("stores")
	void onlyItsOwnPackagesDependOnAStore(String store) {
		String wiring = SPRING + "autoconfigure." + store + "..";
		// The database has a second package, which opens its connections
		String[] own = store.equals("jdbc") ? new String[] { wiring, SPRING + "datasource.." }
				: new String[] { wiring };
		noClasses().that()
			.resideOutsideOfPackages(own)
			// Fencing guards the application's data, whichever store keeps the locks
			.and()
			.resideOutsideOfPackages(SPRING + "transaction..", SPRING + "autoconfigure.transaction")
			// The default for fencing depends on whether the database keeps the locks
			.and()
			.doNotHaveSimpleName("FixedSettings")
			.should()
			.dependOnClassesThat(resideInAnyPackage(wiring, "io.quorumlock." + store + "..")
				// This setting applies to all stores, but is offered in a Redis package
				.and(not(simpleName("NodeSetConflict"))))
			.check(ArchitectureTests.CLASSES);
	}

	static Stream<String> stores() {
		return ArchitectureTests.CLASSES.stream()
			.filter((type) -> !type.isInterface() && type.isAssignableTo(StoreType.class))
			.map((type) -> type.getPackage().getRelativeName());
	}

}
