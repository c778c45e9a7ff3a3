package io.quorumlock.spring.reads;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.log.WarnOnce;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/** What is known about the earlier reads of one call. Only its thread uses it. */
final class CallFindings implements SessionCache.Findings, TransactionSynchronization {

	private final Supplier<String> name;

	/** The call without a transaction within which this one runs. */
	private final @Nullable CallFindings outer;

	private final WarnOnce warnOnce;

	private final RefreshWarnings warnings;

	private final List<Runnable> checks = new ArrayList<>();

	/** The checks that only warn, and that also apply if the call does not write. */
	private final List<Runnable> readChecks = new ArrayList<>(0);

	/** Whether the call has joined a transaction, whose commit is then its only one. */
	private boolean joined;

	private @Nullable ChangeWatches watches;

	private boolean hadTransaction;

	/**
	 * Whether the first refresh is over. What hinders a second refresh is the method's
	 * own work, which deserves no warning.
	 */
	private boolean refreshed;

	/** Whether the caches were refreshed in a transaction that passes the fence. */
	private boolean fenced;

	/**
	 * Whether the last refresh was left out, because it would have read a replica.
	 */
	private boolean postponed;

	/**
	 * The items that each refresh has left out, and whether they can fail the call. The
	 * map is replaced instead of edited, because other calls may share it.
	 */
	private Map<?, Boolean> waiting = Map.of();

	/** Whether a writing transaction has committed while items were waiting. */
	private boolean committed;

	/** Whether the thread is in a transaction whose commit this call checks. */
	private boolean running;

	/** Whether the current refresh covers any of the waiting items. */
	private boolean catchingUp;

	/** Whether the current refresh makes up for the first one. */
	private boolean late;

	/**
	 * Creates the exception for each writing transaction, if the call is outdated.
	 */
	private @Nullable Supplier<RuntimeException> refusal;

	CallFindings(Supplier<String> name, @Nullable CallFindings outer, WarnOnce warnOnce, RefreshWarnings warnings) {
		this.name = SingletonSupplier.of(name);
		this.outer = outer;
		this.warnOnce = warnOnce;
		this.warnings = warnings;
	}

	RefreshChoice choice() {
		return this.warnings.choice();
	}

	String name() {
		return this.name.get();
	}

	@Nullable CallFindings outer() {
		return this.outer;
	}

	/** Runs a refresh, which reports to this object. */
	void refresh(Runnable work) {
		withOuterCalls().forEach((each) -> each.late = each.postponed && !each.refreshed);
		this.postponed = false;
		work.run();
		if (!this.postponed) {
			// The refresh counts for each call that has been waiting for it
			withOuterCalls().filter((each) -> each.late).forEach((each) -> each.refreshed = true);
			this.refreshed = true;
		}
	}

	/** Runs the refresh of a call that joins the running transaction. */
	void refreshJoined(Runnable work) {
		this.joined = true;
		refresh(work);
	}

	/** Runs a refresh in a transaction that the call has begun, unless none is needed. */
	void refreshInTransaction(boolean readOnly, Runnable work) {
		if (!this.refreshed || !this.waiting.isEmpty() || !(this.fenced || readOnly)) {
			refresh(work);
			this.fenced = !readOnly;
		}
	}

	/** Returns whether a refresh has run, or has been postponed. */
	boolean hasTriedRefresh() {
		return this.refreshed || this.postponed;
	}

	/** Ends a call that has begun without a transaction of its own. */
	void end() {
		if (!this.hadTransaction) {
			this.readChecks.forEach(Runnable::run);
		}
	}

	private Stream<CallFindings> withOuterCalls() {
		return Stream.iterate(this, Objects::nonNull, (each) -> each.outer);
	}

	@Override
	public void changed(String entity, Collection<String> parts) {
		this.warnings.changed(entity, parts);
	}

	@Override
	public void costly(int entities, int refreshes) {
		this.warnings.costly(entities, refreshes);
	}

	@Override
	public void outdated(String reason, String remedy) {
		if (isFirstRefresh()) {
			warnOfOutdatedData(reason, remedy);
		}
	}

	@Override
	public void outdatedIfChanged(SessionCache.Watch watch, String reason, String remedy) {
		if (isFirstRefresh()) {
			watches().add(message(reason, remedy), watch);
		}
	}

