package io.quorumlock.spring.boot;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.util.ClassUtils;

/**
 * A library that an application may lack, and on which an object depends that is not a
 * bean. Unlike a condition, the question is also asked in a native image, which therefore
 * needs {@linkplain #registerHints hints}.
 */
public enum OptionalLibrary {

	/** JPA with Spring's support for it. */
	JPA("jakarta.persistence.EntityManager", "org.springframework.orm.jpa.EntityManagerHolder"),

	/** MyBatis with its support for Spring. */
	MYBATIS("org.apache.ibatis.session.SqlSession", "org.mybatis.spring.SqlSessionHolder"),

	/** Spring's and Spring Boot's support for JDBC. */
	SPRING_JDBC("org.springframework.boot.jdbc.DataSourceBuilder",
			"org.springframework.jdbc.datasource.SimpleDriverDataSource"),

	/** The meters of Micrometer. */
	MICROMETER("io.micrometer.core.instrument.MeterRegistry");

	@SuppressWarnings("ImmutableEnumChecker")
	private final List<String> classes;

	OptionalLibrary(String... classes) {
		this.classes = List.of(classes);
	}

	public boolean isPresent(@Nullable ClassLoader loader) {
		for (String name : this.classes) {
			if (!ClassUtils.isPresent(name, loader)) {
				return false;
			}
		}
		return true;
	}

	public static void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
		for (OptionalLibrary library : values()) {
			library.classes.forEach((name) -> hints.reflection().registerTypeIfPresent(loader, name));
		}
	}

}
