package io.quorumlock.job;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a scheduled method a fixed name, so that the job keeps its last run, its history
 * and its pause when you rename the class or the method. A job that is the only user of
 * its lock or role does not need this annotation, because the store knows the job by the
 * name of that lock or role.
 * <p>
 * When you rename a job, two cases need care:
 * <ul>
 * <li>The store knows a job by its class and method if the job shares its lock or role,
 * if its lock has the scope {@code GLOBAL}, or if it has items. Add this annotation and
 * deploy it before you rename the class. To do both in one deployment, use the former
 * class and method as the name, as in
 * {@code @JobName("com.example.Catalog.refresh")}.</li>
 * <li>If a rolling update renames a job and also changes its schedule, the old and the
 * new instances count as two jobs while they run side by side. Without this annotation,
 * both may run at a time that is in both schedules, and the new job may lack the
 * history.</li>
 * </ul>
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
	 * The name of the job, which must be unique in the application. It may contain
	 * placeholders.
	 * @return the name, made of 1 to 200 of the characters {@code a-z A-Z 0-9 . _ - :}
	 */
	String value();

}
