package io.quorumlock.internal;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LeaseScopeTests {

	private final LockManager manager = fake(LockManager.class, null);

	@Test
	void innermostScopeIsCurrent() {
		Lease outer = fake(Lease.class, null);
		Lease inner = fake(Lease.class, null);
		LeaseScope first = LeaseScope.open(new SharedLease(this.manager, outer));
		LeaseScope second = LeaseScope.open(new SharedLease(this.manager, inner));
		assertThat(Lease.current() == inner).isTrue();
		second.close();
		assertThat(Lease.current() == outer).isTrue();
		first.close();
		assertThat(Lease.current().isHeld()).isFalse();
	}

	@Test
	void withoutALockThereIsALeaseThatIsNotHeldAndHasTheLowestToken() {
		Lease lease = Lease.current();
		lease.ensureHeld();
		assertThat(lease.fencingToken()).isEqualTo(new FencingToken(1));
		assertThat(lease.isHeld()).isFalse();
		assertThat(lease.remaining()).isZero();
		assertThat(lease.extend(null, null)).isFalse();
		lease.onLost(() -> {
			throw new AssertionError("Nothing can be lost");
		});
		assertThat(lease.release().toCompletableFuture()).isCompleted();
		lease.close();
	}

	@Test
	void leaseIsFoundThroughScopesByWhatItCoversAndWhereItComesFrom() {
		Lease both = fake(Lease.class, LockName.of("accounts", List.of("a", "b")));
		Lease other = fake(Lease.class, LockName.of("orders"));
		LeaseScope first = LeaseScope.open(new SharedLease(this.manager, both));
		LeaseScope second = LeaseScope.open(new SharedLease(this.manager, other));
		try (first; second) {
			assertThat(LeaseScope.find(this.manager, LockName.of("accounts", "a")).lease() == both).isTrue();
			assertThat(LeaseScope.find(this.manager, LockName.of("orders")).lease() == other).isTrue();
			assertThat(LeaseScope.find(this.manager, LockName.of("accounts", "c")) == null).isTrue();
			assertThat(LeaseScope.find(fake(LockManager.class, null), LockName.of("orders")) == null).isTrue();
		}
		assertThat(LeaseScope.find(this.manager, LockName.of("orders")) == null).isTrue();
	}

	@Test
	void lastInvocationReleasesTheLeaseAndWaitsOnlyIfThatIsToBeConfirmed() {
		CompletableFuture<Void> confirmation = new CompletableFuture<>();
		for (boolean confirmed : new boolean[] { true, false }) {
			Lease lease = fake(Lease.class, confirmation);
			SharedLease shared = confirmed ? new SharedLease(this.manager, lease, lease::release)
					: new SharedLease(this.manager, lease);
			shared.join();
			assertThat(shared.leave().toCompletableFuture()).isCompleted();
			assertThat(shared.leave().toCompletableFuture().isDone()).isEqualTo(!confirmed);
			assertThat(shared.join()).isFalse();
		}
	}

	private static <T> T fake(Class<T> type, Object result) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
				(proxy, method, args) -> result));
	}

}
