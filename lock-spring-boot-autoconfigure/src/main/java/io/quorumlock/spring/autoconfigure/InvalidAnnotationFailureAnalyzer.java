package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.Environment;

/** Lists all methods with invalid annotations, each with its remedy. */
class InvalidAnnotationFailureAnalyzer extends AbstractFailureAnalyzer<InvalidAnnotationException> {

	private final @Nullable BeanFactory beans;

	private final @Nullable Environment environment;

	InvalidAnnotationFailureAnalyzer(@Nullable BeanFactory beans, @Nullable Environment environment) {
		this.beans = beans;
		this.environment = environment;
	}

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InvalidAnnotationException cause) {
		StringBuilder description = new StringBuilder("Some annotations are invalid:%n".formatted());
		StringBuilder action = new StringBuilder("Change these methods:%n".formatted());
		int number = 0;
		for (InvalidAnnotation mistake : cause.getMistakes()) {
			number++;
			description.append("%n  %d. %s%n     %s.".formatted(number, mistake.where(), mistake.problem()));
			action.append("%n  %d. %s%n     %s.".formatted(number, mistake.where(), mistake.remedy()));
		}
		if (cause.getMistakes()
			.stream()
			.anyMatch((mistake) -> mistake.remedy().startsWith(InvalidAnnotation.ADD_STORE))) {
			action.append("%n%n%s.".formatted(NoStorePolicy.advice(this.beans, this.environment)));
		}
		return new FailureAnalysis(description.toString(), action.toString(), cause);
	}

}
