package io.quorumlock.compatibility;

import java.util.logging.Logger;

import io.quorumlock.log.Loggers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

/**
 * Tests that all published modules log through {@link Loggers}.
 */
@Tag("gate")
class LogRulesTests {

	@Test
	void allLinesGoThroughLoggers() {
		noClasses().that()
			.doNotBelongToAnyOf(Loggers.class)
			.should()
			.dependOnClassesThat()
			.belongToAnyOf(LoggerFactory.class, System.Logger.class)
			.orShould()
			.callMethod(Logger.class, "getLogger", String.class)
			.orShould()
			.dependOnClassesThat()
			.resideInAPackage("org.apache.commons.logging..")
			.orShould()
			.accessField(System.class, "out")
			.orShould()
			.accessField(System.class, "err")
			.because("a logger that is not from Loggers.get lets the engine's thread wait for the log")
			.check(WaitRulesTests.CLASSES);
	}

}
