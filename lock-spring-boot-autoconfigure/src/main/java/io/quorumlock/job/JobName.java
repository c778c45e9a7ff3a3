package io.quorumlock.job;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names a scheduled method, so that it keeps its runs, its history and its pause when its
 * class or the method is renamed. A job that has a lock or a role for itself needs no
 * name, because it is known by the name of that lock or role.
 * <p>
 * On a scheduled method without a lock, the annotation also declares that the method
 * calls {@link Jobs#forEach}.
 *
 * @since 0.4.0
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface JobName {

	/**
	 * The name, which no other job of the application may have. It may contain
	 * placeholders.
	 * @return 1 to 200 of the characters {@code a-z A-Z 0-9 . _ - :}
	 */
	String value();

}
