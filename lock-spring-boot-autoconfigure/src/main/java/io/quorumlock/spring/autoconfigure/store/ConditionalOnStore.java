package io.quorumlock.spring.autoconfigure.store;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;

import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Conditional;

/**
 * Matches if the application keeps locks in the given type of store. The
 * auto-configuration of each store has this annotation, and runs after
 * {@link StoreChoiceAutoConfiguration} and before {@link LockAutoConfiguration}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@ConditionalOnMissingBean(LeaseNodes.class)
@Conditional({ OnStoreNeeded.class, OnStoreWanted.class })
public @interface ConditionalOnStore {

	/** The type of the store. */
	Class<? extends StoreType> value();

}
