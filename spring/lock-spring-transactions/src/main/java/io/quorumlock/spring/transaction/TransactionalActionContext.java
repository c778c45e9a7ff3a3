package io.quorumlock.spring.transaction;

import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.CombinedLease;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.ActionContext;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Connects {@code LockManager.execute} to the caller's transaction and to the data that
 * the caller has read. Unlike an annotated method, {@code execute} promises to release
 * its lock when the action ends. If that is before a commit, each calling method gets one
 * warning. The leases that code releases itself go to the {@link LeaseWatcher}.
 */
public final class TransactionalActionContext implements ActionContext {

	private static final Logger logger = Loggers.get(TransactionalActionContext.class);

	/** The classes between the application's call and the lock manager. */
	private static final Pattern GO_BETWEENS = Pattern.compile("(java|jdk|org\\.springframework)\\..*"
			+ "|io\\.quorumlock\\.(LockManager|(quorum|job|kotlin|spring\\.schedule)\\..*)");

	private final SpringTransaction transaction;

	private final @Nullable SessionCacheRefresher reads;

	private final LeaseWatcher watcher;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	public TransactionalActionContext(SpringTransaction transaction, TransactionListeners listeners) {
		this.transaction = transaction;
		this.reads = listeners.reads();
		this.watcher = listeners.watcher();
	}

	@Override
	public List<SharedLease> kept() {
		return this.transaction.kept();
	}

	@Override
	public Lease watch(Lease lease) {
		return this.watcher.watch(lease);
	}

	@Override
	public void tokenRead(LockName lock) {
		this.watcher.tokenRead(lock);
	}

	@Override
	public @Nullable Consumer<@Nullable Throwable> beforeCall() {
		RollbackSynchronization rollback = RollbackSynchronization.begin(null);
		return (rollback != null) ? rollback::end : null;
	}

	@Override
	public @Nullable Runnable beforeAction(boolean acquired) {
		if (TransactionSynchronizationManager.getResourceMap().isEmpty()) {
			return null;
		}
		List<Lease> parts = CombinedLease.partsOf(Lease.current());
		kept().stream().filter((kept) -> parts.contains(kept.lease())).forEach(this.transaction::enter);
		if (acquired && Lease.current().permits() == 1 && commitsLater()) {
			warn(caller());
		}
		AmbientTransaction.Scope scope = (this.reads != null)
				? this.reads.beforeAction(TransactionalActionContext::caller, acquired) : null;
		return (scope != null) ? scope::close : null;
	}

	private boolean commitsLater() {
		return !this.transaction.isImmediate(Lease.current()) && !OpenTransactions.writing().isEmpty();
	}

	private void warn(String caller) {
		this.warnOnce.about(caller)
			.log("{} takes a lock in code within a transaction, and releases it before the commit, so updates "
					+ "can be lost. Take the lock with LockTemplate, which keeps it until the commit, or begin the "
					+ "transaction inside the locked action. {}. You can ignore this warning if the action writes "
					+ "nothing in the caller's transaction", caller, UnprotectedLeaseWarnings.TEMPLATE_FOLLOWS_MODES);
	}

	private static String caller() {
		return StackWalker.getInstance()
			.walk((frames) -> frames
				.dropWhile((frame) -> !frame.getClassName().equals(QuorumLockManager.class.getName()))
				.dropWhile((frame) -> GO_BETWEENS.matcher(frame.getClassName()).matches())
				.findFirst())
			.map((frame) -> frame.getClassName() + "." + frame.getMethodName())
			.orElse("A caller of LockManager.execute");
	}

}
