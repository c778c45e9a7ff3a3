package io.quorumlock.template;

import java.util.Optional;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockedAction;
import io.quorumlock.internal.LeaseScope;
import org.jspecify.annotations.NonNull;
import org.jspecify.annotations.Nullable;

/** The template that runs each block without a lock. */
@SuppressWarnings("overloads")
final class UnlockedTemplate implements LockTemplate {

	static final LockTemplate INSTANCE = new UnlockedTemplate();

	private UnlockedTemplate() {
	}

	@Override
	public <T extends @Nullable Object, E extends Exception> T execute(LeaseRequest request, LockedAction<T, E> block)
			throws E {
		return block.run(LeaseScope.unlocked());
	}

	@Override
	public <T extends @Nullable Object, E extends Exception> Optional<@NonNull T> tryExecute(LeaseRequest request,
			LockedAction<T, E> block) throws E {
		return Optional.ofNullable(block.run(LeaseScope.unlocked()));
	}

	@Override
	public <T extends @Nullable Object, E extends Exception> T executeUnder(Lease lease, LockedAction<T, E> block)
			throws E {
		return block.run(lease);
	}

}
