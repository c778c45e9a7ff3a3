package io.quorumlock.testkit.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that needs programs on the {@code PATH}. It runs in {@code .ci/deep} and
 * not in {@code mvn verify}, and is skipped if one of the programs is missing.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("installed")
@ExtendWith(InstalledCondition.class)
public @interface Installed {

	/**
	 * The programs that the test needs.
	 * @return their names, such as {@code mariadbd}
	 */
	String[] value();

}
