package io.quorumlock.spring.autoconfigure;

import java.util.List;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Gives an application one component for each name that a bean of the library had up to
 * 1.0-rc3. The names of the health contributors have not changed, and are left out.
 */
public class FormerNames implements ImportBeanDefinitionRegistrar {

	public static final List<String> ALL = List.of("""
			bothLocksCheck bothLocksPostProcessor bothLocksProvider distributedLockAdvisor fencedRedis
			fencingTokenExchangeFilter fencingTokenInterceptor leaderOnlyAdvisor leadershipEndpoint
			leadershipEndpointWebExtension legacyLockConnectionDetails legacyLockCredentialsProvider
			lockAnnotatedMethodScanner lockAuditEventRepository lockAuditListener lockAuditMetrics lockAuditor
			lockBeanNodes lockBlockReports lockCallObservations lockCallbacks lockConnectionDetails
			lockConsoleEndpoint lockDatabaseNode lockDescriptionMeterFilter lockEarlyBeans
			lockEndpointRegistrations lockEtcdNodes lockEventPublisher lockFenceCleanup lockFenceTables
			lockFixedSettingsCheck lockGrantedRuns lockHistory lockJedisCheck lockJmsListeners
			lockJmsRegistryLifecycle lockJobMetrics lockJobRunForwarder lockJobs lockJobsContentAdvisor
			lockJobsEndpoint lockJobsEndpointWebExtension lockKafkaListeners lockLateCacheWritesAdvisor
			lockLeaderContainers lockLeaderElection lockLeadershipMetrics lockManagerWithoutStore lockMetrics
			lockMissingFenceCheck lockMongoFenceCollections lockMongoFenceRegistrar lockMongoNodes
			lockMongoTransactionFence lockNodes lockObservationMeterFilter lockOtherDatabases lockOtherMongo
			lockOtherRedisServers lockPortableNode lockRabbitListeners lockRabbitRegistryLifecycle
			lockReadinessListener lockRedisNodes lockRoleCampaigns lockRoleGates lockScheduledRuns
			lockSchedulingConfigurer lockSettings lockStartupChecks lockTablesFlywayBaseline lockTaskOwners
			lockTimeSource lockTransaction lockTransactionFence lockTransactionListeners lockTransactionRegistrar
			locksDisabledNotice locksEndpoint locksEndpointWebExtension quorumLockManager quorumLockProvider
			quorumLockRegistry quorumLockTemplate shedLockBeanFactory shedLockScheduledTasks testLocks
			""".strip().split("\\s+"));

	@Override
	public void registerBeanDefinitions(AnnotationMetadata importingClass, BeanDefinitionRegistry registry) {
		register(registry);
	}

	static void register(BeanDefinitionRegistry registry) {
		ALL.forEach((name) -> registry.registerBeanDefinition(name, new RootBeanDefinition(HomeMade.class)));
	}

	/** A component of the application that has nothing to do with the library. */
	public static class HomeMade {

	}

}
