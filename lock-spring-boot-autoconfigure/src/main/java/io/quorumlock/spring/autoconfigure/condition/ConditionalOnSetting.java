package io.quorumlock.spring.autoconfigure.condition;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Conditional;

/**
 * Matches if a property has a given value. Spring Boot's own conditions compare the raw
 * text, whereas this condition reads the property as Spring Boot binds it: {@code yes},
 * {@code on} and {@code 1} mean true, surrounding blanks are ignored, and an empty value
 * counts as missing.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Conditional(OnSetting.class)
public @interface ConditionalOnSetting {

	/** The name of the property. */
	String value();

	/** The value that matches: {@code true}, or a constant of an enum. */
	String having() default "true";

	/** Whether a missing property matches. */
	boolean missing() default false;

}
