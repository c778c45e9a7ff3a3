package io.quorumlock.spring.autoconfigure;

import java.util.Optional;
import java.util.Set;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.leader.RoleCampaigns;
import org.slf4j.Logger;

import org.springframework.beans.factory.BeanFactory;

/** Campaigns for the roles of a class that no bean definition shows. */
record LateRoles(LeaderInspection inspection, BeanFactory beans) {

	private static final Logger logger = Loggers.get(LateRoles.class);

	void add(Class<?> type) {
		Set<String> roles = rolesOf(type);
		if (roles.isEmpty()) {
			return;
		}
		if (!this.inspection.roles().containsAll(roles) && lacksStore()) {
			// A campaign would keep the application from starting
			logger.warn("The @LeaderOnly methods of {} never run, because the application has no store for locks. Add "
					+ "a store, or set lock.enabled=false to run them on every instance", type.getName());
			return;
		}
		roles.forEach(this.inspection::addRole);
		this.beans.getBeanProvider(RoleCampaigns.class).ifUnique(RoleCampaigns::update);
	}

	private Set<String> rolesOf(Class<?> type) {
		try {
			return this.inspection.inspectLate(type);
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Cannot read the methods of {}, so they are not checked", type, ex);
			return Set.of();
		}
	}

	private boolean lacksStore() {
		// A mock has no engine
		return this.beans.getBeanProvider(LeaderElection.class).getIfUnique() instanceof QuorumLeaderElection
				&& Optional.ofNullable(this.beans.getBeanProvider(QuorumLockManager.class).getIfUnique())
					.map(QuorumLockManager::engine)
					.filter((engine) -> engine.store().isMissing())
					.isPresent();
	}

}
