package io.quorumlock.spring.leader;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.MethodInspection;
import io.quorumlock.spring.method.ProxyReach;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.schedule.ScheduledRuns;

/**
 * Finds mistakes in the use of {@link LeaderOnly}, the roles to campaign for, and the
 * methods to run when they are granted.
 */
public final class LeaderInspection extends MethodInspection<LeaderDefinition> {

	private final Set<String> roles = ConcurrentHashMap.newKeySet();

	private final Set<GrantedRun> runsOnGrant = ConcurrentHashMap.newKeySet();

	private final BooleanSupplier leaderElection;

	private final ScheduledRuns runs;

	public LeaderInspection(LeaderDefinitionReader reader, ProxyReach proxies, BooleanSupplier leaderElection,
			ScheduledRuns runs) {
		super(LeaderOnly.class, reader, proxies);
		this.leaderElection = leaderElection;
		this.runs = runs;
	}

	/** The roles found on the methods that were inspected. */
	public Set<String> roles() {
		return Set.copyOf(this.roles);
	}

	List<GrantedRun> runsOnGrant(String role) {
		return this.runsOnGrant.stream().filter((run) -> run.role().equals(role)).toList();
	}

	@Override
	protected void check(LeaderDefinition definition, Class<?> type, Method method,
			Consumer<InvalidAnnotation> mistakes) {
		this.roles.add(definition.role());
		if (!definition.runOnGrant() && StartupCallback.is(type, method)) {
			mistakes.accept(InvalidAnnotation.of(type, method,
					"it is called while the application starts, when no instance leads yet, so it would never run",
					ProxyReach.RUN_ON_GRANT));
		}
		if (!this.leaderElection.getAsBoolean()) {
			mistakes.accept(InvalidAnnotation.of(type, method, "there is no LeaderElection bean",
					"Add lock-spring-boot-starter, define a LeaderElection bean, or set lock.enabled=false "
							+ "to run the method on every instance"));
		}
	}

	@Override
	protected void found(LeaderDefinition definition, String bean, Class<?> type, Method method) {
		BeanMethod call = new BeanMethod(bean, method);
		if (definition.runOnGrant()) {
			this.runsOnGrant.add(new GrantedRun(definition.role(), call));
		}
		if (definition.job() != null) {
			this.runs.add(definition.job(), definition.role(), call);
		}
	}

}
