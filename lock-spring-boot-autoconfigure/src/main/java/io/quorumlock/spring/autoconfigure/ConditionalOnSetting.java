package io.quorumlock.spring.autoconfigure;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Conditional;

/**
 * Matches if a property has a value, read as Spring Boot binds it: {@code yes},
 * {@code on} and {@code 1} are true, blanks around it do not count, and an empty value is
 * a missing one. The conditions of Spring Boot compare the text.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Conditional(OnSetting.class)
public @interface ConditionalOnSetting {

	String value();

	/** The value that matches: {@code true}, or a constant of an enum. */
	String having() default "true";

	/** Whether a missing property matches. */
	boolean missing() default false;

}
