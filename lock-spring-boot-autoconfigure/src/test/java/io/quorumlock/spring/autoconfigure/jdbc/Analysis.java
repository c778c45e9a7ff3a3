package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.Objects;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;

import static org.assertj.core.api.Assertions.assertThat;

/** What Spring Boot prints when an application fails to start. */
public final class Analysis {

	private Analysis() {
	}

	public static String of(Throwable failure, BeanFactory beans) {
		assertThat(failure).as("the failure at startup").isNotNull();
		return SpringFactoriesLoader.forDefaultResourceLocation()
			.load(FailureAnalyzer.class,
					ArgumentResolver.of(BeanFactory.class, beans).and(Environment.class, new StandardEnvironment()),
					(type, name, ex) -> {
					})
			.stream()
			.map((analyzer) -> analyze(analyzer, failure))
			.filter(Objects::nonNull)
			.map((analysis) -> analysis.getDescription() + "\n" + analysis.getAction())
			.findFirst()
			.orElseThrow(() -> new AssertionError("No analysis", failure));
	}

	/**
	 * Spring Boot 3.5 has analyzers for missing libraries, and ignores their failures.
	 */
	private static FailureAnalysis analyze(FailureAnalyzer analyzer, Throwable failure) {
		try {
			return analyzer.analyze(failure);
		}
		catch (TypeNotPresentException | NoClassDefFoundError ex) {
			return null;
		}
	}

}
