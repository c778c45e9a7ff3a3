package io.quorumlock.spring.autoconfigure.store;

import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.job.Jobs;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.spring.lock.advice.DefaultLockTemplate;
import io.quorumlock.spring.lock.advice.LockMode;
import io.quorumlock.template.LockTemplate;

/**
 * The beans through which an application takes locks or roles in code. All of them are of
 * no use without a store. The two flags say what each means for the {@link LockUsage}.
 * Setting another flag would stop applications that start with a released version,
 * because they have an unsupported database or would get MongoDB as their store.
 */
enum LockApi {

	LOCK_MANAGER(true, true), LOCK_TEMPLATE(true, true), LEADER_ELECTION(true, true), JOBS(true, false),
	LOCK_REGISTRY(false, true), LEADER_CONTAINERS(false, false), SHEDLOCK_PROVIDER(false, false);

	/** Whether a field or a parameter of this type makes the usage possible. */
	private final boolean suggestsUsage;

	/** Whether an injection of this bean makes the usage certain. */
	private final boolean provesUsage;

	LockApi(boolean suggestsUsage, boolean provesUsage) {
		this.suggestsUsage = suggestsUsage;
		this.provesUsage = provesUsage;
	}

	static boolean includes(Class<?> type) {
		return of(type).findAny().isPresent();
	}

	static boolean suggestsUsage(Class<?> type) {
		return of(type).anyMatch((api) -> api.suggestsUsage);
	}

	/** In observe mode, the template works without getting its locks. */
	static boolean provesUsage(Class<?> type, LockMode mode) {
		return of(type).anyMatch((api) -> api.provesUsage && (api != LOCK_TEMPLATE || mode != LockMode.OBSERVE));
	}

	private static Stream<LockApi> of(Class<?> type) {
		return Stream.of(values()).filter((api) -> switch (api) {
			case LOCK_MANAGER -> LockManager.class.isAssignableFrom(type);
			// A template of the application, such as a mock, needs no store
			case LOCK_TEMPLATE -> type == LockTemplate.class || type == DefaultLockTemplate.class;
			case LEADER_ELECTION -> LeaderElection.class.isAssignableFrom(type);
			case JOBS -> Jobs.class.isAssignableFrom(type);
			case LEADER_CONTAINERS -> LeaderContainers.class.isAssignableFrom(type);
			// These two are in modules that depend on this module
			case LOCK_REGISTRY -> type.getName().startsWith("io.quorumlock.spring.integration.");
			case SHEDLOCK_PROVIDER -> type.getName().startsWith("io.quorumlock.shedlock.");
		});
	}

}
