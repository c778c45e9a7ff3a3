package io.quorumlock.spring.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

import io.quorumlock.LockName;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.quorum.order.CodePlace;
import org.slf4j.Logger;

/**
 * Words the warnings about a {@link WatchedLease}, and logs each of them once for each
 * place in the application's code. Each kind has a logger of its own, which the manual
 * names, so that an application can accept one risk without giving up the protection of
 * its other locks. Thread-safe.
 */
final class UnprotectedLeaseWarnings {

	/** Belongs to each advice to use the template. */
	static final String TEMPLATE_FOLLOWS_MODES = "Unlike LockManager, the template does not enforce its locks with "
			+ "'lock.mode: observe' or 'lock.enabled: false'";

	private static final Logger releases = Loggers.get("io.quorumlock.unprotected.release");

	private static final Logger commits = Loggers.get("io.quorumlock.unprotected.commit");

	/** The classes that pass on a call of {@code unlock} or {@code executeLocked}. */
	private static final Pattern REGISTRY = Pattern.compile("org\\.springframework\\.integration\\.support\\.locks\\..*"
			+ "|io\\.quorumlock\\.spring\\.(transaction\\.(WatchedLease|UnprotectedLeaseWarnings)"
			+ "|integration\\.LeasedLock)");

	private static final String INTEGRATION = "org.springframework.integration.";

	private final WarnOnce releaseOnce = new WarnOnce(releases);

	private final WarnOnce commitOnce = new WarnOnce(commits);

	private final Function<LockName, WithinTransaction> policy;

	UnprotectedLeaseWarnings(Function<LockName, WithinTransaction> policy) {
		this.policy = policy;
	}

	/** Reports a release that comes before the commit of a transaction. */
	void releasedBeforeCommit(LockName lock) {
		if (!releases.isWarnEnabled() || this.policy.apply(lock) == WithinTransaction.IMMEDIATE || isOfIntegration(1)) {
			return;
		}
		String place = place(lock);
		String remedy = lock.isRole()
				? "Begin the transaction inside LockTemplate.runUnder(lease, block), or use @LeaderOnly"
				: "Take the lock with LockTemplate, which keeps it until the commit. " + TEMPLATE_FOLLOWS_MODES;
		this.releaseOnce.about(place)
			.log("The lease on {} is released {}, before the commit of a transaction that is still open, so updates "
					+ "can be lost. {}. If nothing is written in that transaction under the lease, you can set "
					+ "'logging.level.{}' to error", describe(lock), place, remedy, releases.getName());
	}

	/** Reports the commits under a lease that is being released. */
	void committed(LockName lock, boolean unfenced, boolean outdated) {
		if (commits.isWarnEnabled() && !isOfIntegration(1)) {
			warnOfCommit(lock, "The lease on {} that is released {} has not protected the transactions under it",
					unfenced, outdated);
		}
	}

	/** Reports a further commit under a lease that its thread has kept for long. */
	void committedForLong(LockName lock, boolean unfenced, boolean outdated) {
		if (commits.isWarnEnabled() && !isOfIntegration(Long.MAX_VALUE)) {
			warnOfCommit(lock, "The lease on {}, which this thread has acquired earlier, does not protect the "
					+ "transaction that commits {}", unfenced, outdated);
		}
	}

	private void warnOfCommit(LockName lock, String finding, boolean unfenced, boolean outdated) {
		String place = place(lock);
		boolean isNew = unfenced && this.commitOnce.claim(List.of(place, "unfenced"));
		isNew |= outdated && this.commitOnce.claim(List.of(place, "outdated"));
		if (!isNew) {
			return;
		}
		List<String> risks = new ArrayList<>();
		if (outdated) {
			risks.add("Entities that were loaded before the lock are not refreshed.");
		}
		if (unfenced) {
			risks.add("Without fencing, an instance that has lost its lease can still commit.");
		}
		String remedy = lock.isRole() ? "Run the work with LockTemplate.runUnder(lease, block), or use @LeaderOnly"
				: "Take the lock with LockTemplate, or run the work with its method runUnder(lease, block). "
						+ TEMPLATE_FOLLOWS_MODES;
		commits.warn(finding + ", so updates can be lost. {} {}. To accept the risk, set 'logging.level.{}' to error",
				describe(lock), place, String.join(" ", risks), remedy, commits.getName());
	}

	private static String describe(LockName lock) {
		return lock.isRole() ? "role '" + lock.keys().get(0) + "'" : "lock '" + lock.name() + "'";
	}

	private static String place(LockName lock) {
		String place = CodePlace.ofCallTo(WatchedLease.class);
		return (place != null) ? place : "by a framework (" + describe(lock) + ")";
	}

	/**
	 * Returns whether one of Spring Integration's own components uses the lock, such as
	 * an aggregator. The application cannot change how they do that.
	 * @param callers how many callers to look at
	 */
	private static boolean isOfIntegration(long callers) {
		return StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName)
				.filter((name) -> !REGISTRY.matcher(name).matches())
				.limit(callers)
				.anyMatch((name) -> name.startsWith(INTEGRATION)));
	}

}
