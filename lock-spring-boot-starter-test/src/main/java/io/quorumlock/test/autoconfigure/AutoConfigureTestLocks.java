package io.quorumlock.test.autoconfigure;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.test.TestLocks;
import org.junit.jupiter.api.parallel.ResourceLock;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Annotation for a Spring Boot test class that replaces the real store with an in-memory
 * store. Locks and leader election then work without any connection to a database or
 * Redis. Inject the {@link TestLocks} bean to control them. All locks and roles are reset
 * after each test method.
 * <p>
 * Tests that share an application context also share its locks, its roles and its virtual
 * time. If JUnit Jupiter runs tests in parallel, it therefore runs the tests with this
 * annotation one after the other, and only other tests beside them.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ResourceLock("io.quorumlock.test.TestLocks")
@ImportAutoConfiguration({ TestLocksAutoConfiguration.class, LockAutoConfiguration.class })
public @interface AutoConfigureTestLocks {

}
