package io.quorumlock.spring.lock.advice;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.LockOrderPolicy;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.spring.method.call.ForwardingLease;
import io.quorumlock.testing.InlineEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.spy;

/**
 * Tests for annotated methods with the library's lock manager, where it differs from the
 * lock manager of an application that the other tests of this package use.
 */
class LibraryLockManagerTests {

	private static final byte[] DIGEST = { 1, 2 };

	private final InlineEngine engine = new InlineEngine();

	private final QuorumLockManager locks = this.engine.manager(LockOrderPolicy.WARN);

	private final Documents documents = LockedProxies.of(this.locks, new Documents());

	@AfterEach
	void close() {
		this.engine.close();
	}

	@Test
	void arrayIsLockedTogetherWithOneLegacyKey() {
		assertThat(this.documents.read(DIGEST).keys()).containsExactly(LockName.keyOf(DIGEST), "1");
	}

	@Test
	void arrayIsLockedTogetherWithOneLegacyKeyForAFuture() {
		assertThat(this.documents.readLater(DIGEST).join().keys()).containsExactly(LockName.keyOf(DIGEST), "1");
	}

	@Test
	void threadIsExpectedToReleaseTheLockOfABlockingMethod() {
		assertThat(this.documents.write(() -> ((CallerLease) Lease.current()).expectedFrom()))
			.isSameAs(Thread.currentThread());
	}

	@Test
	void threadIsNotExpectedToReleaseTheLockOfAFuture() {
		CompletableFuture<String> work = new CompletableFuture<>();
		CompletableFuture<String> result = this.documents.writeLater(() -> {
			assertThat(((CallerLease) Lease.current()).expectedFrom()).isNull();
			return work;
		});
		assertThat(this.locks.engine().monitor().leases()).hasSize(1);
		work.complete("done");
		assertThat(result).isCompletedWithValue("done");
		assertThat(this.locks.engine().monitor().leases()).isEmpty();
	}

	@Test
	void lockOfAFutureIsReleasedIfASpyOfTheManagerWrapsItsLease() throws InterruptedException {
		QuorumLockManager spy = spy(this.locks);
		willAnswer((call) -> new ForwardingLease((Lease) call.callRealMethod()) {
		}).given(spy).acquire(any(LeaseRequest.class));
		Documents spied = LockedProxies.of(spy, new Documents());
		assertThat(spied.writeLater(() -> CompletableFuture.completedFuture("done")).join()).isEqualTo("done");
		assertThat(this.locks.engine().monitor().leases()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nestedCallSharesTheLeaseAlsoThroughAProxyOfTheManager(boolean proxied) {
		LockManager manager = proxied ? (LockManager) new ProxyFactory(this.locks).getProxy() : this.locks;
		Documents nested = LockedProxies.of(manager, new Documents());
		Lease outer = nested.write(() -> {
			assertThat(nested.write(Lease::current)).isSameAs(Lease.current());
			assertThat(Lease.current().isHeld()).isTrue();
			return Lease.current();
		});
		assertThat(outer.isHeld()).isFalse();
	}

	static class Documents {

		@DistributedLock(name = "documents", key = "#digest")
		public LockName read(byte[] digest) {
			return Lease.current().lock();
		}

		@DistributedLock(name = "documents", key = "#digest")
		public CompletableFuture<LockName> readLater(byte[] digest) {
			return CompletableFuture.completedFuture(Lease.current().lock());
		}

		@DistributedLock("documents")
		public <T> T write(Supplier<T> body) {
			return body.get();
		}

		@DistributedLock("documents")
		public CompletableFuture<String> writeLater(Supplier<CompletableFuture<String>> body) {
			return body.get();
		}

	}

}
