package io.quorumlock.spring.autoconfigure;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.store.LockUsage;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.reads.SessionCache;
import io.quorumlock.spring.reads.jpa.PersistenceContexts;
import io.quorumlock.spring.reads.jpa.RefreshRuntimeHints;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;

/** Refreshes the JPA entities that were read before a lock. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = { "jakarta.persistence.EntityManager", "org.springframework.orm.jpa.EntityManagerHolder" })
@ConditionalOnSetting(value = "lock.refresh-entities", missing = true)
@ImportRuntimeHints(RefreshRuntimeHints.class)
class EntityRefreshConfiguration {

	@Bean
	SessionCache lockPersistenceContexts() {
		return new PersistenceContexts();
	}

	@Bean
	SmartInitializingSingleton lockRefreshPreparation(ConfigurableListableBeanFactory beans,
			ObjectProvider<AnnotatedMethodScanner> scanners) {
		return () -> {
			if (LockUsage.locksInCode(beans) || scanners.stream()
				.flatMap((scanner) -> scanner.methods().stream())
				.anyMatch(EntityRefreshConfiguration::causesRefresh)) {
				PersistenceContexts.prepare(beans);
			}
		};
	}

	private static boolean causesRefresh(LeasedMethod method) {
		DistributedLock lock = AnnotationLookup.find(DistributedLock.class, method.type(), method.method());
		return lock != null && lock.permits() == 1 && ReturnStyle.of(method.method()) != ReturnStyle.PUBLISHER;
	}

}
