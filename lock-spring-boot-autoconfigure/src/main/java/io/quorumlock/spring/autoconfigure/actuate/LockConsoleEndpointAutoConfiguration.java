package io.quorumlock.spring.autoconfigure.actuate;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.actuate.LeadershipEndpointWebExtension;
import io.quorumlock.spring.actuate.LockJobsEndpointWebExtension;
import io.quorumlock.spring.actuate.LocksEndpointWebExtension;
import io.quorumlock.spring.actuate.console.ConsoleLinks;
import io.quorumlock.spring.actuate.console.ConsoleStoreInfo;
import io.quorumlock.spring.actuate.console.LockConsoleEndpoint;
import io.quorumlock.spring.actuate.console.LockHistory;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.web.util.HtmlUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the {@link LockConsoleEndpoint}.
 */
@AutoConfiguration(after = { LocksEndpointAutoConfiguration.class, LeadershipEndpointAutoConfiguration.class })
@ConditionalOnWebApplication
@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class, HtmlUtils.class })
@ConditionalOnAvailableEndpoint(LockConsoleEndpoint.class)
@ConditionalOnSingleCandidate(QuorumLockManager.class)
@Import(FormerBeanNames.class)
public final class LockConsoleEndpointAutoConfiguration {

	private static final String PATHS = "management.endpoints.web.path-mapping.";

	// Not lazy, because the history must record events before the page is first opened.
	@Bean("io.quorumlock.lockHistory")
	@Lazy(false)
	@ConditionalOnMissingBean
	LockHistory lockHistory(QuorumLockManager lockManager) {
		return new LockHistory(lockManager.engine());
	}

	@Bean("io.quorumlock.lockConsoleEndpoint")
	@ConditionalOnMissingBean
	LockConsoleEndpoint lockConsoleEndpoint(QuorumLockManager lockManager, LeaderElection election, LockHistory history,
			JobCoordinator coordinator, ObjectProvider<LockJobsEndpointWebExtension> jobs,
			ObjectProvider<LocksEndpointWebExtension> locks, ObjectProvider<LeadershipEndpointWebExtension> leadership,
			ObjectProvider<EndpointAccessResolver> access, Environment environment,
			ConfigurableListableBeanFactory beans) {
		String console = path("lockconsole", environment);
		// Links are relative to the console's own path, which may have several segments.
		String up = "../".repeat((int) console.chars().filter((character) -> character == '/').count());
		ConsoleLinks links = new ConsoleLinks(console.substring(console.lastIndexOf('/') + 1),
				path(up, "locks", locks, access, environment), path(up, "leadership", leadership, access, environment),
				path(up, "lockjobs", jobs, access, environment));
		return new LockConsoleEndpoint(lockManager.engine(), election, history, coordinator, links, store(beans));
	}

	private static @Nullable ConsoleStoreInfo store(ConfigurableListableBeanFactory beans) {
		return ConnectedNodesFinder.find(beans)
			.map((nodes) -> new ConsoleStoreInfo(nodes::products, nodes::readInstances, nodes::readAgreement))
			.orElse(null);
	}

	private static @Nullable String path(String up, String id, ObjectProvider<?> endpoint,
			ObjectProvider<EndpointAccessResolver> access, Environment environment) {
		boolean mayWrite = endpoint.getIfAvailable() != null && EndpointAccess.isUnrestricted(id, access);
		return mayWrite ? up + path(id, environment) : null;
	}

	private static String path(String id, Environment environment) {
		return StringUtils.trimLeadingCharacter(environment.getProperty(PATHS + id, id), '/');
	}

}
