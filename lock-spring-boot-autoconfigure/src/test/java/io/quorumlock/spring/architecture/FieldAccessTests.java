package io.quorumlock.spring.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

/** Keeps the list in {@code ForeignField} complete. */
@Tag("gate")
class FieldAccessTests {

	private static final String FIELD_ACCESS = ".*\\.("
			+ String.join("|", "reflect\\.Field\\.[gs]et(Boolean|Byte|Char|Short|Int|Long|Float|Double)?",
					"ReflectionUtils\\.[gs]etField", "DirectFieldAccess\\w+\\.<init>", "forDirectFieldAccess",
					"privateLookupIn", "unreflect(Getter|Setter|VarHandle)")
			+ ")\\(.*";

	@Test
	void onlyOneClassReadsTheFieldsOfOtherLibraries() {
		noClasses().that()
			.doNotHaveSimpleName("ForeignField")
			// They read objects of the application, and expect no particular field
			.and()
			.haveNameNotMatching(".*\\.(KeyFormatter|ObjectTrees|RoundCall|TransientValue)(\\$.*)?")
			.should()
			.accessTargetWhere(DescribedPredicate.describe("a field is accessed by reflection",
					(access) -> access.getTarget().getFullName().matches(FIELD_ACCESS)))
			.check(ArchitectureTests.CLASSES);
	}

}
