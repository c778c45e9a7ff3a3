package io.quorumlock.spring.coroutine;

import java.util.List;
import java.util.function.BooleanSupplier;

import io.quorumlock.internal.LeaseScope;
import io.quorumlock.job.internal.RunScope;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the leases and the scheduled run of a thread until it is closed.
 * <p>
 * A binding can outlast its locked call. With {@code Dispatchers.Unconfined}, a child
 * coroutine that ends resumes its parent in place, and the parent then resumes the
 * caller, all before Kotlin closes the child's binding. Such a binding is stale, and its
 * leases are removed from the thread early, so that the caller does not see them.
 */
public final class ThreadBinding implements AutoCloseable {

	private static final ThreadLocal<@Nullable ThreadBinding> CURRENT = new ThreadLocal<>();

	private final @Nullable ThreadBinding outer = CURRENT.get();

	private final Runnable restoreLeases;

	private final RunScope run;

	private final BooleanSupplier stale;

	private boolean removed;

	private ThreadBinding(CarriedLeases leases, BooleanSupplier stale) {
		this.restoreLeases = LeaseScope.carry(leases.inUse());
		this.run = new RunScope(leases.run());
		this.stale = stale;
	}

	/** Binds leases for the length of a block. */
	public static ThreadBinding open(CarriedLeases leases) {
		return open(leases, () -> false);
	}

	static ThreadBinding open(CarriedLeases leases, BooleanSupplier stale) {
		ThreadBinding binding = new ThreadBinding(leases, stale);
		CURRENT.set(binding);
		return binding;
	}

	/**
	 * Removes the leases of a stale binding. Closing that binding later still restores
	 * what the thread had before it.
	 */
	static void removeIfStale() {
		ThreadBinding current = CURRENT.get();
		if (current != null && !current.removed && current.stale.getAsBoolean() && LeaseScope.shared(false).isEmpty()) {
			current.removed = true;
			LeaseScope.carry(List.of());
			RunScope.hide();
		}
	}

	@Override
	public void close() {
		this.run.close();
		this.restoreLeases.run();
		CURRENT.set(this.outer);
		removeIfStale();
	}

}