	private ChangeWatches watches() {
		if (this.watches == null && this.joined && TransactionSynchronizationManager.isSynchronizationActive()) {
			this.watches = ChangeWatches.ofTransaction(this.warnOnce);
		}
		else if (this.watches == null) {
			ChangeWatches own = new ChangeWatches(this.warnOnce);
			this.checks.add(() -> own.beforeCommit(false));
			this.watches = own;
		}
		return this.watches;
	}

	@Override
	public void outdatedIfRead(BooleanSupplier condition, String reason, String remedy) {
		if (isFirstRefresh()) {
			// The commit may come after a block has returned, whose place is then
			// unknown
			String unused = this.name.get();
			this.readChecks.add(() -> {
				if (condition.getAsBoolean()) {
					warnOfOutdatedData(reason, remedy);
				}
			});
		}
	}

	/** A later refresh is still the first one for the items that are waiting. */
	private boolean isFirstRefresh() {
		return !this.refreshed || this.catchingUp;
	}

	private void warnOfOutdatedData(String reason, String remedy) {
		String message = message(reason, remedy);
		this.warnOnce.about(message).log(message);
	}

	private String message(String reason, String remedy) {
		return this.name.get() + " may work on data that was read before its lock, and lose updates, because " + reason
				+ ". " + remedy + ". You can ignore this warning if the locked code uses none of that data";
	}

	@Override
	public void postpone() {
		this.postponed = true;
	}

	@Override
	public void aborted() {
		postpone();
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			PendingRefresh.add(choice());
		}
	}

	@Override
	public void postponeSome(Collection<?> all, Map<?, Boolean> skipped) {
		this.catchingUp = false;
		withOuterCalls().forEach((each) -> {
			Map<?, Boolean> added = (!each.refreshed && (each == this || each.late)) ? skipped : Map.of();
			if (each.waiting.isEmpty()) {
				each.waiting = added;
				return;
			}
			Map<Object, Boolean> next = new HashMap<>(each.waiting);
			all.stream().filter((item) -> !skipped.containsKey(item)).forEach(next::remove);
			next.putAll(added);
			if (!next.equals(each.waiting)) {
				each.waiting = next;
			}
		});
	}

	@Override
	public void covers(Stream<?> items) {
		this.catchingUp = !this.waiting.isEmpty() && items.anyMatch(this::isPostponed);
	}

	@Override
	public boolean isPostponed(Object item) {
		return this.waiting.containsKey(item);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public boolean refuseIfLate(Object item, String reason, String remedy, Function<String, RuntimeException> failure) {
		List<CallFindings> outdated = withOuterCalls().filter((each) -> each.late || each.isPostponed(item)).toList();
		for (CallFindings each : outdated) {
			if (each.committed || Boolean.FALSE.equals(each.waiting.get(item))) {
				each.warnOfOutdatedData(reason, remedy);
			}
			else {
				each.refusal = () -> failure.apply("The transaction cannot commit, because the locked method may "
						+ "have read outdated data: " + reason + ". " + remedy);
			}
		}
		return !outdated.isEmpty();
	}

	@Override
	public void addCheck(Runnable check) {
		this.checks.add(check);
	}

	private @Nullable Supplier<RuntimeException> refusal() {
		return (this.refusal != null || this.outer == null) ? this.refusal : this.outer.refusal();
	}

	void checkAtCommit() {
		withOuterCalls().forEach((each) -> each.hadTransaction = true);
		if (!this.checks.isEmpty() || this.watches != null || refusal() != null
				|| withOuterCalls().anyMatch((each) -> !each.waiting.isEmpty())) {
			TransactionSynchronizationManager.registerSynchronization(this);
			resume();
		}
	}

	@Override
	public void suspend() {
		withOuterCalls().forEach((each) -> each.running = false);
	}

	@Override
	public void resume() {
		withOuterCalls().forEach((each) -> each.running = true);
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		if (!this.postponed) {
			this.readChecks.forEach(Runnable::run);
		}
		if (readOnly) {
			return;
		}
		Supplier<RuntimeException> failure = refusal();
		if (failure != null) {
			throw failure.get();
		}
		try {
			this.checks.forEach(Runnable::run);
		}
		catch (RuntimeException ex) {
			// The method may read the data again, and retry in another transaction
			this.checks.clear();
			this.watches = null;
			throw ex;
		}
	}

	@Override
	public void afterCommit() {
		if (!TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			withOuterCalls().forEach((each) -> each.committed = true);
		}
	}

	@Override
	public void afterCompletion(int status) {
		suspend();
	}

}
