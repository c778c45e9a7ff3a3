package io.quorumlock.spring.autoconfigure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.template.LockTemplate;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Makes Spring destroy the beans that may work under a lock before it destroys the lock
 * manager, so that their work can end while locks still function. Spring does not know
 * this dependency, because annotated beans do not inject the lock manager.
 */
final class ShutdownOrder {

	private final ConfigurableListableBeanFactory beanFactory;

	ShutdownOrder(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	/**
	 * Makes Spring destroy the jobs, the annotated beans, the template and the executors
	 * before all lock managers and elections that do not depend on them.
	 */
	void register(Collection<String> annotated) {
		List<String> workers = new ArrayList<>(
				List.of(BeanNames.canonical(this.beanFactory, JobCoordinator.BEAN_NAME)));
		workers.addAll(annotated);
		// The beans that use the template are destroyed before it. A template of the
		// application needs no lock manager
		String template = BeanNames.canonical(this.beanFactory, "io.quorumlock.quorumLockTemplate");
		names(LockTemplate.class).stream().filter(template::equals).forEach(workers::add);
		workers.addAll(names(Executor.class));
		// In Spring Framework 6, runs of reactive scheduled methods are cancelled only
		// when this post-processor is destroyed.
		workers.addAll(names(ScheduledAnnotationBeanPostProcessor.class));
		List<String> providers = new ArrayList<>(names(LockManager.class));
		providers.addAll(names(LeaderElection.class));
		for (String worker : workers) {
			for (String provider : providers) {
				if (!isNeeded(worker, provider, new HashSet<>())) {
					this.beanFactory.registerDependentBean(provider, worker);
				}
			}
		}
	}

	private boolean isNeeded(String bean, String by, Set<String> seen) {
		return bean.equals(by) || (seen.add(by) && Stream.of(this.beanFactory.getDependenciesForBean(by))
			.anyMatch((dependency) -> isNeeded(bean, dependency, seen)));
	}

	private List<String> names(Class<?> type) {
		return List.of(this.beanFactory.getBeanNamesForType(type, true, false));
	}

}
