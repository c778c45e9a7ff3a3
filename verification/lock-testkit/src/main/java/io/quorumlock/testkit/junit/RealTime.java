package io.quorumlock.testkit.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;

/**
 * Marks a test that needs real time to pass, or that uses signals or child JVMs. It runs
 * in {@code .ci/deep} and not in {@code mvn verify}. It may read the clock, but asserts
 * only the order of events and lower bounds, because no upper bound holds on every
 * machine. Classes and methods that serve only such tests carry the annotation too.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("real-time")
public @interface RealTime {

}
