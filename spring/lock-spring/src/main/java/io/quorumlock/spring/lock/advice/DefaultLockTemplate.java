package io.quorumlock.spring.lock.advice;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

import io.micrometer.observation.ObservationRegistry;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.LockedAction;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.OnUnavailable;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.quorum.order.CodePlace;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.method.call.BlockingCall;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.method.job.JobRunLocks;
import io.quorumlock.spring.method.job.NoJobs;
import io.quorumlock.spring.method.job.RunLeaseSources;
import io.quorumlock.spring.observation.call.CallObservations;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.NonNull;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.function.SingletonSupplier;

/**
 * The {@link LockTemplate} of an application whose locks are switched on. It describes a
 * request as the {@link LockDefinition} of an annotation, and leaves all further steps to
 * the code of the annotation. The tasks of {@code Jobs.schedule} take the same way. It
 * looks up its collaborators at the first call, so a template that nobody uses needs no
 * lock manager. Thread-safe.
 */
@SuppressWarnings("overloads")
public final class DefaultLockTemplate implements LockTemplate, JobRunLocks {

	/** A skipped call of this style returns an empty {@link Optional}. */
	private static final CallStyle STYLE = new CallStyle(ReturnStyle.DIRECT, Optional.class, OnLeaseLost.CONTINUE,
			null);

	private final LockLeaseSourceResolver sources;

	private final Function<String, LockTimes> overrides;

	private final LockPolicy policy;

	private final Supplier<AmbientTransaction> transaction;

	private final Supplier<CallObservations> observations;

	/**
	 * Creates a template.
	 * @param overrides returns the times that the properties set for a lock name
	 * @param policy applies even if the lock manager is one of the application's own
	 */
	public DefaultLockTemplate(LockLeaseSourceResolver sources, Function<String, LockTimes> overrides,
			LockPolicy policy, Supplier<AmbientTransaction> transaction, Supplier<CallObservations> observations) {
		this.sources = sources;
		this.overrides = overrides;
		this.policy = policy;
		this.transaction = SingletonSupplier.of(transaction);
		this.observations = SingletonSupplier.of(observations);
	}

	/** Creates a template that knows no properties, transactions or observations. */
	public static LockTemplate of(LockManager locks, Ticker ticker) {
		return new DefaultLockTemplate(new LockLeaseSourceResolver(() -> locks, null, new NoJobs(), false),
				(name) -> LockTimes.UNSET, LockPolicy.NONE, () -> AmbientTransaction.NONE,
				() -> new CallObservations(ObservationRegistry.NOOP, null, ticker));
	}

	@Override
	public <T extends @Nullable Object, E extends Exception> T execute(LeaseRequest request, LockedAction<T, E> block)
			throws E {
		Assert.notNull(block, "'block' must not be null");
		return acquireAndRun(request, OnContention.THROW, block);
	}

	@Override
	public <T extends @Nullable Object, E extends Exception> Optional<@NonNull T> tryExecute(LeaseRequest request,
			LockedAction<T, E> block) throws E {
		Assert.notNull(block, "'block' must not be null");
		LockedAction<Optional<T>, E> wrapped = (lease) -> Optional.ofNullable(block.run(lease));
		return acquireAndRun(request, OnContention.SKIP, wrapped);
	}

	@Override
	public <T extends @Nullable Object, E extends Exception> T executeUnder(Lease lease, LockedAction<T, E> block)
			throws E {
		Assert.notNull(lease, "'lease' must not be null");
		Assert.notNull(block, "'block' must not be null");
		return call(new BorrowedLeaseSource(lease, this.sources.origin(), STYLE), block);
	}

	private <T extends @Nullable Object, E extends Exception> T acquireAndRun(LeaseRequest request,
			OnContention onContention, LockedAction<T, E> block) throws E {
		Assert.notNull(request, "'request' must not be null");
		CallLeaseSource source = this.sources.source(definition(request, onContention), request.lock());
		return (source != null) ? call(source, block) : block.run(LeaseScope.unlocked());
	}

	@Override
	public void check(LockName lock) {
		definition(LeaseRequest.of(lock), OnContention.THROW);
	}

	@Override
	public void runJob(LockName lock, BiFunction<CallLeaseSource, RunLeaseSources, CallLeaseSource> source,
			Runnable task) {
		CallLeaseSource ofRun = this.sources.sourceOfRun(definition(LeaseRequest.of(lock), OnContention.THROW), lock,
				source);
		if (ofRun == null) {
			task.run();
			return;
		}
		try {
			BlockingCall.run(this.transaction.get(), this.observations.get(), ofRun, new JobTask(task, lock));
		}
		catch (Throwable ex) {
			throw DefaultLockTemplate.<RuntimeException>rethrow(ex);
		}
	}

	private LockDefinition definition(LeaseRequest request, OnContention onContention) {
		LockName lock = request.lock();
		LockTimes times = this.overrides.apply(lock.name())
			.or(new LockTimes(request.leaseTime(), request.waitTime(), request.maxHold(), request.minHold(),
					request.retain()));
		this.policy.require(lock.name(), Objects.requireNonNullElse(times.leaseTime(), Duration.ZERO),
				Objects.requireNonNullElse(times.waitTime(), Duration.ZERO));
		return new LockDefinition(lock.name(), lock.scope(), null, times, request.permits(), request.access(),
				onContention, OnUnavailable.THROW, STYLE, null);
	}

	// The result and the checked exception are those of the block
	@SuppressWarnings({ "unchecked", "NullAway" })
	private <T extends @Nullable Object, E extends Exception> T call(CallLeaseSource source, LockedAction<T, E> block)
			throws E {
		try {
			return (T) BlockingCall.run(this.transaction.get(), this.observations.get(), source,
					new Block(block, source.lock()));
		}
		catch (Throwable ex) {
			throw DefaultLockTemplate.<E>rethrow(ex);
		}
	}

	/** Throws any exception as it is, because Kotlin code need not declare it. */
	@SuppressWarnings("unchecked")
	private static <X extends Throwable> RuntimeException rethrow(Throwable failure) throws X {
		throw (X) failure;
	}

	private record Block(LockedAction<?, ?> action, LockName lock) implements LockedWork {

		@Override
		public @Nullable Object proceed(Lease lease) throws Exception {
			return this.action.run(lease);
		}

		@Override
		public String describe() {
			String place = CodePlace.ofCallTo(DefaultLockTemplate.class);
			return (place != null) ? "The locked block " + place : "A block under lock '" + this.lock.name() + "'";
		}

	}

	private record JobTask(Runnable task, LockName lock) implements LockedWork {

		@Override
		public @Nullable Object proceed(Lease lease) {
			this.task.run();
			return null;
		}

		@Override
		public String describe() {
			return "The task of job '" + this.lock.name() + "'";
		}

	}

}
