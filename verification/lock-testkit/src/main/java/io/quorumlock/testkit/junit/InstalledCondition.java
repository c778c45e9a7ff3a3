package io.quorumlock.testkit.junit;

import java.util.Arrays;

import io.quorumlock.testkit.Programs;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Skips a test if a program that its {@link Installed} annotation names is missing.
 */
final class InstalledCondition implements ExecutionCondition {

	@Override
	public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
		return AnnotationSupport.findAnnotation(context.getElement(), Installed.class)
			.stream()
			.flatMap((installed) -> Arrays.stream(installed.value()))
			.filter((program) -> Programs.find(program).isEmpty())
			.findFirst()
			.map((program) -> ConditionEvaluationResult.disabled(program + " is not installed"))
			.orElseGet(() -> ConditionEvaluationResult.enabled("All programs are installed"));
	}

}
